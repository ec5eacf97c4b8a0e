package io.moorage.server.up;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.agent.daemon.Agent;
import io.moorage.agent.daemon.AgentSettings;
import io.moorage.agent.daemon.DiskRelief;
import io.moorage.agent.daemon.volumes.CopyStore;
import io.moorage.api.AgentId;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.cli.client.AgentRuntimes;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.CurrentMaster;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.WorkloadReport;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.endpoints.ProcessLog;
import io.moorage.engine.state.RestoreHold;
import io.moorage.protocol.api.AgentApi;
import io.moorage.server.agent.AgentMasters;
import io.moorage.server.agent.AgentPart;
import io.moorage.server.agent.LeftTasks;
import io.moorage.server.backup.RestoreVerb;
import io.moorage.server.process.HostLog;
import io.moorage.server.tokens.OwnerToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Agents in this process, and their masters. */
public final class Up implements AutoCloseable {
    private static final Duration READY_MAX = Duration.ofSeconds(60);

    private static final long LOOK_MILLIS = 10;
    private static final long LOOK_DOWN_MILLIS = 250;

    private final Invocation invocation;
    private final UpFlags flags;
    private final UpFiles files;
    private final boolean crashed;
    private final List<AutoCloseable> parts = new ArrayList<>();
    private final ProcessLog log;
    private final List<Resources> shares = new ArrayList<>();
    private final List<Agent> agents = new ArrayList<>();
    private final UpMasters masters;
    private final CurrentMaster current;
    private final String recovered;
    private List<String> warnings = List.of();
    private boolean closed;

    private Up(Invocation invocation, UpFlags flags) throws InterruptedException {
        this.invocation = invocation;
        this.flags = flags;
        this.files = new UpFiles(flags.data());
        crashed = files.read().isPresent();
        var earlier = new EarlierAgents(files, flags.agents());
        earlier.refuseIfTheirTasksRun();
        log = HostLog.into(flags.data().resolve("log").resolve("moorage.log"));
        parts.add(log);
        try (var first = new FirstAgent(flags.agent(), files.agentData(1, flags.agents()))) {
            masters = UpMasters.start(invocation, flags, log, first::prepareInBackground);
            parts.add(masters.running());
            current = new CurrentMaster(masters.addresses().getFirst(), flags.data());
            files.write(record(false, ""));
            startAgents(first);
        }
        awaitReady();
        recovered = String.join("\n", findRecovered(), earlier.sentence()).strip();
        warnings = Stream.concat(
                        AgentRuntimes.warnings(connectedAgents()).stream(),
                        RestoreVerb.isHeld(client()) ? Stream.of(RestoreHold.MESSAGE) : Stream.empty())
                .toList();
        // First: whoever waits for 'ready' looks here next.
        current.write(invocation);
        files.write(record(true, recovered));
    }

    /** Starts all of it; returns when it is ready. */
    public static Up start(Invocation invocation, UpFlags flags) throws InterruptedException {
        prepareStart(
                new UpFiles(flags.data()),
                flags.masters().orElse(1),
                flags.agents(),
                flags.agent().retention().limits().manageDisk());
        return new Up(invocation, flags);
    }

    /** Rejects a second start, deletes old sandboxes if the disk is full, and claims the servers' directories. */
    public static void prepareStart(UpFiles files, int masters, int agents, boolean manageDisk) {
        refuseTwice(files);
        files.agentDirectories().forEach(data -> DiskRelief.beforeStart(data, data.resolve("work"), manageDisk));
        try {
            Files.createDirectories(files.data());
            new DataOwnership(files).claim(masters, agents);
        } catch (IOException | UncheckedIOException broken) {
            throw FailedException.refused(
                    "Cannot use the data directory '%s'.".formatted(files.data()),
                    broken.toString(),
                    "Fix the error above, or use another --data directory.");
        }
    }

    private static void refuseTwice(UpFiles files) {
        files.running()
                .filter(record -> record.pid() != ProcessHandle.current().pid())
                .ifPresent(record -> {
                    throw FailedException.refused(
                            "Moorage is already running: process %d at %s, data in '%s'."
                                    .formatted(record.pid(), record.address().url(), files.data()),
                            "Two clusters cannot share a data directory.",
                            "Use the running cluster, stop it with 'moor down --data %s', or choose a different --data and --http."
                                    .formatted(files.data()));
                });
    }

