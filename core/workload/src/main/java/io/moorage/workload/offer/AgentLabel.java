package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.Internal;

/** The name of an agent in messages. */
@Internal
public final class AgentLabel {
    private AgentLabel() {}

    /** Returns the quoted hostname and the end of the ID, such as {@code 'node1' (A3)}. A host can have several agents. */
    public static String of(AgentId id, String host) {
        return host.isEmpty() ? "'" + id.value() + "'" : "'" + host + "' (" + suffix(id) + ")";
    }

    /** Returns the end of the ID, such as {@code A3}, which commands accept in place of the ID. */
    public static String suffix(AgentId id) {
        return id.value().substring(id.value().lastIndexOf('-') + 1);
    }
}
