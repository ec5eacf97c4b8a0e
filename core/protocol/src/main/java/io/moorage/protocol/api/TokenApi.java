package io.moorage.protocol.api;

import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;

/** Access tokens. */
public final class TokenApi {
    public static final Operation<Empty, Void> LIST_TOKENS = Operation.get("/tokens", READ, "List the access tokens")
            .returns(200, "The tokens that the caller may revoke.", schema("TokenList"));

    public static final Operation<Void, Void> CREATE_TOKEN = Operation.post("/tokens", WRITE, "Create an access token")
            .accepts(schema("TokenRequest"))
            .returns(200, "The only response that contains the token itself.", schema("CreatedToken"));

    public static final Operation<Empty, Empty> REVOKE_TOKEN = Operation.delete(
                    "/tokens/{tokenId}", WRITE, "Revoke an access token")
            .commits();

    private TokenApi() {}
}
