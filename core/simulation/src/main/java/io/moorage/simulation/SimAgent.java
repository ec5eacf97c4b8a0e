package io.moorage.simulation;

import io.moorage.agent.engine.AgentConfig;
import io.moorage.agent.engine.AgentEngine;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.AgentOutput;
import io.moorage.agent.engine.Durability;
import io.moorage.agent.engine.EventBatcher;
import io.moorage.agent.engine.JournalRecord;
import io.moorage.agent.engine.OutputBatch;
import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.AgentPluginStatus;
import io.moorage.api.Blob;
import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerId;
import io.moorage.api.Epoch;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.HealthCheck;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.codec.RecordCodec;
import io.moorage.link.AddressReceiver;
import io.moorage.link.Frame;
import io.moorage.link.LinkMessage;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** An agent process on its host: the production engine and its batching, with a simulated journal, link and containers. */
public final class SimAgent implements SimLink.End {

    private final SimWorld world;
    private final SimNetwork network;
    private final SimMasters masters;
    private final String name;
    private AgentInfo info;
    private final SimHost host;
    private final SimSecrets secrets;
    private final SimSecretUpdates secretUpdates;
    private AddressReceiver addresses = new AddressReceiver();
    private Set<String> needed = Set.of();
    private Optional<ToAgent.Protection> protection = Optional.empty();
    private List<ServiceAddresses.Address> forwarded = List.of();
    private final SimTaskFiles files;
    private final Map<ContainerId, SimExecutor> executors = new LinkedHashMap<>();
    private final CompletionInvariant completion;
    private final ExitOrderInvariant exits;
    private EventBatcher events = new EventBatcher();
    private SimLog<JournalRecord> journal = new SimLog<>();
    private final ArrayDeque<AgentOutput> outbox = new ArrayDeque<>();
    private final Map<Long, SimLink> links = new HashMap<>();
    private Optional<AgentEngine> engine = Optional.empty();
    private Optional<AgentId> agentId = Optional.empty();
    private Optional<Instant> wakeAt = Optional.empty();
    private Duration pause = LinkProtocol.RECONNECT.first();
    private boolean syncing;
    private boolean hearsStaleEpoch;
    private boolean forgetsBeginnings;
    private boolean killsOvertake;
    private Optional<Instant> upSince = Optional.empty();
    private boolean terminated;
    private boolean passesHealthChecks;
    private boolean besideMaster;
    private int life;
    private Optional<Attachment> attachment = Optional.empty();

    /** A part of the agent's process that runs beside its engine, such as the one for named volumes. */
    interface Attachment {
        void started();

        void received(ToAgent message);

        void disconnected();

        /** Returns why a container cannot start, if it cannot. */
        Optional<String> obstacle(ContainerConfig config);
    }

    SimAgent(
            SimWorld world,
            SimNetwork network,
            SimMasters masters,
            AgentInfo info,
            Function<TaskInfo, Optional<SimHost.Ending>> behaviour) {
        this.world = world;
        this.network = network;
        this.masters = masters;
        this.name = info.hostname();
        this.info = info;
        this.host = new SimHost(world, name, behaviour);
        files = new SimTaskFiles(world, host, id -> image().roleOf(id), this::launch);
        secretUpdates = new SimSecretUpdates(world, host, this::handle);
        secrets = new SimSecrets(world, files::launch, secretUpdates);
        completion = new CompletionInvariant(world, this);
        exits = new ExitOrderInvariant(world, name);
    }

    /** Makes the agent tell others that it shares its host with a master. */
    public void placeBesideMaster() {
        besideMaster = true;
    }

    void attach(Attachment part) {
        attachment = Optional.of(part);
        host.failLaunches(part::obstacle);
    }

    public String name() {
        return name;
    }

    public SimHost host() {
        return host;
    }

    /** Returns the published services, or empty while this run of the agent has no complete list. */
    public Optional<List<ServiceAddresses>> services() {
        return addresses.services();
    }

    /** Sets the services that tasks use. The forwarder remembers them for the agent's next run. */
    public void use(Set<String> services) {
        needed = services;
        addresses.need(services);
    }

