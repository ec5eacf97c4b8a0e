package io.moorage.wire.scheduler;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.AgentId;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.wire.KnownAgent;
import io.moorage.wire.Message;
import io.moorage.wire.OfferMessages;
import io.moorage.wire.ResourceMessages.Form;
import io.moorage.wire.StatusMessages;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Our events as those of Mesos' API; what only plugins hear has none. */
final class EventMessages {
    static final double HEARTBEAT_SECONDS = 15;
    static final Message HEARTBEAT = event("HEARTBEAT").build();

    private EventMessages() {}

    /** To a framework that says this of itself. */
    static List<Message> of(
            SchedulerEvent event, FrameworkInfo framework, MasterFacts master, Function<AgentId, KnownAgent> agents) {
        return switch (event) {
            case SchedulerEvent.Subscribed subscribed -> List.of(subscribed(subscribed, master), HEARTBEAT);
            case SchedulerEvent.Offers offers -> List.of(offers(offers, framework, agents));
            case SchedulerEvent.Rescind rescind ->
                List.of(with("RESCIND", "offer_id", StatusMessages.id("OfferID", rescind.offerId())));
            case SchedulerEvent.InverseOffers inverse ->
                List.of(with(
                        "INVERSE_OFFERS",
                        "inverse_offers",
                        inverse.inverseOffers().stream()
                                .map(offer -> OfferMessages.write(offer, agents.apply(offer.agentId())))
                                .toList()));
            case SchedulerEvent.RescindInverseOffer rescind ->
                List.of(with(
                        "RESCIND_INVERSE_OFFER",
                        "inverse_offer_id",
                        StatusMessages.id("OfferID", rescind.inverseOfferId())));
            case SchedulerEvent.Update update ->
                List.of(with(
                        "UPDATE",
                        "status",
                        StatusMessages.write(
                                update.status(),
                                update.status().agentId().map(agents).orElse(KnownAgent.UNKNOWN))));
            case SchedulerEvent.UpdateOperationStatus update -> List.of(of(update));
            case SchedulerEvent.UpdateRefused refused -> List.of(); // its call was answered so
            case SchedulerEvent.Failure failure ->
                List.of(with("FAILURE", "agent_id", StatusMessages.id("AgentID", failure.agentId())));
            case SchedulerEvent.ExecutorMessage message ->
                List.of(event("MESSAGE")
                        .set(
                                "message",
                                ofExecutor("Message", message.agentId(), message.executorId())
                                        .set("data", message.data())
                                        .build())
                        .build());
            case SchedulerEvent.ReleaseRequested release ->
                List.of(with(
                        "INVERSE_OFFERS",
                        "inverse_offers",
                        release.requests().stream()
                                .map(request -> OfferMessages.write(
                                        request, form(framework, request.role()), agents.apply(request.agentId())))
                                .toList()));
            case SchedulerEvent.ExecutorExited exited ->
                List.of(event("FAILURE")
                        .set(
                                "failure",
                                ofExecutor("Failure", exited.agentId(), exited.executorId())
                                        .set("status", waitStatus(exited.exit()))
                                        .build())
                        .build());
            case SchedulerEvent.Error error -> List.of(error(error.message()));
            case SchedulerEvent.AgentRecovered recovered -> List.of();
            case SchedulerEvent.CapacitySurveyed surveyed -> List.of();
            case SchedulerEvent.AgentsChanged changed -> List.of();
            case SchedulerEvent.VolumesChanged changed -> List.of();
            case SchedulerEvent.StopRequested stop -> List.of();
            case SchedulerEvent.ConnectionsCounted counted -> List.of();
            case SchedulerEvent.RoutesReported reported -> List.of();
            case SchedulerEvent.RoutesPublished published -> List.of();
            case SchedulerEvent.Recovered recovered -> List.of();
            case SchedulerEvent.TimerFired fired -> List.of();
            case SchedulerEvent.Requested requested -> List.of();
        };
    }