    public MasterAddress address() {
        return current.address();
    }

    public MasterApi masterApi() {
        return OwnerToken.access(
                masters.addresses(), flags.master().identity(), () -> true, files.masterData(), invocation);
    }

    private UpFiles.Record record(boolean ready, String found) {
        ProcessHandle self = ProcessHandle.current();
        Instant started = self.info().startInstant().orElse(Instant.EPOCH);
        return new UpFiles.Record(self.pid(), started, current.address(), flags.agents(), ready, found, warnings);
    }

    private void startAgents(FirstAgent firstAgent) throws InterruptedException {
        Path first = files.agentData(1, flags.agents());
        Resources host = AgentPart.resources(first, flags.agent().resources());
        for (int number = 1; number <= flags.agents(); number++) {
            shares.add(Share.of(host, number, flags.agents()));
            Agent agent = number == 1 ? startAgent(1, firstAgent.await()) : startAgent(number);
            firstAgent.markStarted();
            parts.add(agent);
            agents.add(agent);
        }
        replaceGone();
    }

    /** Also one that hears only now that it was marked gone. */
    private void replaceGone() throws InterruptedException {
        for (int number = 1; number <= agents.size(); number++) {
            Agent gone = agents.get(number - 1);
            if (gone.image().gone()) {
                setAside(number, gone);
                Agent fresh = startAgent(number);
                parts.remove(gone);
                parts.add(fresh);
                agents.set(number - 1, fresh);
            }
        }
    }

    private Agent startAgent(int number) throws InterruptedException {
        return startAgent(number, new AgentPart(flags.agent(), files.agentData(number, flags.agents()), false));
    }

    private Agent startAgent(int number, AgentPart part) throws InterruptedException {
        return part.start(
                invocation,
                flags.agent().hostnameOf(number, flags.agents(), files.agentData(number, flags.agents())),
                shares.get(number - 1),
                new AgentMasters(masters.addresses()),
                AgentSettings.MASTER_SILENCE_DEFAULT,
                log);
    }

