package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Follows the release of one submission to an application until it has ended, including its rollback, or waits for the user. */
public final class ReleaseFollower extends Follower<Release> {
    private final KindClient kind;
    private final long submission;
    private final Consumer<Release> listener;
    private final long startedAt = System.nanoTime();
    private List<JsonNode> children = List.of();
    private Duration lastRead = Duration.ZERO;

    /** The listener receives every state before its progress is printed. */
    public ReleaseFollower(
            Verb verb, KindClient kind, String id, long submission, ChangeOptions options, Consumer<Release> listener) {
        super(kind.master(), kind.name(), id, options.timeout(), verb::say);
        this.kind = kind;
        this.submission = submission;
        this.listener = listener;
    }

    @Override
    protected Release read() {
        long began = System.nanoTime();
        var release = Release.of(kind.get(id), submission);
        lastRead = Duration.ofNanos(System.nanoTime() - began);
        return release;
    }

    @Override
    protected Step update(Release release, Duration idle) {
        listener.accept(release);
        if (release.json().isMissingNode()) {
            return release.application().json().at("/status/submission").asLong() >= submission ? Step.DONE : Step.IDLE;
        }
        if (release.hasEnded() || release.isOnHold()) {
            return Step.DONE;
        }
        var message = release.isAt("ROLLING_BACK") ? "Rolling back: " + release.message() : release.message();
        boolean changed = (!message.isEmpty() && printProgress(message))
                || !release.children().equals(children);
        children = release.children();
        printCauses(false);
        return changed || children.stream().anyMatch(child -> isAt(child, "running")) ? Step.PROGRESS : Step.IDLE;
    }

    @Override
    protected Causes explain() {
        return children.stream()
                .filter(child -> !isAt(child, "ready|succeeded|running"))
                .findFirst()
                .map(child -> Causes.of(
                        kind.master(),
                        child.path("kind").asText(),
                        child.path("id").asText()))
                .orElse(Causes.NONE);
    }

    private static boolean isAt(JsonNode child, String states) {
        return WorkloadReport.stateOf(child).matches(states);
    }

    @Override
    protected FailedException timedOut(Release release) {
        return FailedException.refused(
                "Timed out waiting for '%s'.".formatted(kind.reference(id)),
                "No progress for %s: %s"
                        .formatted(
                                Words.duration(timeout),
                                String.join(
                                        " ",
                                        Stream.concat(Stream.of(release.message()), causes().lines().stream())
                                                .toList())),
                "The release continues. Follow it with 'moor describe %s'.".formatted(kind.reference(id)));
    }

    /** A short release is seen to end soon, and the report of a long or large one is not read too often. */
    @Override
    protected void pause() throws InterruptedException {
        long millis = Duration.ofNanos(System.nanoTime() - startedAt).toMillis() / 40;
        Thread.sleep(Math.clamp(Math.max(millis, 2 * lastRead.toMillis()), 50, 1_000));
    }
}
