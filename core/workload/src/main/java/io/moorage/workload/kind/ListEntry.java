package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.notify.Observation;
import io.moorage.workload.notify.Observation.Condition;
import io.moorage.workload.notify.Observation.Outage;
import io.moorage.workload.offer.OfferLedger;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.offer.Verdict;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.spec.TaskSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** A builder for a workload's row in the lists of workloads, problems and recent changes. */
@Experimental
public final class ListEntry {
    private static final int MESSAGE_LENGTH_MAX = 500;
    private static final int COLUMN_LENGTH_MAX = 200;
    private static final int AGENTS_MAX = 50;
    private static final Duration PLACEMENT_GRACE = Duration.ofSeconds(2);

    /** The condition of a workload, the worst first. */
    public enum Status {
        /** Its tasks keep exiting. */
        CRASHING,
        /** Its deployment missed a deadline. */
        STUCK,
        FAILED,
        /** No offer suits its tasks. */
        UNSCHEDULABLE,
        UNHEALTHY,
        WAITING,
        /** Its deployment waits for an operator. */
        PAUSED,
        DEPLOYING,
        STARTING,
        STOPPING,
        RUNNING,
        READY,
        /** It is idle until its next run. */
        SCHEDULED,
        /** It is disabled or scaled to zero. */
        SUSPENDED,
        SUCCEEDED;

        private final String label = name().toLowerCase(Locale.ROOT);

        public String label() {
            return label;
        }
    }

    private final Role role;
    private final ObjectNode json = JsonText.object();
    private Optional<TaskId> failedTask = Optional.empty();
    private Supplier<Optional<Observation>> stall = Optional::empty;

    /** Starts a row with the status READY. */
    public ListEntry(String id, Role role, long ready, long desired) {
        this.role = role;
        json.put("id", id)
                .put("role", role.value())
                .put("ready", ready)
                .put("desired", desired)
                .put("status", Status.READY.label());
    }

    /** Returns whether tasks that have waited for an offer since then count as unschedulable. */
    public static boolean overdue(Instant since, Instant now) {
        return !now.isBefore(since.plus(PLACEMENT_GRACE));
    }

    /** Returns whether the ledger has gone without a launch for long enough to count as unschedulable. */
    public static boolean overdue(OfferLedger ledger, Instant now) {
        return overdue(ledger.lastUsedAt().orElse(ledger.since()), now);
    }

    /** Sets the status and its cause, which may be empty. */
    public ListEntry status(Status status, String message) {
        json.put("status", status.label()).put("message", shorten(message, MESSAGE_LENGTH_MAX));
        return this;
    }

    /** Sets when a bad status began, for the list of problems. */
    public ListEntry since(Instant at) {
        json.put("sinceMillis", at.toEpochMilli());
        return this;
    }

    /** Sets the status UNSCHEDULABLE. The cause is the nearest miss, or else the report's own explanation. */
    public ListEntry unschedulable(WaitingWork work) {
        waiting(work, true);
        work.ledger().ifPresent(ledger -> since(ledger.lastUsedAt().orElse(ledger.since())));
        var cause = work.nearestMiss()
                .map(miss -> miss.verdict().sentence())
                .orElseGet(() -> String.join(" ", work.sentences()));
        return status(
                Status.UNSCHEDULABLE,
                cause.isEmpty()
                        ? "No %sresources are being offered to role '%s'. The cluster may be full, or the role at its quota."
                                .formatted(work.claim().revocable() ? "revocable " : "", role.value())
                        : cause);
    }

    /**
     * Reports tasks that wait for an offer, whatever the status. The master then looks for a quota or an agent that blocks
     * them, and shows that cause first.
     *
     * @param overdue whether they have waited long enough to count as unschedulable
     */
    public ListEntry waiting(WaitingWork work, boolean overdue) {
        var waiting = json.putObject("waiting")
                .put("overdue", overdue)
                .put("reserved", work.claim().reserved().name());
        if (work.claim().revocable()) {
            waiting.put("revocable", true);
        }
        work.sentences().stream()
                .filter(Evictions::isSentence)
                .findFirst()
                .ifPresent(sentence -> waiting.put("evicted", sentence));
        var needs = work.needs();
        write(waiting.putObject("wants"), work.wants());
        needs.together().ifPresent(total -> write(waiting.putObject("together"), total));
        needs.volumeAgents().stream()
                .distinct()
                .limit(AGENTS_MAX)
                .forEach(agent -> waiting.withArrayProperty("volumeAgents").add(agent.value()));
        needs.constraints()
                .forEach(constraint -> waiting.withArrayProperty("constraints")
                        .addObject()
                        .put("attribute", constraint.attribute())
                        .put("operator", constraint.operator().name())
                        .put("value", constraint.value()));
        work.nearestMiss()
                .ifPresent(miss -> waiting.putObject("miss")
                        .put("agentId", miss.agentId().value())
                        .put("reason", ((Verdict.No) miss.verdict()).reason().name()));
        return this;
    }

    /** Sets the workload's own way to free resources for its waiting tasks. The text follows "or": "lower 'x'". */
    public ListEntry alternativeFix(String text) {
        json.put("alternativeFix", shorten(text, COLUMN_LENGTH_MAX));
        return this;
    }

    /** Reports that a task is on an agent that is unreachable or has not reregistered. The master explains its state. */
    public ListEntry unreachable(AgentId agent, boolean hasVolume) {
        var agents = json.withObjectProperty("unreachable");
        if (agents.size() < AGENTS_MAX) {
            agents.put(agent.value(), hasVolume || agents.path(agent.value()).asBoolean());
        }
        return this;
    }