    static Message error(String sentence) {
        return with("ERROR", "message", sentence);
    }

    static Message of(SchedulerEvent.UpdateOperationStatus update) {
        return with("UPDATE_OPERATION_STATUS", "status", StatusMessages.write(update.status()));
    }

    /** A task whose id cannot be one is told of by its own words. */
    static Message unnamed(Message task) {
        var id = task.message("task_id").flatMap(named -> named.text("value")).orElse("");
        return error(task, "REASON_TASK_INVALID", "'%s' contains invalid characters".formatted(id));
    }

    /** A task that its framework may not launch. */
    static Message unauthorized(Message task, String sentence) {
        return error(task, "REASON_TASK_UNAUTHORIZED", sentence);
    }

    private static Message error(Message task, String reason, String sentence) {
        var status = newMessage("TaskStatus")
                .set("task_id", task.message("task_id").orElseThrow())
                .set("state", "TASK_ERROR")
                .set("message", sentence)
                .set("source", "SOURCE_MASTER")
                .set("reason", reason)
                .set("agent_id", task.message("agent_id"))
                .build();
        return with("UPDATE", "status", status);
    }

    /** Sets the timestamp of an UPDATE event; returns other events unchanged. */
    static Message stamped(Message event, Instant now) {
        return event.message("update")
                .flatMap(update -> update.message("status"))
                .map(status -> with(
                        "UPDATE",
                        "status",
                        status.toBuilder()
                                .set("timestamp", StatusMessages.seconds(now))
                                .build()))
                .orElse(event);
    }

    private static Message subscribed(SchedulerEvent.Subscribed subscribed, MasterFacts master) {
        return event("SUBSCRIBED")
                .set(
                        "subscribed",
                        newMessage("scheduler.Event.Subscribed")
                                .set("framework_id", StatusMessages.id("FrameworkID", subscribed.frameworkId()))
                                .set("heartbeat_interval_seconds", HEARTBEAT_SECONDS)
                                .set("master_info", master.message())
                                .build())
                .build();
    }

    private static Message offers(
            SchedulerEvent.Offers offers, FrameworkInfo framework, Function<AgentId, KnownAgent> agents) {
        var messages = OfferMessages.write(
                offers.offers(),
                role -> form(framework, role),
                id -> agents.apply(id).port());
        return with("OFFERS", "offers", messages);
    }

    private static Form form(FrameworkInfo framework, Role role) {
        boolean multiRole = framework.capabilities().contains(FrameworkCapability.MULTI_ROLE);
        boolean refined = framework.capabilities().contains(FrameworkCapability.RESERVATION_REFINEMENT);
        return new Form(multiRole ? Optional.of(role) : Optional.empty(), refined);
    }

    /** An event whose member has one field. */
    private static Message with(String type, String field, Object value) {
        var member = type.toLowerCase(Locale.ROOT);
        var inner =
                newMessage("scheduler.Event." + camel(member)).set(field, value).build();
        return event(type).set(member, inner).build();
    }

    private static String camel(String member) {
        var name = new StringBuilder();
        for (var word : member.split("_", -1)) {
            name.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
        }
        return name.toString();
    }

    private static Message.Builder event(String type) {
        return newMessage("scheduler.Event").set("type", type);
    }

    private static Message.Builder ofExecutor(String name, AgentId agentId, ExecutorId executorId) {
        return newMessage("scheduler.Event." + name)
                .set("agent_id", StatusMessages.id("AgentID", agentId))
                .set("executor_id", StatusMessages.id("ExecutorID", executorId));
    }

    /** Encodes an exit as waitpid(2) does; -1 if it is unknown. */
    private static long waitStatus(ExitStatus exit) {
        return switch (exit) {
            case ExitStatus.Exited exited -> (long) exited.code() << 8;
            case ExitStatus.Signalled signalled -> signalled.signal();
            case ExitStatus.OutOfMemory killed -> 9;
            case ExitStatus.Unknown unknown -> -1;
        };
    }
}
