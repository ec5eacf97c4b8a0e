package io.moorage.repositories;

import io.moorage.repositories.CommitStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Queues commit statuses, and sends them in order. A server that is away delays them, but no release. */
final class StatusSender {
    private static final int QUEUED_MAX = 100;
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration RETRY_REFUSED = Duration.ofMinutes(1);

    private final String id;
    private final boolean enabled;
    private final List<CommitStatus> queue;
    private String problem;
    private Instant retryAt;

    StatusSender(String id, Repository repository, Status.Outbox outbox) {
        this.id = id;
        enabled = repository.token().isPresent();
        queue = new ArrayList<>(enabled ? outbox.statuses() : List.of());
        problem = outbox.problem();
        retryAt = outbox.retryAt();
    }

    Status.Outbox outbox() {
        return new Status.Outbox(List.copyOf(queue), problem, retryAt);
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    void definitionChanged() {
        problem = "";
        retryAt = Instant.EPOCH;
    }

    void dropAll(String cause) {
        queue.clear();
        problem = cause;
    }

    /** Reports that a target has entered its phase. */
    void report(Target target) {
        var logs = target.run().logs();
        switch (target.phase()) {
            case APPROVAL ->
                add(target, "", State.WAITING, "Comes from a fork, and waits for a member's approval.", logs);
            case QUEUED -> add(target, "", State.RUNNING, "Releasing to %s.".formatted(target.application()), logs);
            case FAILED -> add(target, "", State.FAILED, target.message(), logs);
            case SUCCEEDED -> {
                // A status has only one link.
                boolean opens = target.isPreview() && !target.url().isEmpty();
                add(target, "", State.SUCCEEDED, target.message(), opens ? target.url() : logs);
                if (opens) {
                    add(target, "/logs", State.SUCCEEDED, "The logs of %s.".formatted(target.application()), logs);
                }
            }
            case CHECKOUT, TESTING, RELEASING, EXPIRED, CLOSED -> {}
        }
    }

    void explainWait(Target target) {
        add(target, "", State.RUNNING, target.message(), target.run().logs());
    }

    void cancel(Target target, String cause) {
        add(target, "", State.CANCELED, cause, target.run().logs());
    }

    private void add(Target target, String suffix, State state, String description, String link) {
        var source = target.source();
        var status = new CommitStatus(
                target.run().number(),
                target.commit(),
                source.fork() ? source.ref() : source.branch(),
                "moorage/%s/%s%s".formatted(id, target.isPreview() ? Repository.PREVIEW : target.environment(), suffix),
                state,
                Sentences.line(description, 200),
                link);
        queue.removeIf(status::replaces);
        if (enabled) {
            queue.add(status);
        }
        if (queue.size() > QUEUED_MAX) {
            queue.removeFirst();
        }
    }

    /** Takes one step with the oldest status. A link into the console needs the cluster's public URL. */
    void send(GitClient client, Forge forge, Optional<String> publicUrl) {
        var now = client.context().now();
        if (!queue.isEmpty() && now.isBefore(retryAt)) {
            client.context().askAgainAfter(Duration.between(now, retryAt));
        } else if (!queue.isEmpty()) {
            var first = queue.getFirst();
            var link = first.link().startsWith("/")
                    ? publicUrl.map(base -> base + first.link()).orElse("")
                    : first.link();
            var status = new CommitStatus(
                    first.run(),
                    first.commit(),
                    first.ref(),
                    first.context(),
                    first.state(),
                    first.description(),
                    link);
            client.send(forge, status).ifPresent(response -> accept(response, now));
        }
    }

    private void accept(GitClient.Response response, Instant now) {
        // GitLab rejects a state that the commit already has.
        boolean done = response.ok() || response.cause().contains("Cannot transition status");
        // GitLab forbids single branches, which must not hold up the others.
        boolean refused = response.status() == 401
                || (response.status() == 403 && response.cause().contains("rate limit"));
        problem = done ? "" : response.cause();
        if (response.temporary() || refused) {
            retryAt = now.plus(refused ? RETRY_REFUSED : RETRY);
        } else {
            queue.removeFirst();
        }
    }
}
