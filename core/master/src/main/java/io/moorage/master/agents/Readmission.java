package io.moorage.master.agents;

import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import java.util.Optional;

/**
 * The decision on a join token that names an agent.
 *
 * @param identity the certificate name to which the agent's ID is bound; empty if it has never shown a certificate
 * @param problem why the agent cannot be readmitted
 */
record Readmission(Optional<String> identity, Optional<String> problem) {
    /** @param name an agent's ID, ID suffix or hostname */
    static Readmission of(String name, ClusterState state) {
        var named = state.decided().agents().values().stream()
                .filter(agent ->
                        agent.hostname().equals(name) || ("-" + agent.id().value()).endsWith("-" + name))
                .toList();
        var present = named.stream().filter(agent -> !agent.gone()).toList();
        if (named.isEmpty()) {
            return rejected(name, "no agent has this ID or hostname. Look it up with 'moor agents'");
        }
        if (present.isEmpty()) {
            return rejected(name, "it was marked gone. Join with an empty data directory and a token without --agent");
        }
        if (present.size() > 1) {
            return rejected(name, "%d agents have this name. Pass an ID from 'moor agents'".formatted(present.size()));
        }
        AdmittedAgent agent = present.getFirst();
        // Two processes with one identity would take the ID from each other.
        return state.agent(agent.id()).filter(LiveAgent::connected).isPresent()
                ? rejected(name, "it is connected. Stop it first, or check that the token names the right agent")
                : new Readmission(agent.identity(), Optional.empty());
    }

    private static Readmission rejected(String name, String cause) {
        return new Readmission(Optional.empty(), Optional.of("Cannot readmit agent '%s': %s.".formatted(name, cause)));
    }
}
