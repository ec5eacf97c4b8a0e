package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.Epoch;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.secrets.SecretAccess;
import io.moorage.engine.command.tasks.InputAccess;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.Capabilities;
import io.moorage.link.Frame;
import io.moorage.link.RegistrationCheck;
import io.moorage.link.RegistryPosition;
import io.moorage.link.ServiceUsers;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.WithdrawalWaits;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A simulated master's ends of the links to its agents: what they say becomes commands of its loop. */
final class SimAgentLinks implements SimLink.End {
    private static final Duration PING_INTERVAL = Duration.ofSeconds(15);

    private final SimWorld world;
    private final Set<Bug> bugs;
    private final Supplier<Optional<Epoch>> leading;
    private final Consumer<Command> loop;
    private final Supplier<Optional<ClusterState>> state;
    private final Map<Long, SimLink> links = new HashMap<>();
    private final Map<Long, AgentId> agents = new HashMap<>();
    private RegistryPosition start = new RegistryPosition(Instant.EPOCH, 0);
    private RegistryPosition committed = start;
    private WithdrawalWaits withdrawals = new WithdrawalWaits();
    private boolean polling;
    private final SimInputRelay inputs = new SimInputRelay(this::sendTo);

    /**
     * @param bugs seeded later, maybe
     * @param leading the term in which the master leads, if it does
     */
    SimAgentLinks(
            SimWorld world,
            Set<Bug> bugs,
            Supplier<Optional<Epoch>> leading,
            Supplier<Optional<ClusterState>> state,
            Consumer<Command> loop) {
        this.state = state;
        this.world = world;
        this.bugs = bugs;
        this.leading = leading;
        this.loop = loop;
    }

    void began(RegistryPosition position) {
        start = position;
        committed = position;
    }

    void committed(long index) {
        committed = committed.advancedTo(index);
    }

    /** With the seeded bug, agents would stop the cluster before the invariant that must find the bug is checked. */
    private Optional<RegistryPosition> announcedStart() {
        return bugs.contains(Bug.SKIPS_SYNC) ? Optional.empty() : Optional.of(start);
    }

    void accepted(SimLink link) {
        links.put(link.id(), link);
        ping(link, 1);
    }

    /** As production does: a lost frame shows at the next one, and there is always a next one. */
    private void ping(SimLink link, long number) {
        world.after(PING_INTERVAL, () -> {
            if (links.containsKey(link.id())) {
                leading.get().ifPresent(epoch -> link.sendToAgent(epoch, new ToAgent.Ping(number, committed)));
                ping(link, number + 1);
            }
        });
    }

    void send(Epoch epoch, long session, ToAgent message) {
        var link = links.get(session);
        boolean untold = bugs.contains(Bug.TELLS_NO_DRAIN) && message instanceof ToAgent.Drain;
        if (link != null && !untold) {
            if (message instanceof ToAgent.Converted) {
                link.sendToAgent(epoch, new ToAgent.Ping(0, committed));
            }
            link.sendToAgent(epoch, message);
        }
    }

    void limitWithdrawals(String service, ServiceUsers users) {
        withdrawals.limit(service, users);
    }

    void await(IoCall.AwaitWithdrawal call, Consumer<IoEvent> result) {
        withdrawals.add(call, world.now(), result);
        if (!polling) {
            pollWithdrawals();
        }
    }

    private void pollWithdrawals() {
        var pause = leading.get()
                .flatMap(epoch -> withdrawals.poll(
                        new TreeSet<>(agents.keySet()), world.now(), (link, message) -> send(epoch, link, message)));
        polling = pause.isPresent();
        pause.ifPresent(time -> world.after(time, this::pollWithdrawals));
    }

    private void sendTo(AgentId agentId, ToAgent message) {
        agents.entrySet().stream()
                .filter(bound -> bound.getValue().equals(agentId))
                .mapToLong(Map.Entry::getKey)
                .max()
                .ifPresent(session -> send(leading.get().orElseThrow(), session, message));
    }

    /** The link may have closed while the agent's admission was being committed. */
    void bind(long session, AgentId agentId) {
        if (links.containsKey(session) || bugs.contains(Bug.BINDS_CLOSED_LINKS)) {
            agents.put(session, agentId);
        } else {
            world.reach("link closed before its agent was registered");
            loop.accept(new Command.AgentLinkClosed(agentId, session, Duration.ZERO));
        }
    }

    void close(long session) {
        var link = links.remove(session);
        if (link != null) {
            link.closeMasterSide();
        }
    }

    /** All of them; who led does not any more. */
    void close() {
        agents.clear();
        withdrawals = new WithdrawalWaits();
        List.copyOf(links.values()).forEach(SimLink::closeMasterSide);
        links.clear();
    }