    public boolean up() {
        return engine.isPresent();
    }

    /** Since when this life of it lasts. */
    Optional<Instant> upSince() {
        return upSince;
    }

    /** As it last was, whether it is up or not. */
    Optional<AgentId> agentId() {
        return agentId;
    }

    public AgentImage image() {
        return engine.orElseThrow().image();
    }

    String workDir() {
        return "/sim/" + name;
    }

    /** Whether it runs on a machine of a node pool. */
    boolean rented() {
        return MachineAttributes.machineId(info).isPresent();
    }

    Optional<ToAgent.Protection> protection() {
        return protection;
    }

    AgentInfo info() {
        return info;
    }

    /** Changes the state of the host's runtimes, as when Docker starts or stops. */
    public void advertise(List<RuntimeStatus> runtimes) {
        info = info.withRuntimes(runtimes);
        handle(new AgentInput.RuntimesChanged(runtimes));
    }

    /** Reports the state of the agent's plugins. */
    void report(List<AgentPluginStatus> plugins) {
        info = info.withPlugins(plugins);
        handle(new AgentInput.PluginsChanged(plugins));
    }

    /** Reports that the runtime has rewritten all updatable files of a container. */
    public void rewriteFiles(ContainerConfig container) {
        var files = new TreeMap<>(container.task().configFiles());
        files.values().removeIf(file -> !file.updatable());
        handle(new AgentInput.FilesChanged(container.containerId(), List.copyOf(files.keySet())));
    }

    /** Returns the values that a container has of the secrets that it follows. */
    public List<Blob> followedValues(ContainerConfig container) {
        return secretUpdates.valuesOf(container);
    }

    /** Does what SIGUSR1 does. */
    void unregister() {
        handle(new AgentInput.Unregister());
    }

    /** Makes the edges of this agent wrong in one way. */
    void seed(Bug bug) {
        hearsStaleEpoch |= bug == Bug.HEARS_STALE_EPOCH;
        forgetsBeginnings |= bug == Bug.FORGETS_BEGINNINGS;
        killsOvertake |= bug == Bug.KILL_OVERTAKES_EXIT;
        if (bug == Bug.SKIPS_TOKEN_SEARCH) {
            host.skipTokenSearch();
        }
    }

    /** A frame of an older leadership arrives after all. */
    void hear(Epoch epoch, ToAgent message) {
        links.keySet().stream().findFirst().ifPresent(id -> {
            var heard = hearsStaleEpoch ? image().epoch().orElse(epoch) : epoch;
            handle(new AgentInput.FromMaster(id, heard, message));
        });
    }

    /** Starts the process, which finds its journal and what its host runs; nothing if it is up. */
    public void boot() {
        if (up() || terminated) {
            return;
        }
        life++;
        pause = LinkProtocol.RECONNECT.first();
        var image = AgentImage.EMPTY;
        for (var record : journal.records()) {
            image = image.apply(record);
        }
        world.trace("agent %s: starts with %d records", name, journal.size());
        engine = Optional.of(new AgentEngine(AgentConfig.of(info, workDir()), image, RecordCodec::cborSize));
        upSince = Optional.of(world.now());
        attachment.ifPresent(Attachment::started);
        handle(new AgentInput.Started(host.bootId()));
        dial();
    }

    /** kill -9: what was written stays, what was only decided is lost. */
    public void kill() {
        if (!up()) {
            return;
        }
        world.trace("agent %s: killed", name);
        world.reach("fault agent killed");
        stop();
    }

    /** The host goes down with its tasks; what was not synced of the journal may be lost. */
    public void losePower() {
        world.trace("host %s: loses power", name);
        world.reach("fault agent host lost power");
        stop();
        journal.losePower(world);
        host.losePower();
    }

    /** The machine ceases to exist. */
    void terminate() {
        terminated = true;
        stop();
        host.losePower();
    }

