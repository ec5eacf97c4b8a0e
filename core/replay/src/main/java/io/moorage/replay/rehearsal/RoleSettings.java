package io.moorage.replay.rehearsal;

import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.Value;
import io.moorage.engine.command.Command;
import io.moorage.replay.cluster.ReplayCluster;
import io.moorage.replay.cluster.ReplayException;
import io.moorage.replay.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sets the quotas, weights and priorities of a replay as they changed in the history, with the scenario's on top. */
final class RoleSettings {
    private final Scenario scenario;
    private final ReplayCluster cluster;
    private final Map<String, Map<String, Double>> quotas = new TreeMap<>();
    private final Map<String, Double> weights = new TreeMap<>();

    RoleSettings(Scenario scenario, ReplayCluster cluster) {
        this.scenario = scenario;
        this.cluster = cluster;
        scenario.quotas.keySet().forEach(role -> quotas.put(role, Map.of()));
    }

    void schedule(Timeline time) {
        var priorities = new LinkedHashMap<Role, Optional<RolePriority>>();
        scenario.history
                .header()
                .priorities()
                .forEach(one -> priorities.put(
                        new Role(one.role()), Optional.of(new RolePriority(one.priority(), one.preemptible()))));
        if (!priorities.isEmpty()) {
            cluster.operate(ticket -> new Command.SetPriorities(ticket, priorities));
        }
        // Changes of one moment go together, because the guarantees of a role must cover those of its sub-roles.
        var byTime = new TreeMap<Double, List<History.Change>>(Map.of(0.0, new ArrayList<>()));
        scenario.history.changes().stream()
                .filter(change -> !change.type().equals("agent"))
                .forEach(change -> byTime.computeIfAbsent(change.at(), at -> new ArrayList<>())
                        .add(change));
        byTime.forEach((at, changes) -> time.at(at == 0 ? Timeline.SETUP : at, () -> apply(changes)));
    }

    private void apply(List<History.Change> changes) {
        for (var change : changes) {
            if (change.type().equals("quota")) {
                quotas.put(change.subject(), change.amounts());
            } else {
                weights.put(change.subject(), change.amounts().getOrDefault("weight", 1.0));
            }
        }
        weights.putAll(scenario.weights);
        var allQuotas = new LinkedHashMap<Role, Quota>();
        quotas.forEach((role, amounts) -> allQuotas.put(new Role(role), quota(role, amounts)));
        var allWeights = new LinkedHashMap<Role, Double>();
        weights.forEach((role, weight) -> allWeights.put(new Role(role), weight));
        if (!allQuotas.isEmpty()) {
            cluster.operate(ticket -> new Command.SetQuotas(ticket, allQuotas, true));
        }
        if (!allWeights.isEmpty()) {
            cluster.operate(ticket -> new Command.SetWeights(ticket, allWeights));
        }
    }

    private Quota quota(String role, Map<String, Double> recorded) {
        var amounts = new TreeMap<>(recorded);
        amounts.putAll(scenario.quotas.getOrDefault(role, Map.of()));
        try {
            return new Quota(part(amounts, "guarantee."), part(amounts, "limit."));
        } catch (IllegalArgumentException e) {
            throw new ReplayException("Role '%s': %s".formatted(role, e.getMessage()), e);
        }
    }

    private static SortedMap<String, Value.Scalar> part(Map<String, Double> amounts, String prefix) {
        var part = new TreeMap<String, Value.Scalar>();
        amounts.forEach((name, amount) -> {
            if (name.startsWith(prefix) && Double.isFinite(amount)) {
                part.put(name.substring(prefix.length()), Value.Scalar.of(amount));
            }
        });
        return part;
    }
}