    /** Sets the resources of one task, and the columns {@code image} and {@code command}. */
    public ListEntry task(TaskSpec spec) {
        write(json.putObject("resources"), spec.sizes());
        return column("image", spec.image().orElse(""))
                .column("command", spec.command().asShellLine());
    }

    /** Sets the columns {@code revocable} and {@code evictions} of a workload that has revocable tasks. */
    public ListEntry revocable(long evictions) {
        return column("revocable", "true").column("evictions", evictions);
    }

    /** Sets a searchable column, unless the text is empty. */
    public ListEntry column(String name, String text) {
        if (!text.isEmpty()) {
            json.withObjectProperty("details").put(name, shorten(text, COLUMN_LENGTH_MAX));
        }
        return this;
    }

    public ListEntry column(String name, long number) {
        json.withObjectProperty("details").put(name, number);
        return this;
    }

    /** Adds one of the last few changes. The text completes a sentence about the workload: "was scaled to 3". */
    public ListEntry event(Instant at, boolean warning, String text) {
        json.withArrayProperty("events")
                .addObject()
                .put("atMillis", at.toEpochMilli())
                .put("warning", warning)
                .put("text", shorten(text, COLUMN_LENGTH_MAX));
        return this;
    }

    /** Names the task whose log explains the status, for notifications. */
    public ListEntry failedTask(TaskId task) {
        failedTask = Optional.of(task);
        return this;
    }

    /** Reports a loss of data, which the master shows whatever the status. */
    public ListEntry lostData(String cause) {
        json.withObjectProperty("details").put("dataLoss", shorten(cause, MESSAGE_LENGTH_MAX));
        return this;
    }

    /**
     * Reports the latest change that failed, whatever the status. It is a problem until a later {@link #event}, and is alerted like a failed run.
     *
     * @since 0.6
     */
    public ListEntry failedChange(Instant at, String cause) {
        json.withObjectProperty("details")
                .put("failedAt", Instant.ofEpochMilli(at.toEpochMilli()).toString())
                .put("failure", shorten(cause, MESSAGE_LENGTH_MAX));
        return this;
    }

    /** Reports a fault that is a problem, and is alerted, for as long as it lasts and whatever the status. */
    ListEntry alert(String cause) {
        json.withObjectProperty("details").put("alert", shorten(cause, MESSAGE_LENGTH_MAX));
        return this;
    }

    /** Returns what the row means for notifications. */
    public Observation observation() {
        var status = Status.valueOf(json.path("status").asText().toUpperCase(Locale.ROOT));
        if (status == Status.READY && json.path("details").has("alert")) {
            return new Observation(Condition.FAILED, json.at("/details/alert").asText(), Optional.empty());
        }
        var condition = switch (status) {
            case CRASHING -> Condition.CRASHING;
            case STUCK, FAILED -> Condition.FAILED;
            case UNSCHEDULABLE, WAITING -> Condition.WAITING;
            case RUNNING -> Condition.RUNNING;
            case READY -> Condition.HEALTHY;
            case SUCCEEDED -> Condition.SUCCEEDED;
            case UNHEALTHY, PAUSED, DEPLOYING, STARTING, STOPPING, SCHEDULED, SUSPENDED -> Condition.OTHER;
        };
        return new Observation(condition, json.path("message").asText(), failedTask, outage(status));
    }

    private Optional<Outage> outage(Status status) {
        long ready = json.path("ready").asLong();
        long desired = json.path("desired").asLong();
        boolean shouldBeReady = switch (status) {
            case CRASHING, STUCK, UNSCHEDULABLE, UNHEALTHY, WAITING, PAUSED, DEPLOYING, STARTING -> true;
            case FAILED, STOPPING, RUNNING, READY, SCHEDULED, SUSPENDED, SUCCEEDED -> false;
        };
        long progress = status == Status.STARTING || status == Status.DEPLOYING ? ready : 0;
        return shouldBeReady && ready < desired
                ? Optional.of(new Outage(ready == 0, "%d of %d ready.".formatted(ready, desired), progress))
                : Optional.empty();
    }

    /** Sets a check for {@link Observation#stalled stalled} jobs. It runs only for notifications, not for lists. */
    public ListEntry stall(Supplier<Optional<Observation>> check) {
        stall = check;
        return this;
    }

    /**
     * Returns only whether the workload is unschedulable or stalled, for a scheduler that reports results with {@code Notifier.finished}.
     */
    public Observation placementObservation() {
        return json.path("status").asText().equals(Status.UNSCHEDULABLE.label())
                ? new Observation(Condition.WAITING, json.path("message").asText(), failedTask)
                : stall.get().orElse(Observation.of(Condition.OTHER));
    }

    /**
     * Reports that the workload has a webhook of its own, so that the master sends no alert for its failed and skipped runs.
     *
     * @param error why its last notification was not delivered, which the master shows as a problem
     * @since 0.6
     */
    public ListEntry notifies(Optional<String> error) {
        var details = json.withObjectProperty("details").put("notifies", true);
        error.ifPresent(text -> details.put("notifyError", shorten(text, MESSAGE_LENGTH_MAX)));
        return this;
    }

    Role role() {
        return role;
    }

    ObjectNode toJson() {
        return json;
    }

    private static void write(ObjectNode amounts, Sizes sizes) {
        amounts.put("cpus", sizes.cpus()).put("mem", sizes.mem()).put("disk", sizes.disk());
        sizes.others().forEach((name, amount) -> amounts.put(name, amount.units()));
    }

    private static String shorten(String text, int max) {
        return text.length() <= max
                ? text
                : text.substring(0, Character.isLowSurrogate(text.charAt(max)) ? max - 1 : max) + "...";
    }
}
