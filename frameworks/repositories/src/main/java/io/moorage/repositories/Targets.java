package io.moorage.repositories;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.repositories.Target.Phase;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The targets during one call of the operator. Every change passes through here, and so reaches the history and the commit statuses. */
final class Targets {
    private static final int HISTORY_MAX = 20;

    /** The status must stay below its limit. Requests from forks get only half, so that strangers cannot take all places. */
    private static final int TARGETS_MAX = 120;

    private final String id;
    private final Repository repository;
    private final Instant now;
    private final StatusSender statuses;
    private final Map<String, Target> byName = new LinkedHashMap<>();
    private final List<Target> history;
    private long runs;

    Targets(String id, Repository repository, Instant now, Status status, StatusSender statuses) {
        this.id = id;
        this.repository = repository;
        this.now = now;
        this.statuses = statuses;
        status.targets().forEach(target -> byName.put(target.name(), target));
        history = new ArrayList<>(status.history());
        runs = status.runs();
    }

    Instant now() {
        return now;
    }

    long runs() {
        return runs;
    }

    List<Target> all() {
        return List.copyOf(byName.values());
    }

    List<Target> history() {
        return history.stream().limit(HISTORY_MAX).toList();
    }

    Optional<Target> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    boolean hasStatuses() {
        return !statuses.isEmpty();
    }

    void dropStatuses(String cause) {
        statuses.dropAll(cause);
    }

    /** Returns the application of a branch. */
    static String application(String id, Repository.Branch branch) {
        return id + branch.env().map("/"::concat).orElse("");
    }

    /** Ends the targets that a new definition no longer has. The next scan repeats the others if their settings have changed. */
    void definitionChanged() {
        for (var target : all()) {
            var branch = Optional.ofNullable(repository.branches().get(target.name()));
            if (target.isPreview() && repository.previews().isEmpty()) {
                close(target.source().pull());
            } else if (!target.isPreview()
                    && !branch.map(own -> application(id, own)).equals(Optional.of(target.application()))) {
                cancel(target, "The branch is no longer released here.");
                forget(target);
            }
        }
    }

    /** Takes the output of {@code git ls-remote}. A branch that is missing keeps its release. */
    void branchesAre(String output) {
        output.lines().map(line -> line.split("\trefs/heads/", 2)).forEach(parts -> {
            var branch = parts.length == 2 ? repository.branches().get(parts[1]) : null;
            if (branch != null && Target.isCommit(parts[0])) {
                var source = new Target.Source("refs/heads/" + parts[1], parts[1], 0, false);
                var settings = settings(branch.variables());
                if (!isAt(parts[1], parts[0], settings)) {
                    start(parts[1], application(id, branch), source, parts[0], "", settings, Phase.QUEUED);
                }
            }
        });
    }

    void pullIs(PullRequest pull) {
        var previews = repository.previews().orElseThrow();
        var name = "#" + pull.source().pull();
        var known = find(name);
        boolean sameCommit = known.filter(old -> old.commit().equals(pull.commit()) && old.phase() != Phase.CLOSED)
                .isPresent();
        var settings = settings(List.of(previews.routes(), new TreeMap<>(previews.variables())));
        boolean stale = !pull.changedAt().plus(previews.expire()).isAfter(now);
        if (sameCommit && stale && known.get().phase() == Phase.EXPIRED && byName.size() > TARGETS_MAX / 4) {
            close(pull.source().pull()); // It makes room, and returns with its next change.
        }
        if (sameCommit && (known.get().phase() == Phase.EXPIRED || isAt(name, pull.commit(), settings))) {
            return;
        }
        int room = pull.source().fork() ? TARGETS_MAX / 2 : TARGETS_MAX;
        // A removal ends first, so that a request that is reopened starts from nothing.
        if (known.map(old -> old.phase() == Phase.CLOSED).orElse(stale || byName.size() >= room)) {
            return;
        }
        boolean approved = !pull.source().fork() || (sameCommit && known.get().phase() != Phase.APPROVAL);
        start(
                name,
                id + "/pr-" + pull.source().pull(),
                pull.source(),
                pull.commit(),
                pull.title(),
                settings,
                approved ? Phase.QUEUED : Phase.APPROVAL);
    }

    /** Returns the numbers of the other pull requests that count as open. */
    List<Integer> pullsOtherThan(List<Integer> listed) {
        return all().stream()
                .filter(target -> target.isPreview() && target.phase() != Phase.CLOSED)
                .map(target -> target.source().pull())
                .filter(number -> !listed.contains(number))
                .toList();
    }

    void close(int pull) {
        find("#" + pull).ifPresent(target -> end(target, Phase.CLOSED, "The request is closed."));
    }

    /** Stops a preview's run, and has its environments removed. */
    void end(Target target, Phase phase, String message) {
        cancel(target, message);
        byName.put(target.name(), target.in(phase, message, now));
    }

    void forget(Target target) {
        byName.remove(target.name());
    }

    /** Runs a target's commit again, or for the first time after its approval. */
    void restart(Target old) {
        start(
                old.name(),
                old.application(),
                old.source(),
                old.commit(),
                old.title(),
                old.run().settings(),
                Phase.QUEUED);
    }

    void put(Target next) {
        var before = byName.put(next.name(), next);
        if (before == null || before.run().number() != next.run().number() || before.phase() != next.phase()) {
            statuses.report(next);
            if (next.phase().ended()) {
                history.addFirst(next);
            }
        } else if (next.lacksSecret() && !before.lacksSecret()) {
            statuses.explainWait(next);
        }
    }

    private boolean isAt(String name, String commit, String settings) {
        return find(name)
                .filter(old ->
                        old.commit().equals(commit) && old.run().settings().equals(settings))
                .isPresent();
    }

    private void start(
            String name,
            String application,
            Target.Source source,
            String commit,
            String title,
            String settings,
            Phase phase) {
        var old = find(name);
        old.filter(before -> !before.commit().equals(commit))
                .ifPresent(before -> cancel(
                        before,
                        "Replaced by the commit %.10s.%s"
                                .formatted(
                                        commit,
                                        before.phase() == Phase.RELEASING
                                                ? " Its release had begun, and serves until a newer one."
                                                : "")));
        var message = phase == Phase.APPROVAL
                ? "Comes from a fork. To run it: moor repository approve %s --pull %d --commit %s"
                        .formatted(id, source.pull(), commit)
                : "";
        put(new Target(
                name,
                application,
                source,
                commit,
                title,
                new Target.Run(++runs, settings, now, "", 0, Links.workload(RepositoryOperator.KIND, id)),
                phase,
                now,
                message,
                old.map(Target::url).orElse("")));
    }

    private void cancel(Target target, String cause) {
        if (!target.phase().ended()) {
            statuses.cancel(target, cause);
        }
    }

    private String settings(Object own) {
        var sorted = own instanceof Map<?, ?> map ? new TreeMap<>(map) : own;
        var all = List.of(repository.path(), repository.include(), repository.test(), sorted);
        return BundleManifest.digest(all.toString().getBytes(StandardCharsets.UTF_8))
                .substring(0, 16);
    }
}
