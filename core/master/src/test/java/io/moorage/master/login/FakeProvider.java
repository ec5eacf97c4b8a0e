package io.moorage.master.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.moorage.master.identity.GroupMapping;
import io.moorage.master.identity.OidcConfig;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** An identity provider on loopback that can also send what no real provider would. */
public final class FakeProvider implements AutoCloseable {
    static final String CLIENT = "moorage";
    static final String SECRET = "client-secret";
    public static final String GROUPS_FILE = """
            {"groups": {"ops": {"operator": true}, "shop": {"roles": ["shop"]}, "audit": {"read_only": true}}}""";
    static final GroupMapping GROUPS = GroupMapping.parse(GROUPS_FILE);

    final AtomicInteger discoveries = new AtomicInteger();
    final JsonObject metadata;
    volatile ECKey key = newKey("first");
    volatile Function<JWTClaimsSet, String> signer = claims -> sign(key, claims);
    volatile JsonObject userInfo = JsonObject.of("sub", "u-1");
    volatile CompletableFuture<Void> responding = CompletableFuture.completedFuture(null);

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, Grant> codes = new ConcurrentHashMap<>();

    private record Grant(Map<String, List<String>> request, JWTClaimsSet claims) {}

    public FakeProvider() throws IOException {
        metadata = JsonObject.of(
                "issuer", issuer(),
                "authorization_endpoint", issuer() + "/auth",
                "token_endpoint", issuer() + "/token",
                "userinfo_endpoint", issuer() + "/me",
                "jwks_uri", issuer() + "/keys",
                "subject_types_supported", List.of("public"));
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::handle);
        server.start();
    }

    String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the cluster's settings for this provider. */
    public Map<String, String> settings() {
        return Map.of(
                "oidc-issuer",
                issuer(),
                "oidc-client-id",
                CLIENT,
                "oidc-client-secret",
                SECRET,
                "oidc-scopes",
                "email",
                "oidc-trust-email",
                "true",
                "oidc-token-ttl",
                "1h");
    }

    OidcConfig config() {
        return config(issuer(), SECRET, "email", "groups");
    }

    static OidcConfig config(String issuer, String secret, String nameClaim, String groupsClaim) {
        return new OidcConfig(
                URI.create(issuer),
                CLIENT,
                Optional.of(secret),
                List.of(),
                List.of("email"),
                nameClaim,
                true,
                groupsClaim,
                Duration.ofHours(1),
                () -> GROUPS);
    }

    /** Signs ann in as a member of these groups, and returns the code. */
    public String authorize(String url, String... groups) {
        var request = URLUtils.parseParameters(URI.create(url).getRawQuery());
        long now = Instant.now().getEpochSecond();
        var claims = new JWTClaimsSet.Builder()
                .issuer(issuer())
                .audience(CLIENT)
                .subject("u-1")
                .claim("iat", now)
                .claim("exp", now + 600)
                .claim("nonce", request.get("nonce").getFirst())
                .claim("email", "ann@example.org")
                .claim("groups", List.of(groups));
        var code = UUID.randomUUID().toString();
        codes.put(code, new Grant(request, claims.build()));
        return code;
    }

    private void handle(HttpExchange exchange) throws IOException {
        responding.join();
        switch (exchange.getRequestURI().getPath()) {
            case "/.well-known/openid-configuration" -> {
                discoveries.incrementAndGet();
                respond(exchange, 200, metadata);
            }
            case "/keys" -> respond(exchange, 200, new JWKSet(key.toPublicJWK()));
            case "/me" -> respond(exchange, 200, userInfo);
            case "/token" -> token(exchange);
            default -> respond(exchange, 404, "not found");
        }
    }

    private void token(HttpExchange exchange) throws IOException {
        var form = URLUtils.parseParameters(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        var basic = "Basic " + Base64.getEncoder().encodeToString((CLIENT + ":" + SECRET).getBytes(UTF_8));
        if (!basic.equals(exchange.getRequestHeaders().getFirst("Authorization"))
                && !List.of(SECRET).equals(form.get("client_secret"))) {
            respond(exchange, 401, JsonObject.of("error", "invalid_client"));
            return;
        }
        var grant = codes.remove(form.get("code").getFirst());
        var challenge = CodeChallenge.compute(
                CodeChallengeMethod.S256,
                new CodeVerifier(form.get("code_verifier").getFirst()));
        if (grant == null
                || !grant.request().get("code_challenge").contains(challenge.getValue())
                || !grant.request().get("redirect_uri").equals(form.get("redirect_uri"))) {
            respond(exchange, 400, JsonObject.of("error", "invalid_grant"));
            return;
        }
        respond(
                exchange,
                200,
                JsonObject.of("token_type", "Bearer", "access_token", "a", "id_token", signer.apply(grant.claims())));
    }

    private static void respond(HttpExchange exchange, int status, Object body) throws IOException {
        try (exchange) {
            var bytes = body.toString().getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    static ECKey newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    static String sign(ECKey key, JWTClaimsSet claims) {
        try {
            var token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.ES256)
                            .keyID(key.getKeyID())
                            .build(),
                    claims);
            token.sign(new ECDSASigner(key));
            return token.serialize();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    public void stop() {
        responding.complete(null);
        server.stop(0);
    }

    @Override
    public void close() {
        stop();
    }
}