    private void stop() {
        life++;
        engine = Optional.empty();
        upSince = Optional.empty();
        outbox.clear();
        events = new EventBatcher();
        exits.clear();
        syncing = false;
        wakeAt = Optional.empty();
        host.abandon();
        secrets.stop();
        addresses = new AddressReceiver();
        addresses.need(needed);
        protection = Optional.empty();
        files.stop();
        executors.values().forEach(SimExecutor::disconnect);
        for (var link : links.values()) {
            link.closeAgentSide();
        }
        links.clear();
    }

    /** As production does: who is not taken tries again less and less often. */
    private void dial() {
        secrets.disconnected();
        attachment.ifPresent(Attachment::disconnected);
        files.disconnected();
        int mine = life;
        var wait = world.between(pause.dividedBy(2), pause);
        pause = LinkProtocol.RECONNECT.after(pause);
        world.after(wait, () -> {
            if (mine != life || !links.isEmpty()) {
                return;
            }
            if (network.isReachable(name) && masters.current().listening()) {
                var link = network.connect(name, this, masters.current().links());
                links.put(link.id(), link);
                masters.current().links().accepted(link);
                handle(new AgentInput.LinkOpened(link.id()));
            } else {
                dial();
            }
        });
    }

    @Override
    public void received(SimLink link, Frame frame) {
        if (links.containsKey(link.id())) {
            LinkMessage message = frame.message();
            if (message instanceof ToAgent toAgent) {
                Epoch epoch = frame.epoch().orElseThrow(() -> world.broken("A master's frame has no epoch."));
                pause = toAgent instanceof ToAgent.Registered ? LinkProtocol.RECONNECT.first() : pause;
                if (toAgent instanceof ToAgent.Addresses changes) {
                    addresses.receive(changes, link::sendToMaster);
                }
                if (toAgent instanceof ToAgent.Protection next) {
                    protection = Optional.of(next.after(protection));
                }
                if (toAgent instanceof ToAgent.CheckWithdrawals check) {
                    var known = addresses.services().orElse(List.of());
                    link.sendToMaster(
                            check.response(withdrawal -> known.stream().anyMatch(withdrawal::isListedIn)
                                    || withdrawal.addresses().stream().anyMatch(forwarded::contains)));
                    return;
                }
                secrets.received(link, toAgent);
                files.received(link, toAgent);
                handle(new AgentInput.FromMaster(link.id(), epoch, toAgent));
                attachment
                        .filter(any -> up() && links.containsKey(link.id()))
                        .ifPresent(part -> part.received(toAgent));
            } else {
                throw world.broken("An agent received an unexpected message: " + message);
            }
        }
    }

    @Override
    public void closed(SimLink link) {
        if (links.remove(link.id()) != null) {
            network.forget(link);
            handle(new AgentInput.LinkClosed(link.id()));
            dial();
        }
    }

    void handle(AgentInput input) {
        if (engine.isEmpty()) {
            return;
        }
        world.reach("agent " + input.getClass().getSimpleName());
        exits.arrived(input);
        boolean overtakes =
                killsOvertake && input instanceof AgentInput.FromMaster from && from.message() instanceof ToAgent.Kill;
        decide(overtakes ? List.of(input) : events.admit(List.of(input), image(), nanos()));
    }

    private void decide(List<AgentInput> group) {
        var batch = new OutputBatch();
        for (var input : group) {
            boolean leaves = image().drain().isPresent() || image().gone();
            var outputs = engine.orElseThrow().handle(input, world.wallClock(), world.bits());
            if (leaves) {
                requireNoLaunch(outputs);
            }
            exits.handled(input, outputs);
            outputs.forEach(batch::add);
        }
        batch.records().forEach(record -> outbox.add(new AgentOutput.Journal(record)));
        outbox.addAll(batch.finish());
        agentId = image().agentId();
        perform();
        wake();
        wakeForHeldEvents();
    }

    private void wakeForHeldEvents() {
        long remaining = events.remaining(nanos());
        if (remaining != Long.MAX_VALUE) {
            world.reach("agent holds events");
            int mine = life;
            world.after(Duration.ofNanos(remaining), () -> {
                if (mine == life && events.remaining(nanos()) == 0) {
                    decide(events.admit(List.of(), image(), nanos()));
                }
            });
        }
    }

