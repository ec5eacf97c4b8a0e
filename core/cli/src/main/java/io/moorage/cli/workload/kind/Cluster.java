package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.text.Words;
import io.moorage.codec.ResourceJsonReader;
import io.moorage.workload.offer.RoleClaim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The agents as {@code /moorage/v1/state} shows them, whether a node pool can add more, and what would fit.
 *
 * @param shared reads the totals of the resources that belong to no agent
 */
public record Cluster(List<Agent> agents, BooleanSupplier renting, Supplier<Map<String, Double>> shared) {

    private static final int AGENTS_NAMED_MAX = 5;

    /**
     * What an agent has and what is in use.
     *
     * @param special what of all that it has is reserved, or otherwise not everybody's
     */
    public record Agent(String host, JsonNode total, JsonNode used, Resources special) {
        /** Whether it was here since the master leads; until then nobody knows what it has. */
        boolean known() {
            return TaskResources.BUILT_IN.stream().anyMatch(resource -> amount(total, resource) > 0);
        }

        /** What of it an app or a job could ever be given. */
        double total(String resource, JsonNode app) {
            var plain = Scalar.of(amount(total, resource) - special.flattened().units(resource));
            return usable(Resources.of(Map.of(resource, plain)).plus(special), app)
                    .flattened()
                    .units(resource);
        }

        double free(String resource, JsonNode app) {
            return Math.min(total(resource, app), amount(total, resource) - amount(used, resource));
        }

        /** As its {@code role} and {@code acceptedResourceRoles} say. */
        private static Resources usable(Resources all, JsonNode app) {
            var accepted = Json.texts(app.path("acceptedResourceRoles"));
            var role = Optional.of(app.path("role").asText())
                    .filter(name -> !name.isEmpty())
                    .map(Role::new);
            return RoleClaim.accepting(role, accepted).usable(all);
        }
    }

    public Cluster {
        agents = List.copyOf(agents);
    }

    public static Cluster read(MasterClient master) {
        Answer state = master.get("/moorage/v1/state?partial=true&omitTasks=true")
                .orFail("Cannot read the cluster state.", "Run 'moor doctor' to diagnose the problem.");
        return new Cluster(
                Json.elements(state.json().path("agents")).stream()
                        .map(agent -> new Agent(
                                agent.path("hostname").asText(agent.path("host").asText("?")),
                                agent.has("resources") ? agent.path("resources") : agent.path("total"),
                                agent.path("used"),
                                agent.optional("resourcesByKind")
                                        .map(kinds -> ResourceJsonReader.read(Json.compact(kinds)))
                                        .orElse(Resources.NONE)))
                        .toList(),
                () -> mayRent(master),
                () -> master.get("/moorage/v1/cluster-resources")
                        .json()
                        .path("resources")
                        .valueStream()
                        .collect(Collectors.toMap(
                                one -> one.path("name").asText(),
                                one -> one.path("total").asDouble())));
    }

    /** During a failover nobody knows, so no workload is said to be too large. */
    private static boolean mayRent(MasterClient master) {
        try {
            return master.get("/moorage/v1/agents?partial=true&brief=true")
                    .json()
                    .path("renting")
                    .asBoolean();
        } catch (FailedException e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            return true;
        }
    }

    /** Is empty during a failover, which must not fail an accepted workload. */
    static Optional<Cluster> readIfAvailable(MasterClient master) {
        try {
            return Optional.of(read(master));
        } catch (FailedException e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Why no agent could ever run one instance, whatever else ran; empty if one could, or if a node pool may rent one. */
    public Optional<String> neverFits(JsonNode app) {
        return agents.stream().allMatch(Agent::known)
                ? missing(app, "has", (agent, resource) -> agent.total(resource, app))
                        .filter(why -> !renting.getAsBoolean())
                : Optional.empty();
    }

    /** The same for a complete definition in the format {@code moorage: 1}, whose steps and components are placed separately. */
    Optional<String> neverFitsNative(ObjectNode definition) {
        var parts = Stream.of("steps", "components")
                .flatMap(field -> definition.path(field).propertyStream())
                .filter(part -> part.getValue().isObject())
                .toList();
        for (var part : parts) {
            var why = neverFits(part.getValue()
                    .<ObjectNode>deepCopy()
                    .set("role", definition.optional("role").orElse(TextNode.valueOf("*"))));
            if (why.isPresent()) {
                return why.map(text -> "'%s': %s".formatted(part.getKey(), text));
            }
        }
        var task = definition.deepCopy();
        if (definition.has("containers")) {
            var sums = new HashMap<String, Double>();
            definition
                    .get("containers")
                    .valueStream()
                    .filter(container -> !container.path("kind").asText().equals("init"))
                    .forEach(container -> TaskResources.of(container)
                            .amounts()
                            .forEach((name, amount) -> sums.merge(name, amount, Double::sum)));
            sums.forEach((name, amount) -> (TaskResources.BUILT_IN.contains(name)
                            ? task
                            : task.withObjectProperty("resources"))
                    .put(name, amount));
        }
        return parts.isEmpty() && task.has("cpus") ? neverFits(task) : Optional.empty();
    }

    /** Why no agent has room for one instance now; empty if one has. */
    public Optional<String> doesNotFitNow(JsonNode app) {
        if (app.path("revocable").asBoolean()) {
            return Optional.empty(); // It can also run on reclaimed resources.
        }
        return missing(app, "currently has only", (agent, resource) -> agent.free(resource, app));
    }

    private interface Amount {
        double of(Agent agent, String resource);
    }

    private Optional<String> missing(JsonNode app, String has, Amount amount) {
        if (agents.isEmpty()) {
            return Optional.of("No agents are registered.");
        }
        var wanted = new LinkedHashMap<>(TaskResources.of(app).amounts());
        if (!TaskResources.BUILT_IN.containsAll(wanted.keySet())) {
            for (var total : shared.get().entrySet()) {
                var needed = wanted.remove(total.getKey());
                if (needed != null && needed > total.getValue()) {
                    return Optional.of("One instance needs %s, and the whole cluster has %s."
                            .formatted(words(total.getKey(), needed), Words.number(total.getValue())));
                }
            }
        }
        var reasons = new ArrayList<String>();
        for (Agent agent : agents) {
            Optional<String> reason = wanted.keySet().stream()
                    .filter(resource -> wanted.getOrDefault(resource, 0.0) > amount.of(agent, resource) + 1e-9)
                    .findFirst()
                    .map(resource -> "one instance needs %s, agent %s %s %s"
                            .formatted(
                                    words(resource, wanted.getOrDefault(resource, 0.0)),
                                    agent.host(),
                                    has,
                                    words(resource, amount.of(agent, resource))));
            if (reason.isEmpty()) {
                return Optional.empty();
            }
            reasons.add(reason.get());
        }
        int more = reasons.size() - AGENTS_NAMED_MAX;
        String text = reasons.stream().limit(AGENTS_NAMED_MAX).collect(Collectors.joining("; "))
                + (more > 0 ? "; and so on for " + Words.count(more, "more agent") : "");
        return Optional.of(Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".");
    }

    private static String words(String resource, double amount) {
        return switch (resource) {
            case "mem" -> Words.mebibytes(amount) + " of memory";
            case "disk" -> Words.mebibytes(amount) + " of disk";
            default -> Words.number(amount) + " " + resource;
        };
    }

    private static double amount(JsonNode resources, String resource) {
        JsonNode amount = resources.path(resource);
        return amount.isNumber()
                ? amount.asDouble()
                : amount.path("scalar").asDouble(amount.path("value").asDouble(0));
    }
}
