package io.moorage.api.machine;

import io.moorage.api.Stable;
import java.util.List;

/**
 * A request to start one machine.
 *
 * <p>Its token admits one agent until the pool's join timeout, and is the same in a repeated request. In a cluster
 * without a secret, the agent needs {@code --insecure-listen} to listen beyond loopback.
 *
 * @param id see {@link Machine#id}
 * @param agentArguments the arguments that follow {@code moor agent}. They start with {@code join} and a single-use token, or with
 *     {@code --master=} in a cluster without a secret. Each flag is one argument. The provider adds those that depend on the host,
 *     such as {@code --ip} and {@code --data}
 * @param installScript commands for {@code sh -e}, run as root, that install Moorage from the masters as {@code /usr/local/bin/moor}. They
 *     contain the token. Empty if the masters have no cluster secret or run from a source checkout
 * @see StartupScript
 */
@Stable
public record MachineRequest(String id, MachineType type, List<String> agentArguments, String installScript) {
    public MachineRequest {
        Machine.requireId(id);
        agentArguments = List.copyOf(agentArguments);
    }

    /** Creates a request for a machine whose image has Moorage. */
    public MachineRequest(String id, MachineType type, List<String> agentArguments) {
        this(id, type, agentArguments, "");
    }

    /** Omits the join token. */
    @Override
    public String toString() {
        return "MachineRequest[%s %s]".formatted(id, type.name());
    }
}