    private long nanos() {
        return world.lived().toNanos();
    }

    private void perform() {
        while (!syncing && !outbox.isEmpty()) {
            perform(outbox.remove());
        }
    }

    private void perform(AgentOutput output) {
        switch (output) {
            case AgentOutput.Journal record -> append(record.record());
            case AgentOutput.Send send -> send(send.linkId(), send.message());
            case AgentOutput.CloseLink close -> {
                var link = links.remove(close.linkId());
                if (link != null) {
                    world.trace("agent %s: closes link %d: %s", name, close.linkId(), close.sentence());
                    link.closeAgentSide();
                    dial();
                }
            }
            case AgentOutput.KeepVolumes order -> host.keepVolumes(order.volumes());
            case AgentOutput.Launch launch -> {
                events.launched(launch.config().containerId(), nanos());
                secrets.launch(launch.config());
            }
            case AgentOutput.ToExecutor to ->
                Optional.ofNullable(executors.get(to.containerId())).ifPresent(executor -> executor.on(to.event()));

            case AgentOutput.ServeMailbox order -> {
                int mine = life;
                host.mailbox(order.sandbox()).serve(order, () -> mine == life, reply -> send(order.linkId(), reply));
            }
            case AgentOutput.Resize resize -> {}
            case AgentOutput.Signal signal -> signal(signal.containerId(), signal.signal());
            case AgentOutput.SignalMain signal ->
                host.signalMain(signal.config().containerId(), signal.signal());
            case AgentOutput.Remove remove -> host.remove(remove.containerId());
            case AgentOutput.Recover recover ->
                host.recover(recover.known(), event -> handle(new AgentInput.Container(event)));
            case AgentOutput.WatchHealth watch -> {
                check(watch.config(), life);
                passHealthCheck(watch.config(), life);
            }
            case AgentOutput.SendToPeer send ->
                network.sendDatagram(
                        name,
                        send.ip(),
                        peer -> peer.handle(
                                new AgentInput.FromPeer(info.ip(), info.port(), send.message(), peer.besideMaster)));
            case AgentOutput.Abandoned abandoned -> {}
            case AgentOutput.UnwatchHealth unwatch -> {}
            case AgentOutput.Stop stop -> end(stop.sentence());
            case AgentOutput.Note note -> world.trace("agent %s: %s", name, note.sentence());
        }
    }

    /** What was decided before, and waits for the disk, is started and ended again. */
    private void requireNoLaunch(List<AgentOutput> outputs) {
        for (var output : outputs) {
            if (output instanceof AgentOutput.Launch launch) {
                throw world.broken("Agent %s is draining or gone, but started task '%s'."
                        .formatted(name, launch.config().task().taskId().value()));
            }
        }
    }

    /** One that is gone ends; its host comes back empty some time later, as a new agent. */
    private void end(String sentence) {
        if (!image().gone() || !host.running().isEmpty()) {
            throw world.broken(
                    "Agent %s was shut down but still runs %s: %s".formatted(name, host.running(), sentence));
        }
        world.trace("agent %s: shuts down permanently", name);
        world.reach("agent ended, gone");
        stop();
        // A rented machine cannot join again, because its token is used up.
        terminated = rented();
        journal = new SimLog<>();
        agentId = Optional.empty();
        host.keepVolumes(List.of());
        world.after(world.skewed(Duration.ofSeconds(1), Duration.ofSeconds(60)), this::boot);
    }

    /** Makes the health check of each task that starts from now on pass after a second. Otherwise none has a result. */
    public void passHealthChecks() {
        passesHealthChecks = true;
    }

    private void passHealthCheck(ContainerConfig config, int mine) {
        if (passesHealthChecks && config.task().healthCheck().isPresent()) {
            world.after(Duration.ofSeconds(1), () -> {
                if (mine == life && host.running().contains(config)) {
                    handle(new AgentInput.HealthChanged(config.containerId(), true, false, ""));
                }
            });
        }
    }