    /** One that was marked gone ends what runs of it and then itself; its place is taken by a new one. */
    private void setAside(int number, Agent gone) throws InterruptedException {
        Path data = files.agentData(number, flags.agents());
        Path aside = data.resolveSibling("gone-" + data.getFileName() + "-"
                + gone.image().agentId().map(AgentId::value).orElse("unnamed"));
        try (gone) {
            gone.ended().get(READY_MAX.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException runsOn) {
            throw notReady("The agent in '%s' was marked gone, but its tasks are still running.".formatted(data));
        }
        new LeftTasks(data).end(); // none is left, but their keeper
        try {
            Files.move(data, aside);
            // The new agent reports these copies, so that a team can recover from them.
            var copies = aside.resolve("work").resolve(CopyStore.DIRECTORY);
            if (Files.exists(copies)) {
                Files.move(copies, Files.createDirectories(data.resolve("work")).resolve(CopyStore.DIRECTORY));
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        invocation
                .err()
                .println(
                        "moor: the agent in '%s' was marked gone. Starting a new agent; the old data was moved to '%s'."
                                .formatted(data, aside));
    }

    private void awaitReady() throws InterruptedException {
        try {
            if (awaitMaster()) {
                awaitAllAgents();
            }
        } catch (ExecutionException ended) {
            throw notReady(String.valueOf(ended.getMessage()));
        } catch (TimeoutException slow) {
            Answer answer = client().get("/moorage/v1/ready");
            if (configuredPluginFailed()) {
                throw notReady(answer.reason());
            }
            throw notReady("Status after %s: %s"
                    .formatted(Words.duration(READY_MAX.plus(files.loadAllowance())), answer.reason()));
        }
    }

    /** False where no agent is to be awaited: then the master leads, and is not called ready. */
    private boolean awaitMaster() throws InterruptedException, ExecutionException, TimeoutException {
        long until = System.nanoTime() + READY_MAX.plus(files.loadAllowance()).toNanos();
        while (true) {
            try {
                masters.ready().get(LOOK_DOWN_MILLIS, TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException slow) {
                replaceGone();
                if (awaited() == 0) {
                    return false;
                }
                if (System.nanoTime() > until || configuredPluginFailed()) {
                    throw slow;
                }
            }
        }
    }

    /** A bundled plugin that rejects its settings keeps the master from ever becoming ready. */
    private boolean configuredPluginFailed() {
        var configured = flags.master().config().plugins().settings().keySet().stream()
                .map(PluginId::value)
                .toList();
        return !configured.isEmpty()
                && Json.elements(client().get("/moorage/v1/plugins").json().path("plugins")).stream()
                        .filter(plugin -> plugin.path("bundled").asBoolean()
                                && configured.contains(plugin.path("id").asText()))
                        .anyMatch(plugin -> plugin.path("state").asText().equals("FAILED"));
    }

    /** The master is ready with one; what was recovered is known when all have told what they run. */
    private void awaitAllAgents() throws InterruptedException, TimeoutException {
        long until = System.nanoTime() + READY_MAX.toNanos();
        var never = new CountDownLatch(1);
        for (long look = 1; connectedAgents().size() < agents.size(); look++) {
            replaceGone();
            if (look % (LOOK_DOWN_MILLIS / LOOK_MILLIS) == 0
                    && connectedAgents().size() >= awaited()
                    && agents.stream().noneMatch(agent -> agent.image().gone())) {
                return;
            }
            if (System.nanoTime() > until) {
                throw new TimeoutException();
            }
            boolean done = never.await(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            assert !done;
        }
    }

    /** One whose machine is down is sent away. */
    private long awaited() {
        return agents.stream()
                .filter(agent -> !agent.image().gone() && !isDown(agent))
                .count();
    }

    private boolean isDown(Agent agent) {
        return agent.image()
                .agentId()
                .map(id -> client().get(AgentApi.GET_AGENT.url(id.value()) + "?partial=true"))
                .filter(answer -> answer.json().path("standing").asText().equals("DOWN"))
                .isPresent();
    }

    private List<JsonNode> connectedAgents() {
        JsonNode state = client().get("/moorage/v1/state?partial=true").json();
        return Json.elements(state.path("agents")).stream()
                .filter(agent -> agent.path("connected").asBoolean())
                .toList();
    }

    private FailedException notReady(String why) {
        close();
        return FailedException.refused("Moorage did not become ready.", why, "See the log output above.");
    }

    /** Its master may ask who this is; it has the secret at hand. */
    private MasterClient client() {
        var client = new MasterClient(current.address(), "up").believing(new Authorities(invocation));
        var identity = flags.master().identity();
        return client.bearing(
                OwnerToken.of(identity.secret().orElse(files.masterData().resolve("secret")), invocation));
    }

    /** Done with a sentence when its master could not go on; nothing is decided any more. */
    public CompletableFuture<String> ended() {
        return masters.ended();
    }

    /** What was there before, as a sentence; empty for a fresh start. */
    public String recovered() {
        return recovered;
    }

    /** Returns the agents' missing runtimes and unenforced limits at startup. */
    public List<String> warnings() {
        return warnings;
    }

    private String findRecovered() {
        var apps = apps();
        long running = connectedAgents().stream()
                .flatMap(agent -> Json.elements(agent.path("tasks")).stream())
                .filter(task -> task.path("state").asText().equals("TASK_RUNNING"))
                .count();
        if (apps.isEmpty() && !crashed) {
            return "";
        }
        return "%s: %s, %s still running."
                .formatted(
                        crashed ? "Recovered after an unclean shutdown" : "Restored",
                        Words.count(apps.size(), "service"),
                        Words.count(running, "task"));
    }

    private List<WorkloadReport> apps() {
        try {
            return KindClient.named(client(), "service").list();
        } catch (FailedException noServices) {
            return List.of();
        }
    }

    /** Stops agents and master. The tasks go on under their keepers, and the next {@code up} adopts them. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        for (AutoCloseable part : parts.reversed()) {
            try {
                part.close();
            } catch (Exception broken) {
                invocation.err().println("moor: a component did not stop cleanly: " + broken);
            }
        }
        files.remove();
    }

    /** For programs. */
    public com.fasterxml.jackson.databind.node.ObjectNode json() {
        return Json.object()
                .put("url", current.address().url())
                .put("data", flags.data().toString())
                .put("agents", flags.agents())
                .putPOJO("warnings", warnings)
                .put("pid", ProcessHandle.current().pid());
    }
}
