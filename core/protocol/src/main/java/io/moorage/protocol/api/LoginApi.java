package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.OWN_CREDENTIAL;
import static io.moorage.protocol.Permission.OWN_TOKEN;
import static io.moorage.protocol.Permission.PUBLIC;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.StandbyMode.FORWARD;

import io.moorage.protocol.Confidential;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.util.Optional;

/** Single sign-on with OpenID Connect. */
public final class LoginApi {
    /** The path at which {@code moor login} receives the provider's redirect. */
    public static final String CALLBACK_PATH = "/callback";

    public static final Operation<Empty, LoginMethods> GET_LOGIN_METHODS = Operation.get(
                    "/login", PUBLIC, "Show whether single sign-on is configured")
            .returns(LoginMethods.class);

    public static final Operation<Empty, LoginStart> START_LOGIN = Operation.get(
                    "/login/start", PUBLIC, "Start a single sign-on")
            .with(Parameter.integer(
                    "port", "The provider redirects to `http://127.0.0.1:PORT/callback` instead of the console."))
            .returns(200, "The master stores nothing, and any master can finish the attempt.", LoginStart.class);

    public static final Operation<LoginResult, TokenApi.CreatedToken> FINISH_LOGIN = Operation.post(
                    "/login/finish", OWN_CREDENTIAL, "Exchange the provider's code for an access token")
            .onStandby(FORWARD)
            .needs(LEADER)
            .accepts(LoginResult.class)
            .returns(200, "The only response that contains the token itself.", TokenApi.CreatedToken.class);

    public static final Operation<Empty, Empty> LOG_OUT = Operation.post(
                    "/logout", OWN_TOKEN, "Revoke the caller's token from a single sign-on")
            .or(409, "The caller did not use single sign-on.")
            .commits();

    public static final Operation<Empty, ProviderCheck> CHECK_LOGIN_PROVIDER = Operation.get(
                    "/login/provider", READ, "Check the identity provider from the leader")
            .returns(200, "Empty without single sign-on.", ProviderCheck.class);

    public record LoginMethods(boolean singleSignOn) {}

    public record LoginStart(
            @Field("Open this in a browser.") String url,

            @Field("Ignore a redirect that has another `state`.")
            String state,

            @Field("A secret that the client keeps until it finishes the attempt.")
            String attempt) {}

    public record LoginResult(String attempt, String state, String code) implements Confidential {}

    public record ProviderCheck(Optional<String> issuer, Optional<String> problem) {}

    private LoginApi() {}
}
