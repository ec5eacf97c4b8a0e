package io.moorage.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.testkit.cluster.CommandResult;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Plays the members of a database: their volumes, their reports, and their responses to the operator's orders. */
final class SimulatedPatroni {
    private static final int START_SECONDS = 8;

    /** The orders that had an effect, such as {@code join 1}. */
    final List<String> orders = new ArrayList<>();

    /** The members that run but do not stream. */
    final Set<Integer> stalled = new HashSet<>();

    /** The system ID on each member's volume. */
    final Map<Integer, String> data = new HashMap<>();

    /** Reports that replace the members' own. */
    final Map<Integer, String> reports = new HashMap<>();

    /** The orders that the members do not follow yet. */
    final Set<String> ignored = new HashSet<>();

    int primary = -1;
    ObjectNode config = JsonText.object();

    private final SimulatedCluster cluster;
    private final Map<Integer, String> names = new HashMap<>();
    private final SortedMap<Integer, String> voters = new TreeMap<>();
    private final Map<String, Instant> startedAt = new HashMap<>();
    private int timeline = 1;

    SimulatedPatroni(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.onCommand(this::run);
    }

    static int index(RunningTask task) {
        return Integer.parseInt(task.info().command().environment().getOrDefault("MOORAGE_INDEX", ""));
    }

    Optional<RunningTask> task(int index) {
        return cluster.tasks().stream().filter(task -> index(task) == index).findFirst();
    }

    /** Returns the members that serve. */
    List<Integer> working() {
        return voters.keySet().stream()
                .filter(index -> !stalled.contains(index) && names.containsKey(index))
                .filter(index -> task(index)
                        .map(task -> startedAt.computeIfAbsent(task.id(), id -> cluster.now()))
                        .filter(at -> cluster.now().isAfter(at.plusSeconds(START_SECONDS)))
                        .isPresent())
                .toList();
    }

    void promote(int index) {
        primary = index;
        timeline++;
    }

    void empty(int index) {
        names.remove(index);
        data.remove(index);
    }

    private CommandResult run(RunningTask task, List<String> command) {
        int index = index(task);
        if (command.getLast().equals("report")) {
            return new CommandResult(
                    0, reports.getOrDefault(index, report(index).toString()));
        } else if (command.contains("logins.sh")) {
            return new CommandResult(0, "app_1 " + command.getLast());
        } else if (command.contains("order")) {
            follow(index, new SimulatedResponse(200, command.getLast()).json());
        }
        return new CommandResult(0, "");
    }

    private ObjectNode report(int index) {
        var report = JsonText.object()
                .put("name", names.getOrDefault(index, ""))
                .put("systemId", data.getOrDefault(index, ""))
                .put("version", 15)
                .put("steady", working().contains(index))
                .put("idle", stalled.contains(index));
        if (names.containsKey(index)) {
            voters.forEach((voter, name) -> report.withObjectProperty("voters").put(voter.toString(), name));
        }
        var working = working();
        if (index == primary
                && working.contains(index)
                && 2
                                * voters.keySet().stream()
                                        .filter(voter -> task(voter).isPresent())
                                        .count()
                        > voters.size()) {
            var lag = report.put("timeline", timeline)
                    .<ObjectNode>set("config", config)
                    .putObject("lag");
            // The highest index becomes synchronous, which is the worst choice for shrinking.
            working.stream().filter(other -> other != index).forEach(other -> {
                lag.put(voters.get(other), 0);
                report.put("sync", voters.get(other));
            });
        }
        return report;
    }

    private void follow(int index, JsonNode order) {
        var verb = order.path("order").asText();
        int other = order.path("index").asInt();
        if (ignored.contains(verb)) {
            return;
        }
        if (verb.equals("found") && !names.containsKey(index)) {
            config = order.withObjectProperty("config");
            primary = index;
            admit(verb, index, "system-" + orders.size());
        } else if (verb.equals("join") && names.containsKey(other) && !voters.containsValue(names.get(index))) {
            // A member joins through the named member's etcd, so an order that has outlived that member fails.
            admit(verb, index, data.getOrDefault(primary, ""));
        } else if (verb.equals("evict") && voters.remove(other) != null) {
            orders.add("evict " + other);
        } else if (verb.equals("configure")) {
            config = order.withObjectProperty("config");
        } else if (verb.equals("switchover") && index == primary) {
            promote(order.path("candidate").asText().charAt(1) - '0');
            orders.add("switchover " + primary);
        } else if (verb.equals("clone") && stalled.remove(index)) {
            orders.add("clone " + index);
        }
    }

    private void admit(String verb, int index, String systemId) {
        var name = "m%d_%d".formatted(index, orders.size());
        names.put(index, name);
        voters.put(index, name);
        data.put(index, systemId);
        orders.add(verb + " " + index);
    }
}
