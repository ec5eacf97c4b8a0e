package io.moorage.protocol.api;

import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.MANAGE_MASTERS;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;

/** The masters of the cluster. */
public final class MembershipApi {
    public static final Operation<Empty, Void> LIST_MASTERS = Operation.get("/masters", READ, "List the masters")
            .returns(200, "The masters, as the leader sees them.", schema("MasterList"));

    public static final Operation<Empty, Void> ADD_MASTER = Operation.put(
                    "/masters/{address}", MANAGE_MASTERS, "Add the master at HOST:PORT")
            .returns(schema("MasterList"));

    public static final Operation<Empty, Void> REMOVE_MASTER = Operation.delete(
                    "/masters/{address}", MANAGE_MASTERS, "Remove the master at HOST:PORT")
            .returns(schema("MasterList"));

    private MembershipApi() {}
}
