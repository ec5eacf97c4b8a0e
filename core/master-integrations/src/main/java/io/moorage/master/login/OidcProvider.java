package io.moorage.master.login;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.moorage.master.identity.OidcConfig;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The client of the identity provider, for the authorization code flow with PKCE. Thread-safe; all methods block. */
final class OidcProvider {
    static final Duration METADATA_LIFETIME = Duration.ofMinutes(1);
    static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final OidcConfig config;
    private final ProviderHttp http;
    private final InstantSource clock;

    /** Anybody can start a sign-in, so both outcomes of a discovery are cached, and one runs at a time. */
    private final ReentrantLock discovery = new ReentrantLock();

    private @Nullable OIDCProviderMetadata metadata;
    private @Nullable LoginException failure;
    private Instant nextDiscovery = Instant.MIN;

    OidcProvider(OidcConfig config, Duration timeout, InstantSource clock) {
        this.config = config;
        this.http = new ProviderHttp(config.authorities(), timeout);
        this.clock = clock;
    }

    URI authorizationUrl(LoginAttempt attempt) throws LoginException {
        var scope = new Scope("openid");
        config.scopes().forEach(scope::add);
        return new AuthenticationRequest.Builder(
                        ResponseType.CODE, scope, new ClientID(config.clientId()), attempt.redirect())
                .endpointURI(metadata().getAuthorizationEndpointURI())
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.verifier()), CodeChallengeMethod.S256)
                .build()
                .toURI();
    }

    /** Exchanges a code for the verified claims of its user. */
    UserClaims redeem(LoginAttempt attempt, String code) throws LoginException {
        var endpoints = metadata();
        var response = requestTokens(endpoints, attempt, code);
        if (!response.indicatesSuccess()) {
            throw LoginException.invalid(
                    "The identity provider rejected the code: %s. Sign in again.".formatted(describe(response)));
        }
        var tokens = parseTokens(response);
        // Only a valid code gets here, so fetching the keys each time is bounded, and a rotation applies at once.
        var claims = IdTokens.validate(config, keys(endpoints), tokens.getIDToken(), attempt.nonce());
        var user = new UserClaims(config, claims);
        return user.hasNameAndGroups() || endpoints.getUserInfoEndpointURI() == null
                ? user
                : withUserInfo(user, endpoints.getUserInfoEndpointURI(), tokens);
    }

    /** Returns the problem with discovery, the keys or the client's credentials, which it tries with an unknown code. */
    Optional<String> check(LoginAttempt attempt) {
        try {
            var endpoints = discover();
            keys(endpoints);
            requestTokens(endpoints, attempt, "moor-doctor");
            return Optional.empty();
        } catch (LoginException problem) {
            return Optional.of(problem.reason());
        }
    }

    /** Returns a success, or a rejection of the code. */
    private HTTPResponse requestTokens(OIDCProviderMetadata endpoints, LoginAttempt attempt, String code)
            throws LoginException {
        var grant = new AuthorizationCodeGrant(
                new AuthorizationCode(code), attempt.redirect(), new CodeVerifier(attempt.verifier()));
        var client = new ClientID(config.clientId());
        var url = endpoints.getTokenEndpointURI();
        var methods = endpoints.getTokenEndpointAuthMethods();
        boolean basic = methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
        var request = config.clientSecret()
                .map(Secret::new)
                .map(secret -> new TokenRequest.Builder(
                        url,
                        basic ? new ClientSecretBasic(client, secret) : new ClientSecretPost(client, secret),
                        grant))
                .orElseGet(() -> new TokenRequest.Builder(url, client, grant));
        var response = http.send(request.build().toHTTPRequest());
        var error = ErrorObject.parse(response);
        if (response.getStatusCode() == HTTPResponse.SC_UNAUTHORIZED
                || OAuth2Error.INVALID_CLIENT.equals(error)
                || OAuth2Error.UNAUTHORIZED_CLIENT.equals(error)) {
            throw LoginException.provider(
                    "The identity provider rejected client '%s': %s. Check --oidc-client-id and --oidc-client-secret."
                            .formatted(config.clientId(), describe(response)));
        }
        if (!response.indicatesSuccess()
                && (error.getCode() == null || response.getStatusCode() >= HTTPResponse.SC_SERVER_ERROR)) {
            throw unusable(url, describe(response));
        }
        return response;
    }

    private static OIDCTokens parseTokens(HTTPResponse response) throws LoginException {
        try {
            var tokens = OIDCTokenResponse.parse(response).getOIDCTokens();
            if (tokens.getIDToken() == null) {
                throw LoginException.provider("The identity provider sent no ID token.");
            }
            return tokens;
        } catch (ParseException e) {
            // The parser's message may quote a token.
            throw LoginException.provider("The identity provider sent a malformed token response.");
        }
    }

    /** Many providers put only the subject into the ID token. */
    private UserClaims withUserInfo(UserClaims user, URI url, OIDCTokens tokens) throws LoginException {
        try {
            var info = fetch(new UserInfoRequest(url, tokens.getAccessToken()).toHTTPRequest())
                    .getBodyAsJSONObject();
            if (!Objects.equals(user.claims().get("sub"), info.get("sub"))) {
                throw LoginException.rejected("The provider's user info is about another subject than its ID token.");
            }
            var claims = new HashMap<String, Object>(info);
            claims.putAll(user.claims());
            return new UserClaims(config, claims);
        } catch (ParseException e) {
            throw unusable(url, "not a JSON object");
        }
    }

    private JWKSet keys(OIDCProviderMetadata endpoints) throws LoginException {
        var url = endpoints.getJWKSetURI();
        try {
            var keys = JWKSet.parse(
                    fetch(new HTTPRequest(HTTPRequest.Method.GET, url)).getBody());
            if (keys.getKeys().stream()
                    .noneMatch(key -> KeyType.RSA.equals(key.getKeyType()) || KeyType.EC.equals(key.getKeyType()))) {
                throw unusable(url, "no RSA or EC key");
            }
            return keys;
        } catch (java.text.ParseException e) {
            throw unusable(url, "not a set of keys");
        }
    }

    private OIDCProviderMetadata metadata() throws LoginException {
        discovery.lock();
        try {
            if (!clock.instant().isBefore(nextDiscovery)) {
                try {
                    metadata = discover();
                    failure = null;
                } catch (LoginException e) {
                    failure = e;
                }
                nextDiscovery = clock.instant().plus(failure == null ? METADATA_LIFETIME : RETRY_DELAY);
            }
            if (failure != null) {
                throw failure;
            }
            return Objects.requireNonNull(metadata);
        } finally {
            discovery.unlock();
        }
    }

    private OIDCProviderMetadata discover() throws LoginException {
        var issuer = config.issuer().toString();
        var url = URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
        OIDCProviderMetadata found;
        try {
            found = OIDCProviderMetadata.parse(
                    fetch(new HTTPRequest(HTTPRequest.Method.GET, url)).getBody());
        } catch (ParseException | IllegalArgumentException e) {
            throw unusable(url, LoginException.quote(e.getMessage()));
        }
        if (!found.getIssuer().getValue().equals(issuer)) {
            throw unusable(
                    url,
                    "its issuer is '%s', but --oidc-issuer is '%s'"
                            .formatted(LoginException.quote(found.getIssuer()), issuer));
        }
        requireAllowed(url, "authorization_endpoint", found.getAuthorizationEndpointURI());
        requireAllowed(url, "token_endpoint", found.getTokenEndpointURI());
        requireAllowed(url, "jwks_uri", found.getJWKSetURI());
        if (found.getUserInfoEndpointURI() != null) {
            requireAllowed(url, "userinfo_endpoint", found.getUserInfoEndpointURI());
        }
        return found;
    }

    private void requireAllowed(URI document, String name, @Nullable URI endpoint) throws LoginException {
        if (endpoint == null || !config.allows(endpoint)) {
            throw unusable(document, "'%s' is not an https URL".formatted(name));
        }
    }

    private HTTPResponse fetch(HTTPRequest request) throws LoginException {
        var response = http.send(request);
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw unusable(request.getURI(), describe(response));
        }
        return response;
    }

    private static String describe(HTTPResponse response) {
        var error = ErrorObject.parse(response);
        if (error.getCode() == null) {
            return "status " + response.getStatusCode();
        }
        return LoginException.quote(
                error.getCode() + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")"));
    }

    private static LoginException unusable(URI url, String cause) {
        return LoginException.provider(
                "Cannot use the identity provider's response from '%s': %s.".formatted(url, cause));
    }
}
