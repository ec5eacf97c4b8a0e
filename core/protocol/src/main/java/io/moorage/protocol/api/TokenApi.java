package io.moorage.protocol.api;

import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.protocol.StandbyMode;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Access tokens. */
public final class TokenApi {
    public static final Operation<Empty, TokenList> LIST_TOKENS = Operation.get(
                    "/tokens", READ, "List the access tokens")
            .returns(200, "The tokens that the caller may revoke.", TokenList.class);

    public static final Operation<TokenRequest, CreatedToken> CREATE_TOKEN = Operation.post(
                    "/tokens", WRITE, "Create an access token")
            .accepts(TokenRequest.class)
            .returns(200, "The only response that contains the token itself.", CreatedToken.class);

    public static final Operation<Empty, Empty> REVOKE_TOKEN = Operation.delete(
                    "/tokens/{tokenId}", WRITE, "Revoke an access token")
            .commits();

    public static final Operation<RevocationRequest, Revocation> REVOKE_PRINCIPAL = Operation.post(
                    "/revocations", WRITE, "Revoke all tokens of a principal, and those of the tasks that it submitted")
            .accepts(RevocationRequest.class)
            .commits(Revocation.class);

    public static final Operation<CredentialRequest, CreatedToken> CREATE_CREDENTIAL = Operation.post(
                    "/credentials", WRITE, "Create a renewing credential, which is listed and revoked like a token")
            .accepts(CredentialRequest.class)
            .returns(200, "The only response that contains the credential itself.", CreatedToken.class);

    public static final Operation<Empty, RenewedToken> RENEW_TOKEN = Operation.put(
                    "/credentials/sessions/{session}",
                    Permission.RENEWING_CREDENTIAL,
                    "Get a short-lived token with a renewing credential as the bearer token")
            .onStandby(StandbyMode.FORWARD)
            .returns(200, "A token of the session, whose random name the client chooses once.", RenewedToken.class);

    public static final Operation<Empty, Empty> END_SESSION = Operation.delete(
                    "/credentials/sessions/{session}",
                    Permission.RENEWING_CREDENTIAL,
                    "Revoke a session's tokens with its credential as the bearer token")
            .onStandby(StandbyMode.FORWARD)
            .commits();

    public record CredentialRequest(
            String principal,
            @Field("Either ingress or monitoring.") String scope,
            Optional<List<String>> roles) {}

    public record RevocationRequest(String principal) {}

    public record Revocation(
            @Field("The IDs of the revoked tokens.") List<String> tokens,

            @Field("The tasks whose tokens have ended. They keep running.")
            List<RevokedTask> tasks) {}

    public record RevokedTask(String frameworkId, String taskId, String role) {}

    public record RenewedToken(String token, long ttlSeconds) {}

    public record TokenList(List<Token> tokens) {}

    public record Token(
            String id,
            String principal,
            List<String> roles,
            boolean readOnly,
            Instant issuedAt,
            Instant expiresAt,

            @Field("The scope of a renewing credential, which does not expire.")
            Optional<String> renewing) {}

    public record TokenRequest(
            String principal,
            @Field("A fraction is ignored.") Number ttlSeconds,
            Optional<Boolean> readOnly,
            Optional<List<String>> roles,

            @Field("Allows changes in all roles. A request needs this, roles or readOnly.")
            Optional<Boolean> admin) {}

    public record CreatedToken(@Field(inline = true) Token details, String token) {}

    private TokenApi() {}
}
