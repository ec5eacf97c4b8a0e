package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;

/** Secrets. No operation returns a value. */
public final class SecretApi {
    public static final Operation<Empty, Void> LIST_SECRETS = Operation.get(
                    "/secrets", READ, "List the secrets, without their values")
            .needs(LEADER)
            .with(Parameter.text("role", ""))
            .returns(200, "The secrets, and the launches that wait for one.", schema("SecretList"));

    public static final Operation<Void, Empty> SET_SECRET = Operation.put(
                    "/secrets/{name*}", WRITE, "Create or replace a secret")
            .with(Parameter.text("role", ""))
            .accepts(schema("SecretValue"))
            .commits();

    public static final Operation<Empty, Empty> REMOVE_SECRET = Operation.delete(
                    "/secrets/{name*}", WRITE, "Remove a secret")
            .with(Parameter.text("role", ""))
            .accepts(Empty.class)
            .commits();

    private SecretApi() {}
}
