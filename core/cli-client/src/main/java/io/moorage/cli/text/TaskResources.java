package io.moorage.cli.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.MasterClient;
import io.moorage.workload.format.Units;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The resources that one task requests, by name. Memory and disk are in MiB. */
public record TaskResources(Map<String, Double> amounts) {
    /** The resources that have a field of their own in a definition. */
    public static final List<String> BUILT_IN = List.of("cpus", "mem", "disk", "gpus");

    /** Reads the definition of an app, cron job or batch job. Sizes may have a unit. */
    public static TaskResources of(JsonNode definition) {
        var amounts = new LinkedHashMap<String, Double>();
        BUILT_IN.forEach(name -> amounts.put(
                name,
                Units.mib(definition.path(name).asText())
                        .orElse(definition.path(name).asDouble())));
        definition.path("resources").forEachEntry((name, amount) -> amounts.putIfAbsent(name, amount.asDouble()));
        return new TaskResources(Collections.unmodifiableMap(amounts));
    }

    /** Reads an object of amounts. */
    public static TaskResources ofAmounts(JsonNode json) {
        var amounts = new LinkedHashMap<String, Double>();
        json.forEachEntry((name, amount) -> amounts.put(name, amount.asDouble()));
        return new TaskResources(Collections.unmodifiableMap(amounts));
    }

    /** Adds the amounts as the parameters of an operation that explains placement. */
    public <Q, R> ApiRequest<Q, R> addTo(ApiRequest<Q, R> request) {
        var result = request;
        for (var amount : amounts.entrySet()) {
            var name = (BUILT_IN.contains(amount.getKey()) ? "" : "resource.") + MasterClient.query(amount.getKey());
            result = amount.getValue() > 0 ? result.query(name, amount.getValue()) : result;
        }
        return result;
    }

    /** Returns a text such as {@code 1 cpus, 128 MB, 2 gpus}. */
    public String summary() {
        return "%s cpus, %s%s"
                .formatted(
                        Words.number(amounts.getOrDefault("cpus", 0.0)),
                        Words.mebibytes(amounts.getOrDefault("mem", 0.0)),
                        others());
    }

    /** Returns the GPUs and custom resources, each after a comma. */
    public String others() {
        return amounts.entrySet().stream()
                .filter(entry -> entry.getValue() > 0 && !entry.getKey().matches("cpus|mem|disk"))
                .map(entry -> ", " + Words.number(entry.getValue()) + " " + entry.getKey())
                .collect(Collectors.joining());
    }
}