    @Override
    public void received(SimLink link, Frame frame) {
        if (!links.containsKey(link.id()) || leading.get().isEmpty()) {
            return;
        }
        if (!(frame.message() instanceof ToMaster message)) {
            throw world.broken("A master received an unexpected message: " + frame.message());
        }
        var agentId = agents.get(link.id());
        switch (message) {
            case ToMaster.Hello hello ->
                send(
                        leading.get().orElseThrow(),
                        link.id(),
                        new ToAgent.Leading("sim", Capabilities.MASTER, announcedStart(), false, ""));
            case ToMaster.RegistryBehind behind ->
                loop.accept(new Command.AgentIsAhead(behind.agentId(), link.id(), Optional.empty()));
            case ToMaster.Register register -> {
                RegistrationCheck.problem(register).ifPresent(problem -> {
                    throw world.broken("A valid agent would be rejected permanently: " + problem);
                });
                // Each host has a certificate for its own name.
                loop.accept(new Command.RegisterAgent(
                        link.id(), register, Optional.of(register.info().hostname())));
            }
            case ToMaster.StatusUpdates updates -> {
                updates.updates().forEach(RegistrationCheck::complete);
                fromAgent(agentId, id -> new Command.AgentUpdates(id, link.id(), updates));
            }
            case ToMaster.ExecutorExited exited ->
                fromAgent(agentId, id -> new Command.ExecutorExited(id, link.id(), exited.executor(), exited.exit()));
            case ToMaster.ExecutorMessage sent ->
                fromAgent(agentId, id -> new Command.ExecutorMessage(id, link.id(), sent.executor(), sent.data()));
            case ToMaster.LaunchAccepted accepted ->
                fromAgent(agentId, id -> new Command.AgentAcceptedLaunch(id, link.id(), accepted));
            case ToMaster.FrameworkShutDown done ->
                fromAgent(agentId, id -> new Command.AgentShutDownFramework(id, link.id(), done.frameworkId()));
            case ToMaster.Unregister leaving -> fromAgent(agentId, id -> new Command.UnregisterAgent(id, link.id()));
            case ToMaster.VolumeReport report ->
                fromAgent(agentId, id -> new Command.AgentReportedVolumes(id, link.id(), report));
            case ToMaster.ConnectionReport report -> {
                if (agentId != null) {
                    fromAgent(agentId, id -> new Command.AgentCountedConnections(id, link.id(), report));
                }
            }
            case ToMaster.FollowServices request ->
                fromAgent(agentId, id -> new Command.AgentFollowedServices(id, link.id(), request));
            case ToMaster.MeshReport report -> {
                if (agentId != null) {
                    fromAgent(
                            agentId,
                            id -> new Command.AgentReportedMesh(
                                    id, link.id(), report.self(), report.digest(), Optional.empty()));
                }
            }
            case ToMaster.CheckIn checkIn ->
                fromAgent(agentId, id -> new Command.AgentCheckedIn(id, link.id(), checkIn.round()));
            case ToMaster.DiskReport report -> {
                if (agentId != null) {
                    fromAgent(agentId, id -> new Command.AgentMeasuredDisk(id, link.id(), report.account()));
                }
            }
            case ToMaster.ReclaimReport report ->
                fromAgent(agentId, id -> new Command.AgentEstimated(id, link.id(), report.estimate()));
            case ToMaster.WithdrawalsInUse response -> withdrawals.received(link.id(), response);
            case ToMaster.Pong pong -> {}
            case ToMaster.OpenRepository request ->
                throw new IllegalStateException("Simulated agents do not run restic.");
            case ToMaster.StoreImage request -> throw new IllegalStateException("Simulated agents build no images.");
            case ToMaster.ArchiveLog request -> throw new IllegalStateException("Simulated tasks have no logs.");
            case ToMaster.UsageReport report ->
                world.reach(agentId == null ? "usage report ignored" : "usage report accepted");
            case ToMaster.FileContent content -> inputs.received(content);

            case ToMaster.ReadInput request ->
                state.get().ifPresent(current -> inputs.read(new InputAccess(current, registered(agentId), request)));
            case ToMaster.ReadBundle request ->
                state.get().ifPresent(current -> inputs.readBundle(current, registered(agentId), request));
            case ToMaster.ResolveSecrets request ->
                state.get()
                        .ifPresent(current -> send(
                                leading.get().orElseThrow(),
                                link.id(),
                                SimSecrets.resolve(current, registered(agentId), request)));
            case ToMaster.CheckSecrets request ->
                state.get()
                        .ifPresent(current -> send(
                                leading.get().orElseThrow(),
                                link.id(),
                                new SecretAccess(current, registered(agentId))
                                        .versions(request, world.now(), Duration.ofHours(1), 0)));
            case ToMaster.FileListing listing -> {}
        }
    }

    private void fromAgent(@Nullable AgentId agentId, Function<AgentId, Command> command) {
        loop.accept(command.apply(registered(agentId)));
    }

    private AgentId registered(@Nullable AgentId agentId) {
        if (agentId == null) {
            throw world.broken("An agent sent a message before it was registered.");
        }
        return agentId;
    }

    @Override
    public void closed(SimLink link) {
        if (links.remove(link.id()) != null) {
            var agentId = agents.remove(link.id());
            if (agentId != null) {
                loop.accept(new Command.AgentLinkClosed(agentId, link.id(), link.silenceOfAgent()));
            }
        }
    }
}
