package io.moorage.cli.agents;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.AgentApi;
import io.moorage.protocol.api.ClusterResourceApi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The agents of a cluster, and what an operator decides of one. */
public final class Agents {
    /** Operators must be able to find and remove an agent that a restarted master is waiting for. */
    private static final String PARTIAL = "?partial=true";

    private static final String LIST = AgentApi.LIST_AGENTS.url() + PARTIAL;

    /** It has all that selects an agent, at a fraction of the size. */
    private static final String NAMES = LIST + "&brief=true";

    private final MasterClient master;

    public Agents(MasterClient master) {
        this.master = master;
    }

    public JsonNode all() {
        return read(LIST);
    }

    private JsonNode read(String list) {
        return master.get(list)
                .orFail("Cannot list the agents.", "Run 'moor doctor' to diagnose the problem.")
                .json();
    }

    public JsonNode one(String id) {
        return master.get(AgentApi.GET_AGENT.url(id) + PARTIAL)
                .orFail("Cannot show agent '%s'.".formatted(id), "List the agents with 'moor agents'.")
                .json();
    }

    /** The id of the agent that a person means: by its id, the end of its id (A1), or its host's name if there is one alone. */
    public String find(String said) {
        List<JsonNode> found = select(Json.elements(read(NAMES).path("agents")), said);
        if (found.size() == 1) {
            return found.getFirst().path("id").asText();
        }
        throw FailedException.refused(
                found.isEmpty()
                        ? "Agent '%s' not found.".formatted(said)
                        : "'%s' matches more than one agent.".formatted(said),
                found.isEmpty()
                        ? "No agent has this ID or hostname."
                        : "Matches: %s."
                                .formatted(found.stream()
                                        .map(agent -> agent.path("id").asText())
                                        .collect(Collectors.joining(", "))),
                "List the agents with 'moor agents'.");
    }

    /** Returns the IDs of the agents that {@link #find} would consider; none if the master rejects the request. */
    public List<String> matching(String name) {
        return select(Json.elements(master.get(NAMES).json().path("agents")), name).stream()
                .map(agent -> agent.path("id").asText())
                .toList();
    }

    /** Returns a function from an agent's ID to the shortest name that selects it: its hostname, or the end of its ID. */
    public UnaryOperator<String> names() {
        var agents = Json.elements(master.get(NAMES).json().path("agents"));
        var byId = new HashMap<String, JsonNode>();
        var byName = new HashMap<String, List<JsonNode>>();
        for (var agent : agents) {
            byId.putIfAbsent(agent.path("id").asText(), agent);
            namesOf(agent)
                    .distinct()
                    .forEach(name -> byName.computeIfAbsent(name, absent -> new ArrayList<>())
                            .add(agent));
        }
        return id -> Stream.ofNullable(byId.get(id))
                .flatMap(agent -> namesOf(agent)
                        .filter(name -> select(byName.getOrDefault(name, List.of()), name)
                                .equals(List.of(agent))))
                .findFirst()
                .orElse(id);
    }

    private static Stream<String> namesOf(JsonNode agent) {
        var id = agent.path("id").asText();
        return Stream.of(agent.path("hostname").asText(), id.substring(id.lastIndexOf('-') + 1))
                .filter(name -> !name.isEmpty());
    }

    /** A host that joins again after it was marked gone has two agents. Its name then means the new one. */
    private static List<JsonNode> select(List<JsonNode> agents, String name) {
        var matches = agents.stream().filter(agent -> isMeant(agent, name)).toList();
        var present = matches.stream()
                .filter(agent -> !agent.path("standing").asText().equals("GONE"))
                .toList();
        return present.isEmpty() ? matches : present;
    }

    private static boolean isMeant(JsonNode agent, String said) {
        var id = agent.path("id").asText();
        return id.equals(said)
                || id.endsWith("-" + said)
                || agent.path("hostname").asText().equals(said);
    }

    /** Returns what an agent's tasks hold, such as {@code 2 of cluster resource 'seats'}, or an empty string. */
    String clusterResourcesOf(String id) {
        var list = master.get(ClusterResourceApi.LIST_CLUSTER_RESOURCES.url()).json();
        return Json.elements(list.path("resources")).stream()
                .filter(resource -> resource.path("byAgent").has(id))
                .map(resource -> "%s of cluster resource '%s'"
                        .formatted(
                                Words.number(resource.path("byAgent").path(id).asDouble()),
                                resource.path("name").asText()))
                .collect(Collectors.joining(", "));
    }

    /** Sends an operation whose path is {@code /agents/{agentId}/VERB}. */
    public <Q> Answer decide(String id, Operation<Q, Empty> operation, Q body) {
        return checked(id, operation, master.send(ApiRequest.of(operation, id).with(body)));
    }

    /** The same for a request that marks the agent gone, whose body names the data that it gives up. */
    <Q> Answer giveUp(Verb verb, String id, Operation<Q, Empty> operation, Function<Optional<List<String>>, Q> body) {
        return checked(
                id,
                operation,
                new LossConfirmation(verb, "Agent '%s' was not marked gone.".formatted(id))
                        .send(lose -> master.send(ApiRequest.of(operation, id).with(body.apply(lose)))));
    }

    private Answer checked(String id, Operation<?, ?> operation, Answer answer) {
        var verb = operation.path().substring(AgentApi.GET_AGENT.path().length() + 1);
        return answer.orFail(
                "The '%s' request for agent '%s' failed.".formatted(verb, names().apply(id)),
                "Check the agent's status with 'moor agents'.");
    }
}