    /** What its check finds is now this, now that. */
    private void check(ContainerConfig config, int mine) {
        config.task()
                .check()
                .ifPresent(check -> world.after(check.interval(), () -> {
                    if (mine == life && host.running().contains(config)) {
                        boolean passes = world.chance(0.7);
                        CheckStatus found = check.probe() instanceof HealthCheck.Http http
                                ? new CheckStatus.Http(
                                        Optional.of(passes && !http.path().equals("/never") ? 200 : 503))
                                : new CheckStatus.Tcp(Optional.of(passes));
                        handle(new AgentInput.Checked(config.containerId(), found));
                        check(config, mine);
                    }
                }));
    }

    private void append(JournalRecord record) {
        journal.append(forgetsBeginnings ? withoutBeginning(record) : record);
        completion.journalled(record);
        if (record.durability() == Durability.POWER_SAFE) {
            syncing = true;
            int mine = life;
            world.after(world.skewed(Duration.ofNanos(100_000), Duration.ofMillis(30)), () -> {
                if (mine == life) {
                    journal.sync();
                    syncing = false;
                    perform();
                }
            });
        }
    }

    private static JournalRecord withoutBeginning(JournalRecord record) {
        return record instanceof JournalRecord.ContainerStarted started
                ? new JournalRecord.ContainerStarted(
                        started.frameworkId(), started.taskId(), started.pid(), started.ip(), Optional.empty())
                : record;
    }

    private void send(long linkId, ToMaster message) {
        var link = links.get(linkId);
        if (link != null) {
            link.sendToMaster(message);
        }
    }

    /** Sends a message that does not come from the engine, if a link is open. */
    void sendDirectly(ToMaster message) {
        links.values().forEach(link -> link.sendToMaster(message));
    }

    /** Reports a count of the forwarder, which outlives the agent's process and its links. */
    void countConnections(ServiceConnections count) {
        forwarded = count.inUse();
        sendDirectly(new ToMaster.ConnectionReport(List.of(count)));
    }

    void clockStepped(Duration step) {
        wakeAt = Optional.empty();
        handle(new AgentInput.ClockStepped(step));
    }

    private void wake() {
        var next = engine.flatMap(AgentEngine::nextDeadline);
        if (next.isEmpty() || wakeAt.filter(at -> !at.isAfter(next.get())).isPresent()) {
            return;
        }
        wakeAt = next;
        int mine = life;
        world.atWallClock(next.get(), () -> {
            if (mine == life && wakeAt.equals(next)) {
                wakeAt = Optional.empty();
                handle(new AgentInput.Deadline());
            }
        });
    }

    private void signal(ContainerId id, int signal) {
        if (secrets.cancel(id) || files.cancel(id)) {
            host.tell(new ContainerEvent.Exited(id, new ExitStatus.Signalled(signal), ""));
        } else {
            host.signal(id, signal);
        }
    }

    private void launch(ContainerConfig config) {
        host.launch(config);
        if (config.task().executor().filter(ExecutorInfo::custom).isPresent()) {
            executors.put(config.containerId(), new SimExecutor(world, this, config));
        }
    }

    /** Returns the regular resources that the tasks and the executors on the host use. */
    Resources usedResources() {
        var used = new ArrayList<Resources>();
        runningTasks().forEach(config -> used.add(config.task().resources()));
        var owners = new HashSet<ContainerId>();
        for (var config : host.running()) {
            // The members of a task group share one executor, which has no process.
            var owner = config.parent().map(ContainerConfig.Parent::containerId).orElse(config.containerId());
            if (owners.add(owner)) {
                config.task().executor().ifPresent(executor -> used.add(executor.resources()));
            }
        }
        return Resources.sum(used).nonRevocable();
    }

    /** Returns one entry for each task on the host, whether it has its own container or runs in an executor. */
    List<ContainerConfig> runningTasks() {
        return executors.isEmpty()
                ? host.running()
                : host.running().stream()
                        .flatMap(config -> Optional.ofNullable(executors.get(config.containerId()))
                                .map(SimExecutor::tasks)
                                .orElseGet(() -> Stream.of(config)))
                        .toList();
    }
}
