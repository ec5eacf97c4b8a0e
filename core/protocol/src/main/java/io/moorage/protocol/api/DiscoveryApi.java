package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;

/** The tasks and addresses that DNS and the proxy serve. */
public final class DiscoveryApi {
    public static final Operation<Empty, Void> GET_DISCOVERY = Operation.get(
                    "/discovery", READ, "List the addresses of masters, agents and other frameworks' tasks")
            .needs(LEADER)
            .returns(schema("Discovery"));

    private DiscoveryApi() {}
}
