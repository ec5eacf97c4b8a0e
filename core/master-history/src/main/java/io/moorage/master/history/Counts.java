package io.moorage.master.history;

import io.moorage.api.FrameworkId;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.effect.Effect;
import io.moorage.link.ToAgent;
import io.moorage.wire.Message;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Counters by Mesos' names, of the master and of each framework, since this leadership began. The loop counts, and who takes calls. */
public final class Counts {
    /** Only the master itself gives these: such a task never was on an agent. */
    private static final Set<StatusReason> REFUSED = EnumSet.of(
            StatusReason.TASK_INVALID,
            StatusReason.TASK_GROUP_INVALID,
            StatusReason.TASK_UNAUTHORIZED,
            StatusReason.TASK_GROUP_UNAUTHORIZED,
            StatusReason.INVALID_OFFERS);

    private static final Map<String, String> MESSAGES = Map.of(
            "DECLINE", "master/messages_decline_offers",
            "KILL", "master/messages_kill_task",
            "RECONCILE", "master/messages_reconcile_tasks",
            "RECONCILE_OPERATIONS", "master/messages_reconcile_operations",
            "REQUEST", "master/messages_resource_request",
            "REVIVE", "master/messages_revive_offers",
            "SUPPRESS", "master/messages_suppress_offers",
            "TEARDOWN", "master/messages_unregister_framework",
            "MESSAGE", "master/messages_framework_to_executor",
            "ACKNOWLEDGE_OPERATION_STATUS", "master/messages_operation_status_update_acknowledgement");

    /** What dashboards and collectors look for, counted or not yet. Some collectors report nothing at all where one is missing. */
    public static final List<String> OF_MASTER = Stream.of(
                    MESSAGES.values().stream(),
                    OperationCounts.NAMES.stream(),
                    Stream.of(
                            "allocator/mesos/allocation_runs",
                            "master/dropped_messages",
                            "master/http_cache_hits",
                            "master/invalid_executor_to_framework_messages",
                            "master/invalid_framework_to_executor_messages",
                            "master/invalid_operation_status_update_acknowledgements",
                            "master/invalid_operation_status_updates",
                            "master/invalid_status_update_acknowledgements",
                            "master/invalid_status_updates",
                            "master/messages_authenticate",
                            "master/messages_deactivate_framework",
                            "master/messages_executor_to_framework",
                            "master/messages_exited_executor",
                            "master/messages_launch_tasks",
                            "master/messages_operation_status_update",
                            "master/messages_register_framework",
                            "master/messages_register_slave",
                            "master/messages_reregister_framework",
                            "master/messages_reregister_slave",
                            "master/messages_status_update",
                            "master/messages_status_update_acknowledgement",
                            "master/messages_unregister_slave",
                            "master/messages_update_slave",
                            "master/recovery_slave_removals",
                            "master/slave_registrations",
                            "master/slave_removals",
                            "master/slave_removals/reason_registered",
                            "master/slave_removals/reason_unhealthy",
                            "master/slave_removals/reason_unregistered",
                            "master/slave_reregistrations",
                            "master/slave_shutdowns_canceled",
                            "master/slave_shutdowns_completed",
                            "master/slave_shutdowns_scheduled",
                            "master/slave_unreachable_canceled",
                            "master/slave_unreachable_completed",
                            "master/slave_unreachable_scheduled",
                            "master/valid_executor_to_framework_messages",
                            "master/valid_framework_to_executor_messages",
                            "master/valid_operation_status_update_acknowledgements",
                            "master/valid_operation_status_updates",
                            "master/valid_status_update_acknowledgements",
                            "master/valid_status_updates"))
            .flatMap(names -> names)
            .toList();

    public static final List<String> OF_FRAMEWORK = Stream.of(
                    below(
                            "calls",
                            "accept accept_inverse_offers acknowledge acknowledge_operation_status decline"
                                    + " decline_inverse_offers kill message reconcile reconcile_operations request revive"
                                    + " shutdown subscribe suppress teardown update_framework"),
                    below(
                            "events",
                            "error failure inverse_offers offers rescind rescind_inverse_offer subscribed update"
                                    + " update_operation_status"),
                    below(
                            "operations",
                            "create destroy grow_volume launch launch_group reserve shrink_volume unreserve"),
                    Stream.of("offers/accepted", "offers/declined", "offers/rescinded", "offers/sent"),
                    Arrays.stream(TaskState.values())
                            .filter(TaskState::terminal)
                            .map(state -> "tasks/terminal/" + state.name().toLowerCase(Locale.ROOT)))
            .flatMap(names -> names)
            .toList();

    private static Stream<String> below(String all, String names) {
        return Stream.concat(Stream.of(all), Arrays.stream(names.split(" ")).map(name -> all + "/" + name));
    }

    private final Map<FrameworkId, FrameworkPast> frameworks;
    private final Tally tally = new Tally();
    private final OperationCounts operations = new OperationCounts(tally);

