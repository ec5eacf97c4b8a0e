package io.moorage.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A master with the agents that a recorded one had, in processes of their own. An agent that a scenario does not name is taken away for good. */
final class ReplayedCluster implements AutoCloseable {
    /** Agents of the recordings, in the order in which they come: what is offered first depends on it. */
    enum Kind {
        BIG("cpus:16;mem:16384;disk:10240;ports:[31000-32000]", ""),
        ALSO_BIG("cpus:16;mem:16384;disk:10240;ports:[31000-32000]", ""),
        OF_RACK_2("cpus:8;mem:8192;disk:2000;ports:[32000-32100]", "rack:r2"),
        OF_RACK_1("cpus:4;mem:4096;disk:1000;ports:[31000-31100]", "rack:r1;level:3");

        private final String resources;
        private final String attributes;

        Kind(String resources, String attributes) {
            this.resources = resources;
            this.attributes = attributes;
        }
    }

    /** How long an agent may be away before it is unreachable: shorter than in life, longer than a busy machine needs to notice it. */
    private static final String AWAY_MAX = "3secs";

    /** The same for an agent that is silenced while a scenario goes on. */
    private static final String SILENCED_MAX = "60secs";

    private final Path home;
    private final String address = "127.0.0.1:" + Ports.free();
    private MoorProcess master;
    private final Map<Kind, Agent> agents = new EnumMap<>(Kind.class);
    /** Replaced before the next scenario, because every recording starts with new agents. */
    private final Set<Kind> reregistered = new HashSet<>();

    private List<Kind> named = List.of();
    private int agentsStarted;
    private boolean agentAwaited;
    final MasterClient client = new MasterClient(MasterAddress.parse(address, "the test"), "the test");

    private record Agent(MoorProcess process, int port) {}

    ReplayedCluster(Path home) throws IOException {
        this.home = home;
        master = startMaster(AWAY_MAX);
    }

    private MoorProcess startMaster(String awayMax) throws IOException {
        var started = process("master", "--http", address, "--agent_reregister_timeout=" + awayMax);
        await(
                "the master answers",
                () -> client.answers() && client.get("/moorage/v1/ready").ok());
        return started;
    }

    private MoorProcess process(String name, String... arguments) throws IOException {
        var line = new ArrayList<>(List.of(arguments));
        line.addFirst(name.replaceAll("[0-9]", ""));
        line.add("--data=" + home.resolve(name));
        return new MoorProcess(
                home, Files.createDirectories(home.resolve("no-plugins")), name, line.toArray(String[]::new));
    }

    /**
     * Has these agents alone, each free.
     *
     * @param kinds in the order in which the recorded master came to know them
     */
    void have(List<Kind> kinds) {
        named = kinds;
        try {
            for (var kind : List.copyOf(agents.keySet())) {
                if (reregistered.remove(kind) || !kinds.contains(kind)) {
                    markGone(kind);
                    agents.remove(kind).process().killHard();
                }
            }
            for (var kind : Kind.values()) {
                if (kinds.contains(kind) && !agents.containsKey(kind)) {
                    agents.put(kind, start(kind));
                    await("the agent is there", () -> !slave(kind).isMissingNode());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await("the agents are free", () -> kinds.stream().allMatch(kind -> free(slave(kind))));
    }

    /** Mesos' call needs no confirmation for the volumes that a recording has left on the agent. */
    private void markGone(Kind kind) {
        var call = Json.object().put("type", "MARK_AGENT_GONE");
        call.putObject("mark_agent_gone").putObject("agent_id").put("value", id(kind));
        client.post("/api/v1", Optional.of(call));
    }

    private Agent start(Kind kind) throws IOException {
        int port = Ports.free();
        var name = "agent" + agentsStarted++;
        var process = process(
                name,
                "--master=" + address,
                "--http=127.0.0.1:" + port,
                "--runtime=process",
                "--resources=" + kind.resources,
                "--attributes=" + kind.attributes);
        return new Agent(process, port);
    }

    private static boolean free(JsonNode slave) {
        return slave.path("active").asBoolean()
                && slave.path("used_resources").path("cpus").asDouble() == 0;
    }

    private JsonNode slave(Kind kind) {
        for (var slave : client.get("/slaves").json().path("slaves")) {
            if (slave.path("pid").asText().endsWith(":" + agents.get(kind).port())) {
                return slave;
            }
        }
        return MissingNode.getInstance();
    }

    private String id(Kind kind) {
        return slave(kind).path("id").asText();
    }

    URI master() {
        return URI.create("http://" + address);
    }

    /** Where the agents answer, in their order. */
    List<URI> agents() {
        return named.stream()
                .map(kind -> URI.create("http://127.0.0.1:" + agents.get(kind).port()))
                .toList();
    }

    /** What stands for the agents, by what does in the recordings; an id by its end. */
    Map<String, String> known() {
        var known = new HashMap<String, String>();
        for (int i = 0; i < named.size(); i++) {
            known.put("-S" + i, id(named.get(i)));
        }
        known.put(
                "\"hostname\":\"localhost\"",
                "\"hostname\":" + slave(named.getFirst()).path("hostname"));
        known.put("{TOOLS_DIR}", Path.of("src/test/resources").toAbsolutePath().toString());
        return known;
    }

    /** kill -9 of the agent; it is unreachable then, and its tasks run on. */
    void loseAgent(Kind kind) {
        agents.get(kind).process().killHard();
        await("the agent is unreachable", () -> slave(kind).isMissingNode());
    }

    void returnAgent(Kind kind) {
        reregistered.add(kind);
        try {
            agents.get(kind).process().startAgain();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await("the agent is back", () -> slave(kind).path("active").asBoolean());
    }

    /** Kills the agent, starts it again and waits until it has reregistered. */
    void restartAgent(Kind kind) {
        reregistered.add(kind);
        try {
            agents.get(kind).process().killHard();
            agents.get(kind).process().startAgain();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await("the agent has reregistered", () -> slave(kind).has("reregistered_time"));
    }

    /** kill -9 of the master, which starts anew while the agent hears and says nothing. */
    void restartMaster(Kind silenced) {
        try {
            agents.get(silenced).process().signal("STOP");
            master.killHard();
            master = startMaster(SILENCED_MAX);
            agentAwaited = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Mesos omits the tasks of an agent that has not re-registered. Moorage does so only on request. */
    String allowingPartialState(String path) {
        return agentAwaited ? path + (path.contains("?") ? "&" : "?") + "partial=true" : path;
    }

    void wakeAgent(Kind kind) {
        reregistered.add(kind);
        agentAwaited = false;
        try {
            agents.get(kind).process().signal("CONT");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        await("the agent is back", () -> slave(kind).path("active").asBoolean());
    }

    private void await(String what, BooleanSupplier seen) {
        Outages.AWAIT.reporting(this::logs).until(what, seen::getAsBoolean);
    }

    private String logs() {
        try {
            var logs = new StringBuilder(Files.readString(home.resolve("master.log")));
            for (var agent : agents.values()) {
                logs.append(agent.process().output());
            }
            return logs.toString();
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public void close() {
        try {
            for (var agent : agents.values()) {
                agent.process().stop();
            }
            master.stop();
            Keepers.endBelow(home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
