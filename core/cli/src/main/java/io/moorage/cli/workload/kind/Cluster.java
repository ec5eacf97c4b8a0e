package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.TaskResources;
import io.moorage.protocol.api.ExplainApi;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks the master whether a task fits on an agent. It does if the master cannot tell, because a failover must fail no workload. */
public final class Cluster {
    private final MasterClient master;

    /** The definitions of a directory mostly have the same sizes. */
    private final Map<String, Optional<String>> causes = new HashMap<>();

    public Cluster(MasterClient master) {
        this.master = master;
    }

    /** Returns why no agent could ever run one instance, whatever else ran. */
    public Optional<String> neverFits(JsonNode task) {
        return cause(request(task));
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

    /** Returns why no agent has room for one instance now. A revocable one can also run on reclaimed resources. */
    public Optional<String> doesNotFitNow(JsonNode task) {
        return task.path("revocable").asBoolean()
                ? Optional.empty()
                : cause(request(task).query("now", true));
    }

    private static ApiRequest<?, ?> request(JsonNode task) {
        var request = ApiRequest.of(ExplainApi.EXPLAIN_FIT)
                .query("role", Optional.of(task.path("role").asText("")).filter(role -> !role.isEmpty()));
        for (var role : task.path("acceptedResourceRoles")) {
            request = request.query("accepts", role.asText());
        }
        return TaskResources.of(task).addTo(request);
    }

    private Optional<String> cause(ApiRequest<?, ?> request) {
        try {
            return causes.computeIfAbsent(
                    request.url(),
                    url -> Optional.of(master.get(url))
                            .filter(Answer::ok)
                            .flatMap(answer -> answer.json().optional("cause"))
                            .map(JsonNode::asText));
        } catch (FailedException unreachable) {
            return Optional.empty();
        }
    }
}