    Counts(Map<FrameworkId, FrameworkPast> frameworks) {
        this.frameworks = frameworks;
    }

    /** Those of the master, by their whole names. */
    public Tally tally() {
        return tally;
    }

    void add(String name) {
        tally.add(name);
    }

    private Optional<Tally> of(FrameworkId id) {
        return Optional.ofNullable(frameworks.get(id)).map(FrameworkPast::tally);
    }

    void subscribed(FrameworkId id, boolean isNew) {
        tally.add(isNew ? "master/messages_register_framework" : "master/messages_reregister_framework");
        of(id).ifPresent(framework -> called(framework, "subscribe"));
    }

    private static void called(Tally framework, String call) {
        framework.add("calls");
        framework.add("calls/" + call);
    }

    /** A framework's call over HTTP that is legal. On any thread. */
    public void called(FrameworkId id, String type, Message call) {
        var message = MESSAGES.get(type);
        if (message != null) {
            tally.add(message);
        }
        of(id).ifPresent(framework -> {
            called(framework, type.toLowerCase(Locale.ROOT));
            call.message("accept").ifPresent(accept -> accepted(framework, accept));
            call.message("decline")
                    .ifPresent(decline -> framework.add(
                            "offers/declined", decline.messages("offer_ids").size()));
        });
    }

    /** What was made of a call that the loop will hear. On any thread. */
    public void read(Message call, Batch batch) {
        call.message("accept").ifPresent(accept -> operations.misread(accept, batch));
    }

    private void accepted(Tally framework, Message accept) {
        framework.add("offers/accepted", accept.messages("offer_ids").size());
        for (var operation : accept.messages("operations")) {
            var type = operation.text("type").orElse("unknown").toLowerCase(Locale.ROOT);
            framework.add("operations");
            framework.add("operations/" + type);
            if (type.startsWith("launch")) {
                tally.add("master/messages_launch_tasks");
            }
        }
    }

    /** An agent's word on a task, which was passed on. */
    void heard(TaskStatus status) {
        if (status.source() != StatusSource.MASTER) {
            tally.add("master/messages_status_update");
            tally.add("master/valid_status_updates");
        }
    }

    /** A task is over, or its agent is unreachable. */
    void ended(FrameworkId id, TaskState state, TaskStatus status) {
        var name = state.name().toLowerCase(Locale.ROOT);
        status.reason()
                .ifPresent(reason -> tally.add(
                        "master/%s/source_%s/reason_%s".formatted(name, mesos(status.source()), mesos(reason))));
        if (state.terminal()) {
            tally.add("master/tasks" + name.substring("task".length()));
            of(id).ifPresent(framework -> framework.add("tasks/terminal/" + name));
        }
    }

    /** Metrics have the names of Mesos' first API, in which an agent is a slave. */
    private static String mesos(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT).replace("agent", "slave");
    }

    void follow(List<Effect> effects) {
        for (var effect : effects) {
            switch (effect) {
                case Effect.SendToAgent sent
                when sent.message() instanceof ToAgent.Acknowledge -> {
                    tally.add("master/messages_status_update_acknowledgement");
                    tally.add("master/valid_status_update_acknowledgements");
                }
                case Effect.SendToFramework sent ->
                    of(sent.frameworkId()).ifPresent(framework -> told(framework, sent.frameworkId(), sent.event()));
                case Effect.SendOffers sent ->
                    of(sent.frameworkId()).ifPresent(framework -> {
                        told(framework, "offers");
                        framework.add(
                                "offers/sent",
                                sent.offers().columns().stream()
                                        .mapToInt(column -> column.offers().size())
                                        .sum());
                    });
                case Effect.OperationJudged judged -> operations.judged(judged.operation(), judged.state());
                default -> {} // Mesos counts nothing like it
            }
        }
    }

    private void told(Tally framework, FrameworkId id, SchedulerEvent event) {
        switch (event) {
            case SchedulerEvent.Subscribed subscribed -> told(framework, "subscribed");
            case SchedulerEvent.Offers offers -> told(framework, "offers");
            case SchedulerEvent.Rescind rescind -> {
                told(framework, "rescind");
                framework.add("offers/rescinded");
            }
            case SchedulerEvent.InverseOffers offers -> told(framework, "inverse_offers");
            case SchedulerEvent.RescindInverseOffer rescind -> told(framework, "rescind_inverse_offer");
            case SchedulerEvent.Update update -> {
                told(framework, "update");
                var status = update.status();
                if (status.state().terminal()
                        && status.reason().filter(REFUSED::contains).isPresent()) {
                    ended(id, status.state(), status);
                }
            }
            case SchedulerEvent.UpdateOperationStatus update -> told(framework, "update_operation_status");
            case SchedulerEvent.Failure failure -> told(framework, "failure");
            case SchedulerEvent.Error error -> told(framework, "error");
            default -> {} // only plugins hear it
        }
    }

    private static void told(Tally framework, String event) {
        framework.add("events");
        framework.add("events/" + event);
    }
}
