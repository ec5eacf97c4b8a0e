package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.EventStream;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows a workload's {@link Rollout} until it has settled or waits for the user, and prints each change of a task once. It reads
 * the report after every cluster event, and at least once a second.
 */
public final class RolloutFollower extends Follower<WorkloadReport> implements AutoCloseable {
    private static final int EXITS_MAX = 3;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SLOW = Duration.ofSeconds(5);

    /** Events arrive in bursts, and one read serves a whole burst. */
    private static final Duration BURST_GAP = Duration.ofMillis(5);

    private final KindClient kind;
    private final Goal goal;
    private final Map<String, String> printedStages = new HashMap<>();
    private final Set<String> knownExits = new HashSet<>();
    private Optional<EventStream> events = Optional.empty();
    private boolean subscribed;
    private int exitsSeen;
    private List<String> failingChecks = List.of();
    private String version;

    /**
     * What a command waits for.
     *
     * @param version the version that {@code moor run} has submitted; otherwise empty, for the current one
     * @param changed whether that version is new, so that its exits before the wait count too
     * @param watch how long every task must have worked
     * @param rollbackAfter the exits after which the master fails an update itself, so that its rollback is reported
     */
    public record Goal(String version, boolean changed, Duration watch, int rollbackAfter) {
        static final Goal CURRENT = new Goal("", false, Duration.ZERO, 0);
    }

    /** The tasks and exits of the earlier report are not printed. */
    private RolloutFollower(
            Verb verb, KindClient kind, String id, Optional<WorkloadReport> earlier, Goal goal, Duration timeout) {
        super(kind.master(), kind.name(), id, timeout, verb::say);
        this.kind = kind;
        this.goal = goal;
        version = goal.version();
        earlier.ifPresent(report -> {
            report.placedTasks().forEach(task -> printedStages.put(task.id(), stage(task)));
            rollout(report).exits().stream()
                    .filter(exit ->
                            !goal.changed() || exit.path("version").asText().compareTo(version) < 0)
                    .forEach(exit -> knownExits.add(key(exit)));
        });
    }

    /** Follows the change that a command has made after it read this report. Returns the report afterwards. */
    public static WorkloadReport followChange(Verb verb, WorkloadReport before, ChangeOptions options)
            throws InterruptedException {
        if (options.detach()) {
            return before.client().find(before.id()).orElse(before);
        }
        try (var follower = new RolloutFollower(
                verb, before.client(), before.id(), Optional.of(before), Goal.CURRENT, options.timeout())) {
            var after = follower.await();
            verb.say(result(after));
            return after;
        }
    }

    /** Follows a submitted version unless detached, and prints how to reach the workload. Returns its report. */
    public static WorkloadReport followRun(
            RunRequest request, KindClient kind, String id, Optional<WorkloadReport> earlier, Goal goal)
            throws InterruptedException {
        var verb = request.verb();
        if (request.options().detach()) {
            var current = kind.get(id);
            request.printDetached(current.name());
            return current;
        }
        try (var follower = new RolloutFollower(
                verb, kind, id, earlier, goal, request.options().timeout())) {
            var after = follower.await();
            verb.say(result(after));
            if (!verb.json()) {
                follower.printAddresses(verb, after);
            }
            return after;
        }
    }

    /** The run has succeeded, so a failover must not fail it now. */
    private void printAddresses(Verb verb, WorkloadReport after) {
        new Outage(kind.master(), timeout, verb::say)
                .bridge(() -> kind.findWithDetails(id))
                .ifPresent(detailed -> printAddresses(verb, after, detailed));
    }

    static void printAddresses(Verb verb, WorkloadReport after, WorkloadReport detailed) {
        Json.texts(detailed.json().path("afterRun")).forEach(verb::say);
        if (rollout(after).json().path("result").asText().isEmpty()) {
            after.usage().forEach(verb::say);
        }
    }

    static String result(WorkloadReport report) {
        var result = rollout(report).json().path("result").asText();
        return result.isEmpty() ? report.label() + ": " + report.progress() : result;
    }

    @Override
    protected WorkloadReport read() {
        return kind.find(id)
                .orElseThrow(() -> FailedException.refused(
                        "'%s' no longer exists.".formatted(id),
                        "It was removed, or replaced by a workload of another kind, while this command was waiting.",
                        "List the workloads with 'moor ps'."));
    }

    @Override
    protected Step update(WorkloadReport report, Duration idle) {
        var rollout = rollout(report);
        var watching = rollout.json().optional("watching").map(JsonNode::asText);
        boolean changed = printChanges(report) || watching.isPresent();
        watching.ifPresent(this::printProgress);
        boolean unhealthy =
                report.placedTasks().stream().anyMatch(task -> task.health().equals("unhealthy"));
        if (unhealthy) {
            failingChecks = rollout.failingChecks();
        }
        if (!rollout.isAt("SETTLED")) {
            // Exits are printed as they happen, and a check that has no result yet is worth a line only after a while.
            printCauses(exitsSeen == 0 && (unhealthy || (!changed && idle.compareTo(SLOW) > 0)));
        }
        version = version.isEmpty() ? rollout.version() : version;
        checkFailure(report);
        boolean submitted = !goal.version().isEmpty();
        var configVersion = rollout.json().path("configVersion").asText();
        if (submitted && configVersion.compareTo(version) > 0) {
            printProgress("Version %s has replaced the submitted one; following it.".formatted(configVersion));
        }
        // 'moor run' follows the other workloads of a deployment next, and reports their failures under their own IDs.
        boolean settled = rollout.isAt(submitted ? "SETTLED|OWN_STEP_DONE" : "SETTLED");
        long watchMillis = goal.watch().toMillis();
        if (rollout.isAt("ON_HOLD")
                || (settled && rollout.json().path("uptimeMillis").asLong(watchMillis) >= watchMillis)) {
            return Step.DONE;
        }
        if (exitsSeen >= Math.max(EXITS_MAX, rollout.json().has("workedBefore") ? goal.rollbackAfter() + 1 : 0)) {
            throw keepsFailing(report);
        }
        return changed || settled ? Step.PROGRESS : Step.IDLE;
    }

