package io.moorage.engine.command.agents;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.DurableChange.AgentAdmitted;
import io.moorage.engine.change.DurableChange.AgentIdentified;
import io.moorage.engine.change.DurableChange.AgentMeshChanged;
import io.moorage.engine.change.DurableChange.AgentReadmitted;
import io.moorage.engine.change.LiveChange.AgentConnected;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.change.RentedMachine;
import io.moorage.engine.command.Command.RegisterAgent;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.tasks.ExecutorHandler;
import io.moorage.engine.command.tasks.KillIntents;
import io.moorage.engine.command.tasks.Recoveries;
import io.moorage.engine.command.tasks.Statuses;
import io.moorage.engine.effect.Effect.BindAgentLink;
import io.moorage.engine.effect.Effect.CloseAgentLink;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.CertificateName;
import io.moorage.engine.state.DrainInfo;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.RestoreHold;
import io.moorage.link.RunningExecutor;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.ToMaster.ReportedTask;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Admits an agent, or takes it back. Its list of tasks wins: what we place there and the list lacks is over; what the list has
 * and we do not know is taken over; what belongs to a framework that is over is ended.
 */
public final class RegisterAgentHandler implements Handler<RegisterAgent> {
    @Override
    public Result handle(View view, RegisterAgent command, Instant now) {
        var register = command.register();
        if (view.decided().hold().filter(RestoreHold::needsRestore).isPresent()) {
            return new Result.Draft()
                    .effect(new SendToAgent(command.session(), new ToAgent.Refused(RestoreHold.MESSAGE, false)))
                    .effect(new CloseAgentLink(command.session(), RestoreHold.MESSAGE))
                    .build();
        }
        var gone = register.agentId()
                .filter(id ->
                        view.decided().agent(id).filter(AdmittedAgent::gone).isPresent());
        if (gone.isPresent()) {
            var sentence = MarkAgentGoneHandler.sentence(gone.get());
            return refuse(
                    command,
                    view.decided().held()
                            ? new ToAgent.Refused(RestoreHold.MESSAGE, false)
                            : new ToAgent.MarkedGone(sentence),
                    sentence);
        }
        var foreign = foreign(view, register).or(() -> impostor(view, command)).or(() -> misplaced(view, register));
        if (foreign.isPresent()) {
            return refuse(command, new ToAgent.Refused(foreign.get(), true), foreign.get());
        }
        var down = DownMachines.refusal(view, command, now);
        if (down.isPresent()) {
            return down.get();
        }
        var converted = converted(view, register);
        var missing = missing(register, converted);
        if (missing.isPresent()) {
            return refuse(command, new ToAgent.Refused(missing.get(), true), missing.get());
        }
        if (register.agentId().isEmpty()) {
            return named(view, command, now);
        }
        var draft = new Result.Draft();
        var listed = listed(register);
        var id = register.agentId().get();
        var admitted = view.decided().agent(id).orElseThrow();
        var newName = Optional.of(register.info().hostname()).filter(name -> !name.equals(admitted.hostname()));
        if (admitted.standing() != Standing.ADMITTED || newName.isPresent()) {
            draft.change(new AgentReadmitted(id, now, newName));
        }
        if (admitted.standing() != Standing.ADMITTED || view.decided().held() || predatesRestore(view, register)) {
            tellOfReturned(view, draft, register, id, now);
        }
        view.agent(id).ifPresent(known -> replaceLink(view, draft, known, listed, now));
        identify(view, draft, command, id);
        var info = register.info();
        if (admitted.mesh().filter(peer -> !peer.address().equals(info.ip())).isPresent()) {
            draft.change(new AgentMeshChanged(id, Optional.empty()));
        }
        draft.change(new AgentConnected(
                id,
                admitted.slot(),
                // An agent's own resource with the name of a cluster resource would add to the total.
                info.with(view.decided()
                        .clusterResources()
                        .without(info.resources().withConverted(converted))),
                command.session(),
                register.agentVersion(),
                register.tasks()));
        ExecutorHandler.registered(view, draft, id, register.executors());
        draft.effect(new BindAgentLink(command.session(), id));
        if (!converted.equals(register.converted())) {
            draft.effect(new SendToAgent(command.session(), new ToAgent.Converted(converted)));
        }
        var drain =
                admitted.drain().filter(known -> known.moveUntil().isEmpty()).map(DrainInfo::config);
        if (drain.isPresent() || register.drain().isPresent()) {
            draft.effect(new SendToAgent(command.session(), new ToAgent.Drain(drain, List.of())));
        }
        draft.effect(new SendToAgent(command.session(), new ToAgent.Registered(id)));
        endTasksOfEndedFrameworks(view, draft, command);
        KillIntents.settleOrRepeat(view, draft, command, id, listed, now);
        announce(view, draft, id, listed, now);
        return draft.build();
    }

