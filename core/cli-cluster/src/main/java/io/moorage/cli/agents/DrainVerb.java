package io.moorage.cli.agents;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.FlagUnits;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.AgentApi;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "drain",
        description =
                "Stop offering an agent's resources, move its service instances and named volumes, wait for its jobs, then kill its other tasks.",
        footer = {"", "Return a drained agent to service with 'moor reactivate AGENT'."})
public final class DrainVerb extends AskingVerb implements LossConfirmation.Flag {
    private static final int TASKS_LISTED_MAX = 10;
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration TIME_FOR_RESTARTS = Duration.ofSeconds(30);
    private static final Duration TIME_FOR_KILLS = Duration.ofMinutes(5);

    @Parameters(index = "0", paramLabel = "AGENT", description = "agent ID, ID suffix (A1) or hostname")
    private String agent = "";

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            description = "maximum kill grace period, such as 30s, 5m or 1h (default: each task's own)")
    private Optional<String> grace = Optional.empty();

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            description =
                    "time for services to move and jobs to finish before all tasks are killed; 0s kills at once (default: 5m)")
    private Optional<String> deadline = Optional.empty();

    @Option(names = "--mark-gone", description = "permanently mark the agent as gone once it is drained")
    private boolean markGone;

    @Option(names = "--yes", description = LossConfirmation.YES)
    private boolean yes;

    @Option(names = "--detach", description = "do not wait for the drain to finish")
    private boolean detach;

    @Option(
            names = "--dry-run",
            description = "only show the plan for its tasks and volumes; exit with 1 if the drain would be blocked")
    private boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description =
                    "maximum time to wait; draining continues afterwards (default: 10m, or 5m past a longer --deadline)")
    private Optional<Integer> timeout = Optional.empty();

    private boolean movedVolumes;

    public DrainVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public boolean givesUpData() {
        return yes;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var request = new AgentApi.DrainRequest(
                Optional.of(markGone),
                deadline.map(text -> parsed("--deadline", text)),
                grace.map(text -> parsed("--grace", text)),
                Optional.empty());
        var agents = new Agents(master());
        String id = agents.find(agent);
        var name = agents.names().apply(id);
        if (dryRun) {
            boolean killsAtOnce =
                    request.deadlineSeconds().filter(Duration::isZero).isPresent();
            return new DrainPlans(this, id).preview(name, killsAtOnce) ? ExitCode.OK : ExitCode.REFUSED;
        }

        var stranded = Json.elements(agents.one(id).path("tasksWithVolumes"));
        var capacity = detach ? new ServiceCapacity(List.of()) : ServiceCapacity.read(master());
        long timeoutSeconds = timeout.map(Long::valueOf)
                .orElseGet(() -> defaultTimeout(request).toSeconds());
        agents.giveUp(
                this,
                id,
                AgentApi.DRAIN_AGENT,
                lose -> new AgentApi.DrainRequest(
                        request.markGone(), request.deadlineSeconds(), request.maxGracePeriodSeconds(), lose));
        warnOfVolumes(stranded, name);
        JsonNode after = detach ? agents.one(id) : drained(id, name, timeoutSeconds);
        if (!detach) {
            lossesSince(capacity).forEach(this::warn);
        }
        answer(after);
        say(
                over(after)
                        ? "Agent '%s' is %s.".formatted(name, markGone ? "drained and gone" : "drained")
                        : "Agent '%s' is draining.".formatted(name));
        return ExitCode.OK;
    }

    /** A task starts again only after its volume has left, which is also the end of the drain. */
    private List<String> lossesSince(ServiceCapacity before) throws InterruptedException {
        var until = now().plus(TIME_FOR_RESTARTS);
        while (true) {
            var losses = ServiceCapacity.read(master()).lossesSince(before);
            if (losses.isEmpty() || !movedVolumes || now().isAfter(until)) {
                return losses;
            }
            Thread.sleep(LOOK_EVERY);
        }
    }

    private void warnOfVolumes(List<JsonNode> tasks, String name) {
        if (tasks.isEmpty()) {
            return;
        }
        var listed = tasks.stream()
                .limit(TASKS_LISTED_MAX)
                .map(task -> Task.name(task.asText()))
                .collect(Collectors.joining(", "));
        warn("%s with a persistent volume cannot move to another agent: %s%s. %s"
                .formatted(
                        Words.count(tasks.size(), "task"),
                        listed,
                        tasks.size() > TASKS_LISTED_MAX ? ", and more" : "",
                        markGone
                                ? "The volumes and their data are lost when the agent is marked gone."
                                : "Such tasks stay stopped until you run 'moor reactivate %s'.".formatted(name)));
    }

    private static Duration parsed(String option, String text) {
        return Words.parsedDuration(text)
                .orElseThrow(() -> FailedException.usage(
                        "Invalid value for %s: '%s'.".formatted(option, text),
                        "Expected a number followed by s, m or h.",
                        "moor drain AGENT %s 5m".formatted(option)));
    }

    /** Jobs may use the time until the deadline, so the wait must outlast it. */
    private static Duration defaultTimeout(AgentApi.DrainRequest request) {
        return request.deadlineSeconds()
                .map(TIME_FOR_KILLS::plus)
                .filter(wait -> wait.compareTo(TIMEOUT) > 0)
                .orElse(TIMEOUT);
    }

    private JsonNode drained(String id, String name, long timeoutSeconds) throws InterruptedException {
        var master = master();
        var outage = new Outage(master, Duration.ofSeconds(timeoutSeconds), this::say);
        Instant until = now().plusSeconds(timeoutSeconds);
        int before = -1;
        var plans = new DrainPlans(this, id);
        while (true) {
            var now = outage.bridge(() -> new Agents(master).one(id));
            if (over(now)) {
                return now;
            }
            int tasks = now.path("tasks").asInt();
            if (tasks != before) {
                say("Draining agent '%s': %s left.".formatted(name, Words.count(tasks, "task")));
                before = tasks;
            }
            var volumesLeft =
                    now.path("drain").has("namedVolumes") ? outage.bridge(plans::printProgress) : List.<String>of();
            movedVolumes |= !volumesLeft.isEmpty();
            if (now().isAfter(until)) {
                throw FailedException.refused(
                        "Timed out waiting for agent '%s' to drain.".formatted(name),
                        "After %d s, %s still on the agent%s."
                                        .formatted(
                                                timeoutSeconds,
                                                tasks == 1 ? "1 task is" : tasks + " tasks are",
                                                waitsFor(now))
                                + volumesLeft.stream()
                                        .findFirst()
                                        .map(" "::concat)
                                        .orElse(""),
                        volumesLeft.isEmpty()
                                ? "Draining continues. Check progress with 'moor agents', or use a shorter --deadline or --grace."
                                : "Draining continues. Check progress with 'moor drain %s --dry-run'.".formatted(name));
            }
            Thread.sleep(LOOK_EVERY);
        }
    }

    private static String waitsFor(JsonNode agent) {
        var whom = agent.path("drain").path("waitsFor").asText();
        return !agent.path("connected").asBoolean()
                ? ", which is disconnected"
                : whom.isEmpty() ? "" : ". Waiting for " + whom;
    }

    private static boolean over(JsonNode agent) {
        return agent.path("standing").asText().equals("GONE")
                || agent.path("drain").path("state").asText().equals("DRAINED");
    }
}