    @Override
    protected FailedException timedOut(WorkloadReport report) {
        var causes = causes();
        return FailedException.refused(
                "Timed out waiting for '%s': %s.".formatted(report.name(), report.counts()),
                String.join(" ", causes.before(rollout(report).reasonsBeside(causes)))
                        + " No progress for %s.".formatted(Words.duration(timeout))
                        + lastLines(report),
                rollback(report)
                        .orElse(
                                "It will start when possible. Run 'moor explain %1$s' to see why it is waiting, or 'moor rm %1$s' to remove it."
                                        .formatted(report.name())));
    }

    @Override
    protected void pause() throws InterruptedException {
        // The events need a connection of their own, which a workload that has already settled is not worth.
        if (!subscribed) {
            subscribed = true;
            events = subscribe(kind.master());
            return; // The next read has what happened until now.
        }
        if (events.isEmpty() || events.get().over()) {
            Thread.sleep(POLL_INTERVAL);
            return;
        }
        var event = events.get().next(POLL_INTERVAL);
        while (event.isPresent()) {
            event = events.get().next(BURST_GAP);
        }
    }

    @Override
    public void close() {
        events.ifPresent(EventStream::close);
    }

    private static Optional<EventStream> subscribe(MasterClient master) {
        try {
            return Optional.of(master.events("/moorage/v1/events"));
        } catch (FailedException unavailable) {
            return Optional.empty();
        }
    }

    private boolean printChanges(WorkloadReport report) {
        boolean changed = false;
        for (var task : report.placedTasks()) {
            var stage = stage(task);
            if (!stage.equals(printedStages.put(task.id(), stage))) {
                print(stage);
                changed = true;
            }
        }
        for (var exit : rollout(report).exits().reversed()) {
            if (knownExits.add(key(exit))) {
                print(Rollout.sentence(exit));
                exitsSeen += exit.path("failure").asBoolean() ? 1 : 0;
                changed = true;
            }
        }
        return changed;
    }

    private void checkFailure(WorkloadReport report) {
        var rollout = rollout(report);
        var failure = rollout.json()
                .optional("failure")
                .filter(failed -> failed.path("version").asText().equals(version))
                .map(failed -> failed.path("message").asText());
        if (failure.isPresent() && !rollout.version().equals(version)) {
            throw FailedException.refused(
                    "The deployment of '%s' failed and is being rolled back.".formatted(report.name()),
                    failure.get() + lastLines(report),
                    "See the change with 'moor diff %s'.".formatted(report.name()));
        }
        if (rollout.isAt("FAILED")) {
            var causes = causes();
            throw FailedException.refused(
                    "The deployment of '%s' failed.".formatted(report.name()),
                    causes.external()
                            ? String.join(" ", causes.lines())
                            : failure.orElse("Another workload in it missed its deadline; see 'moor deployments'.")
                                    + lastLines(report),
                    rollback(report).orElse("Fix the definition and run it again.")
                            + " To retry, run 'moor resume %s'.".formatted(report.name()));
        }
    }

    private FailedException keepsFailing(WorkloadReport report) {
        var exit = rollout(report).exits().getFirst();
        var advice = exit.path("failedCheck").asBoolean()
                ? "Check the health check's path, port and grace period, and read the output with 'moor logs %2$s --all-streams'. "
                : "Read the output with 'moor logs %2$s --all-streams' and see the next retry with 'moor describe %1$s'. ";
        return FailedException.refused(
                "'%s' keeps failing.".formatted(report.name()),
                Stream.concat(Stream.of(Rollout.sentence(exit).replaceFirst("\\.?$", ".")), failingChecks.stream())
                                .collect(Collectors.joining(" "))
                        + lastLines(report),
                advice.formatted(report.name(), Task.name(exit.path("id").asText()))
                        + rollback(report)
                                .orElse("Retries continue until you run 'moor rm %s'.".formatted(report.name())));
    }

    /** Returns the end of the log of the last task that exited during this command. */
    private String lastLines(WorkloadReport report) {
        return rollout(report).exits().stream()
                .findFirst()
                .filter(any -> exitsSeen > 0)
                .map(exit -> report.sandbox(exit).lastLines())
                .orElse("");
    }

    private static Optional<String> rollback(WorkloadReport report) {
        return rollout(report)
                .json()
                .optional("rollbackVersion")
                .map(target ->
                        "Return to version %s with 'moor rollback %s'.".formatted(target.asText(), report.name()));
    }

    private static String stage(Task task) {
        var ports = task.ports().isEmpty() ? "" : ", port " + task.ports();
        var health = task.health().isEmpty() || !task.running() ? "" : ", " + task.health();
        return "%s on %s%s: %s%s".formatted(task.name(), task.host(), ports, task.state(), health);
    }

    private static String key(JsonNode exit) {
        return exit.path("id").asText() + " " + exit.path("at").asText();
    }

    /** A report without a rollout has settled once it is ready. */
    private static Rollout rollout(WorkloadReport report) {
        return report.rollout()
                .orElseGet(() ->
                        new Rollout(Json.object().put("stage", report.state().equals("ready") ? "SETTLED" : "")));
    }
}