    /**
     * Nothing is offered of an agent before it says its name: were its link lost on the way to it, it would come again as another, and
     * what was launched under the first name would be awaited for ever.
     */
    private static Result named(View view, RegisterAgent command, Instant now) {
        var draft = new Result.Draft();
        var earlier = admittedBefore(view, command);
        if (earlier.isPresent()) {
            return draft.effect(new SendToAgent(command.session(), new ToAgent.Named(earlier.get())))
                    .build();
        }
        int slot = view.decided().nextAgentNumber();
        var id = new AgentId("%s-A%d".formatted(view.epoch().clusterId().value(), slot));
        var info = command.register().info();
        draft.change(new AgentAdmitted(
                id,
                slot,
                info.hostname(),
                now,
                info.resources().unreserved(),
                command.register().nonce(),
                RentedMachine.of(info)));
        identify(view, draft, command, id);
        return draft.effect(new SendToAgent(command.session(), new ToAgent.Named(id)))
                .build();
    }

    /** Returns the ID that an earlier attempt was assigned, if the link broke before the agent received it. */
    private static Optional<AgentId> admittedBefore(View view, RegisterAgent command) {
        var register = command.register();
        return register.nonce().isEmpty()
                ? Optional.empty()
                : view.decided().agents().values().stream()
                        .filter(known -> known.nonce().equals(register.nonce())
                                && known.hostname().equals(register.info().hostname())
                                && known.identity().equals(command.identity()))
                        .map(AdmittedAgent::id)
                        .findFirst();
    }

    private static Resources converted(View view, ToMaster.Register register) {
        return register.agentId()
                .flatMap(view.decided()::agent)
                .map(AdmittedAgent::converted)
                .orElse(Resources.NONE);
    }

    /** What was reserved or created is not given up because an agent was configured anew. */
    private static Optional<String> missing(ToMaster.Register register, Resources converted) {
        var has = register.info().resources();
        // A plugin's resource shrinks when a device fails, which must not stop the agent.
        var required = converted.configured().stream()
                .filter(resource -> Resources.BUILT_IN.contains(resource.name()))
                .toList();
        return has.contains(Resources.of(required))
                ? Optional.empty()
                : Optional.of(
                        ("Agent '%s' reports %s, which does not cover its reservations and volumes (%s). Restore its "
                                        + "previous resources, or start it with an empty data directory to join as a new agent.")
                                .formatted(register.info().hostname(), has, converted));
    }

    private static Map<TaskKey, ReportedTask> listed(ToMaster.Register register) {
        var listed = new LinkedHashMap<TaskKey, ReportedTask>();
        register.tasks()
                .forEach(task ->
                        listed.put(new TaskKey(task.frameworkId(), task.task().taskId()), task));
        return listed;
    }

    /** Whether an admissible agent registers for the first time since this cluster was restored from a backup. */
    public static boolean isSurvivor(View view, RegisterAgent command) {
        var register = command.register();
        return predatesRestore(view, register)
                && register.agentId()
                        .flatMap(view.decided()::agent)
                        .filter(AdmittedAgent::gone)
                        .isEmpty()
                && impostor(view, command).or(() -> misplaced(view, register)).isEmpty();
    }

    private static boolean predatesRestore(View view, ToMaster.Register register) {
        var cluster = view.epoch().clusterId();
        return register.clusterId()
                        .filter(own -> ClusterLineage.succeeds(cluster, own))
                        .isPresent()
                && register.agentId()
                        .filter(id -> !id.value().startsWith(cluster.value()))
                        .isPresent();
    }

    private static Optional<String> foreign(View view, ToMaster.Register register) {
        var clusterId = view.epoch().clusterId();
        if (register.agentId().isEmpty()) {
            return Optional.empty();
        }
        var agentId = register.agentId().get();
        if (register.clusterId().isPresent()
                && !register.clusterId().get().equals(clusterId)
                && !predatesRestore(view, register)) {
            return Optional.of(
                    ("Agent '%s' belongs to cluster '%s', but this master belongs to cluster '%s'. Start the agent "
                                    + "with an empty data directory to join this cluster, or point it at its own cluster's masters.")
                            .formatted(
                                    agentId.value(), register.clusterId().get().value(), clusterId.value()));
        }
        if (view.decided().agent(agentId).isEmpty()) {
            return Optional.of(
                    ("Agent '%s' is not in the registry of cluster '%s'. Start it with an empty data directory to"
                                    + " join as a new agent.")
                            .formatted(agentId.value(), clusterId.value()));
        }
        return Optional.empty();
    }

