package io.moorage.cli.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.plan.Item.Change;
import io.moorage.cli.migration.plan.Item.Status;
import io.moorage.cli.migration.source.Inventory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Plans the import of quotas and weights, and lists the frameworks. A value that is set here stays. */
public record RolePlan(Inventory old, Inventory here) {
    private static final String DIFFERENT = "The role has another value here, which stays.";

    public List<Item> quotas() {
        var existing = quotas(here);
        var guaranteed = new HashMap<String, Double>();
        existing.forEach((role, quota) -> claim(guaranteed, role, quota));
        var items = new ArrayList<Item>();
        quotas(old).forEach((role, quota) -> {
            if (existing.containsKey(role)) {
                items.add(compare("quota", role, quota.equals(existing.get(role))));
            } else if (fits(guaranteed, role, quota)) {
                claim(guaranteed, role, quota);
                items.add(Item.create("quota", role, quota));
            } else {
                // A forced guarantee would hold back all resources of a small cluster from the other roles.
                items.add(Item.of(
                        "quota",
                        role,
                        Status.WAITING,
                        "This cluster cannot cover the guarantee yet. Repeat --apply when more hosts have joined."));
            }
        });
        return items;
    }

    /** The guarantee of a nested role is part of its parent's. */
    private static void claim(Map<String, Double> guaranteed, String role, Change.Quota quota) {
        if (!role.contains("/")) {
            quota.guarantees().forEach((name, amount) -> guaranteed.merge(name, amount, Double::sum));
        }
    }

    private boolean fits(Map<String, Double> guaranteed, String role, Change.Quota quota) {
        int slash = role.indexOf('/');
        if (slash > 0) {
            var top = role.substring(0, slash);
            var parent = quotas(old).get(top);
            return quota.guarantees().isEmpty()
                    || parent == null
                    || parent.guarantees().keySet().stream().allMatch(guaranteed::containsKey);
        }
        return quota.guarantees().entrySet().stream()
                .allMatch(wanted ->
                        guaranteed.getOrDefault(wanted.getKey(), 0.0) + wanted.getValue() <= capacity(wanted.getKey()));
    }

    private double capacity(String resource) {
        return here.get(Inventory.AGENTS)
                .path("slaves")
                .valueStream()
                .mapToDouble(agent -> agent.path("resources").path(resource).asDouble())
                .sum();
    }

    /** Before Mesos 1.9, a quota had only a guarantee, which was also its limit. */
    private static SortedMap<String, Change.Quota> quotas(Inventory cluster) {
        var json = cluster.get(Inventory.QUOTAS);
        var quotas = new TreeMap<String, Change.Quota>();
        for (var info : json.path("infos")) {
            var amounts = new TreeMap<String, Double>();
            info.path("guarantee")
                    .forEach(one -> amounts.put(
                            one.path("name").asText(), one.at("/scalar/value").asDouble()));
            quotas.put(info.path("role").asText(), new Change.Quota(amounts, amounts));
        }
        for (var config : json.path("configs")) {
            quotas.put(
                    config.path("role").asText(),
                    new Change.Quota(amounts(config.path("guarantees")), amounts(config.path("limits"))));
        }
        quotas.values()
                .removeIf(
                        quota -> quota.guarantees().isEmpty() && quota.limits().isEmpty());
        return quotas;
    }

    private static Map<String, Double> amounts(JsonNode json) {
        var amounts = new TreeMap<String, Double>();
        json.forEachEntry(
                (name, amount) -> amounts.put(name, amount.path("value").asDouble()));
        return amounts;
    }

    public List<Item> weights() {
        var existing = weights(here);
        return weights(old).entrySet().stream()
                .map(weight -> existing.containsKey(weight.getKey())
                        ? compare("weight", weight.getKey(), weight.getValue().equals(existing.get(weight.getKey())))
                        : Item.create("weight", weight.getKey(), new Change.Weight(weight.getValue())))
                .toList();
    }

    private static SortedMap<String, Double> weights(Inventory cluster) {
        var weights = new TreeMap<String, Double>();
        cluster.get(Inventory.WEIGHTS)
                .forEach(one -> weights.put(
                        one.path("role").asText(), one.path("weight").asDouble(1)));
        weights.values().removeIf(weight -> weight == 1);
        return weights;
    }

    private static Item compare(String kind, String role, boolean same) {
        return same ? Item.of(kind, role, Status.PRESENT) : Item.of(kind, role, Status.SKIPPED, DIFFERENT);
    }

    /** Lists the frameworks other than the Marathon and the Chronos that were read. */
    public List<Item> frameworks() {
        var marathon = old.get(Inventory.INFO).path("frameworkId");
        var all = Json.elements(old.get(Inventory.SUMMARY).path("frameworks"));
        // Chronos does not publish its framework ID, so only a single one is recognized.
        var chronos = all.stream()
                .filter(framework -> framework.path("name").asText().startsWith("chronos"))
                .toList();
        return all.stream()
                .filter(framework -> !framework.path("id").equals(marathon))
                .filter(framework -> !old.get(Inventory.JOBS).isArray() || !chronos.equals(List.of(framework)))
                .map(framework -> framework.path("name").asText())
                .map(
                        name -> Item.of(
                                "framework",
                                name,
                                Status.MANUAL,
                                name.matches("(marathon|chronos).*")
                                        ? "Import its definitions with --marathon or --chronos."
                                        : "Point it at this cluster, and clear its stored framework ID. Its tasks do not move."))
                .toList();
    }
}