    /** The id of another agent opens nothing: it belongs to the certificate with which that agent came first. */
    private static Optional<String> impostor(View view, RegisterAgent command) {
        var shown = command.identity();
        return command.register()
                .agentId()
                .flatMap(view.decided()::agent)
                .filter(known -> shown.isPresent()
                        && known.identity().isPresent()
                        && !CertificateName.matches(
                                shown.get(), known.identity().get()))
                .map(known ->
                        "Agent '%s' does not match certificate '%s': the ID belongs to another certificate. To keep the ID and its volumes, run 'moor cluster token --master HOST:PORT --agent %s' on a master's host, then 'moor agent join TOKEN' with the same data directory. With an empty data directory, it would join as a new agent without those volumes."
                                .formatted(
                                        known.id().value(),
                                        shown.get(),
                                        known.id().value()));
    }

    /** Binds the ID to the first certificate that the agent presents, or to a later generation of it. */
    private static void identify(View view, Result.Draft draft, RegisterAgent command, AgentId id) {
        if (!view.decided().agent(id).flatMap(AdmittedAgent::identity).equals(command.identity())) {
            command.identity().ifPresent(name -> draft.change(new AgentIdentified(id, name)));
        }
    }

    /** Without a domain of its own a master could not tell which agents are far away; as in Mesos. */
    private static Optional<String> misplaced(View view, ToMaster.Register register) {
        return view.config().allocation().domain().isPresent()
                ? Optional.empty()
                : register.info()
                        .domain()
                        .map(domain ->
                                ("Agent '%s' has fault domain '%s', but the masters have none. Start the masters "
                                                + "with --domain REGION/ZONE, or start the agent without a domain.")
                                        .formatted(register.info().hostname(), domain));
    }

    private static Result refuse(RegisterAgent command, ToAgent message, String sentence) {
        return new Result.Draft()
                .effect(new SendToAgent(command.session(), message))
                .effect(new CloseAgentLink(command.session(), sentence))
                .effect(new Note(sentence))
                .build();
    }

    /** The agent came back to the same leader: its old link is void, its offers too, and missing tasks are over. */
    private static void replaceLink(
            View view, Result.Draft draft, LiveAgent known, Map<TaskKey, ReportedTask> listed, Instant now) {
        Rescinds.offersOf(view, draft, known, Cause.AGENT_ANEW);
        if (known.connected()) {
            draft.effect(new CloseAgentLink(known.session(), "The agent registered on a newer connection."));
        }
        for (var task : known.tasks().values()) {
            if (listed.containsKey(task.key()) || task.latest().terminal()) {
                continue;
            }
            var frameworkId = task.key().frameworkId();
            var state = task.acceptedByAgent() ? TaskState.TASK_GONE : TaskState.TASK_DROPPED;
            Outbox.update(
                    view,
                    draft,
                    frameworkId,
                    Statuses.of(
                            task.key().taskId(),
                            Statuses.legacy(state, view.partitionAware(frameworkId)),
                            StatusReason.AGENT_REREGISTERED,
                            "Agent '%s' re-registered without this task."
                                    .formatted(known.id().value()),
                            Optional.of(known.id()),
                            now));
        }
    }

    /** Their frameworks took these tasks for lost; what still runs is said, so that what is too much can be ended. */
    private static void tellOfReturned(
            View view, Result.Draft draft, ToMaster.Register register, AgentId id, Instant now) {
        for (var reported : register.tasks()) {
            if (!reported.state().terminal()) {
                var made = Statuses.of(
                        reported.task().taskId(),
                        reported.state(),
                        StatusReason.AGENT_REREGISTERED,
                        "Agent '%s' re-registered with this task."
                                .formatted(register.info().hostname()),
                        Optional.of(id),
                        now);
                Outbox.update(view, draft, reported.frameworkId(), Statuses.with(made, reported.status()));
            }
        }
    }

    private static void endTasksOfEndedFrameworks(View view, Result.Draft draft, RegisterAgent command) {
        Stream.concat(
                        command.register().tasks().stream().map(ReportedTask::frameworkId),
                        command.register().executors().stream().map(RunningExecutor::frameworkId))
                .distinct()
                .filter(frameworkId -> view.framework(frameworkId).isEmpty())
                .forEach(frameworkId ->
                        draft.effect(new SendToAgent(command.session(), new ToAgent.ShutdownFramework(frameworkId))));
    }

    private static void announce(
            View view, Result.Draft draft, AgentId id, Map<TaskKey, ReportedTask> listed, Instant now) {
        var awaited = view.live().awaited();
        boolean wasAway = awaited.containsKey(id)
                || view.decided()
                        .agent(id)
                        .map(AdmittedAgent::standing)
                        .filter(s -> s != Standing.ADMITTED)
                        .isPresent();
        if (wasAway) {
            Outbox.everybody(view, draft, new SchedulerEvent.AgentRecovered(id, AgentFate.BACK));
        }
        Recoveries.settle(view, draft, id, listed, now);
    }
}
