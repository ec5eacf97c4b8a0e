package io.moorage.master.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.moorage.engine.command.tokens.LoginHandler;
import io.moorage.master.identity.OidcConfig;
import io.moorage.master.identity.Tokens;
import io.moorage.trust.ClusterSecret;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the master accepts from a client and from the identity provider. */
class OidcProviderTest {
    private static final URI REDIRECT = URI.create("http://127.0.0.1:1/callback");

    @TempDir
    private Path directory;

    private FakeProvider fake;
    private Tokens key;
    private OidcProvider provider;
    private Instant now = Instant.now();

    @BeforeEach
    void start() throws IOException {
        fake = new FakeProvider();
        key = new Tokens(ClusterSecret.create(directory.resolve("secret")));
        provider = client(fake.config());
    }

    @AfterEach
    void stop() {
        fake.close();
    }

    private OidcProvider client(OidcConfig config) {
        return new OidcProvider(config, Duration.ofSeconds(30), () -> now);
    }

    private LoginAttempt attempt() {
        return LoginAttempt.start(key, REDIRECT, now);
    }

    private UserClaims signIn() throws LoginException {
        var attempt = attempt();
        return provider.redeem(
                attempt, fake.authorize(provider.authorizationUrl(attempt).toString(), "shop"));
    }

    private Function<JWTClaimsSet, String> with(String claim, Object value) {
        return claims -> FakeProvider.sign(
                fake.key, new JWTClaimsSet.Builder(claims).claim(claim, value).build());
    }

    private void assertRejected(Function<JWTClaimsSet, String> signer, String cause) {
        fake.signer = signer;
        assertThatThrownBy(this::signIn)
                .isInstanceOf(LoginException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("eyJ");
    }

    @Test
    void shouldRejectAnExpiredOrWronglyAddressedIdTokenWithTheCause() {
        assertRejected(with("exp", now.getEpochSecond() - 120), "Expired JWT");
        assertRejected(with("exp", null), "Missing JWT expiration");
        assertRejected(with("iat", now.getEpochSecond() + 600), "issue time ahead");
        assertRejected(with("iss", "https://other.invalid"), "Unexpected JWT issuer: https://other.invalid");
        assertRejected(with("aud", "other"), "Unexpected JWT audience: [other]");
        assertRejected(with("aud", List.of(FakeProvider.CLIENT, "other")), "(azp) is not 'moorage'");
        assertRejected(with("azp", "other"), "(azp) is not 'moorage'");
        assertRejected(with("nonce", "other"), "Unexpected JWT nonce");
        assertRejected(with("nonce", null), "Missing JWT nonce");
        assertRejected(with("sub", null), "Missing JWT subject");
    }

    @Test
    void shouldRejectAnIdTokenThatTheProviderDidNotSign() throws Exception {
        var symmetric = new SignedJWT(
                new JWSHeader(JWSAlgorithm.HS256),
                new JWTClaimsSet.Builder().subject("u-1").build());
        symmetric.sign(new MACSigner(new byte[32]));

        assertRejected(claims -> new PlainJWT(claims).serialize(), "algorithm 'none'");
        assertRejected(claims -> symmetric.serialize(), "algorithm 'HS256'");
        assertRejected(claims -> FakeProvider.sign(FakeProvider.newKey("first"), claims), "Invalid signature");
        assertRejected(claims -> FakeProvider.sign(FakeProvider.newKey("unknown"), claims), "no matching key");
        assertRejected(claims -> "eyJ.garbage", "malformed token response");
    }

    @Test
    void shouldRejectTheIdTokenOrCodeOfAnotherAttempt() throws Exception {
        var earlier = new CompletableFuture<String>();
        fake.signer = claims -> {
            earlier.complete(FakeProvider.sign(fake.key, claims));
            return earlier.join();
        };
        signIn();
        assertRejected(fake.signer, "Unexpected JWT nonce");

        var code = fake.authorize(provider.authorizationUrl(attempt()).toString(), "ops");
        assertThatThrownBy(() -> provider.redeem(attempt(), code))
                .hasMessageContaining("rejected the code: invalid_grant");
    }

    @Test
    void shouldAcceptANewKeyAndRejectTheWithdrawnOneAtOnce() throws Exception {
        signIn();
        var withdrawn = fake.key;

        fake.key = FakeProvider.newKey("second");

        assertThat(signIn().principal()).isEqualTo("sso:ann@example.org");
        assertRejected(claims -> FakeProvider.sign(withdrawn, claims), "no matching key");
    }

    @Test
    void shouldTakeMissingClaimsFromTheUserInfoOfTheSameSubject() throws Exception {
        fake.signer = with("groups", null);
        fake.userInfo = JsonObject.of("sub", "u-1", "groups", "audit", "email", "other@example.org");
        var user = signIn();
        assertThat(user.rights().readOnly()).isTrue();
        assertThat(user.principal()).isEqualTo("sso:ann@example.org");

        fake.userInfo = JsonObject.of("sub", "u-2", "groups", "ops");
        assertRejected(fake.signer, "another subject");
    }

    @Test
    void shouldAcceptOnlyVerifiedAndPrintableNames() throws Exception {
        var config = fake.config();
        for (var name : List.of("", "a b", "a\nb", "a\u202eb", "a\"b", "x".repeat(256), 7)) {
            assertThatThrownBy(new UserClaims(config, Map.of("email", name))::principal)
                    .hasMessageContaining("claim 'email'");
        }
        for (var verified : List.of(false, "false")) {
            assertThatThrownBy(new UserClaims(config, Map.of("email", "a@b", "email_verified", verified))::principal)
                    .hasMessageContaining("has not verified");
        }
        assertThat(new UserClaims(config, Map.of("email", "o'neil%27@b")).principal())
                .isEqualTo("sso:o%27neil%2527@b");
        var nested = new UserClaims(
                FakeProvider.config(fake.issuer(), "s", "sub", "realm.roles"),
                Map.of("sub", "owner", "realm", Map.of("roles", List.of("ops"))));
        assertThat(nested.principal()).isEqualTo("sso:owner");
        assertThat(nested.rights().roles()).isEmpty();
    }

    @Test
    void shouldResumeOnlyItsOwnUnexpiredAttempts() throws Exception {
        var attempt = attempt();
        var text = attempt.text();
        assertThat(LoginAttempt.resume(key, text, attempt.state(), now).verifier())
                .isEqualTo(attempt.verifier());
        assertThat(provider.authorizationUrl(attempt).toString())
                .doesNotContain(attempt.verifier(), FakeProvider.SECRET, "moorlogin");

        assertThatThrownBy(() -> LoginAttempt.resume(key, text, attempt().state(), now))
                .hasMessageContaining("another login attempt");
        assertThatThrownBy(
                        () -> LoginAttempt.resume(key, text, attempt.state(), now.plus(LoginHandler.ATTEMPT_LIFETIME)))
                .hasMessageContaining("expired");
        var other = new Tokens(ClusterSecret.create(directory.resolve("other")));
        assertThatThrownBy(() -> LoginAttempt.resume(other, text, attempt.state(), now))
                .hasMessageContaining("not started by this cluster");
        var random = new Random(1);
        for (int i = 0; i < text.length(); i++) {
            var changed =
                    text.substring(0, i) + List.of("", "..", "%", "AA").get(random.nextInt(4)) + text.substring(i + 1);
            assertThatThrownBy(() -> LoginAttempt.resume(key, changed, attempt.state(), now))
                    .hasMessageContaining("not started by this cluster");
        }
    }

    @Test
    void shouldCacheDiscoveryAndItsFailure() throws Exception {
        fake.metadata.put("issuer", "https://other.invalid");
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(this::signIn).hasMessageContaining("its issuer is 'https://other.invalid'");
        }
        assertThat(fake.discoveries).hasValue(1);

        fake.metadata.put("issuer", fake.issuer());
        now = now.plus(OidcProvider.RETRY_DELAY);
        signIn();
        signIn();
        assertThat(fake.discoveries).hasValue(2);

        now = now.plus(OidcProvider.METADATA_LIFETIME);
        fake.metadata.put("token_endpoint_auth_methods_supported", List.of("client_secret_post"));
        signIn();
        assertThat(fake.discoveries).hasValue(3);
    }

    @Test
    void shouldReportAMisconfiguredProvider() {
        assertThat(provider.check(attempt())).isEmpty();
        assertThat(problem(client(FakeProvider.config(fake.issuer(), "wrong", "email", "groups"))))
                .contains("rejected client 'moorage': invalid_client");
        assertThat(problem(client(FakeProvider.config(fake.issuer() + "/realm", "s", "email", "groups"))))
                .contains("status 404");
        fake.metadata.put("jwks_uri", fake.issuer() + "/me");
        assertThat(problem(provider)).contains("not a set of keys");
        fake.metadata.put("token_endpoint", fake.issuer().replace("http", "ftp"));
        assertThat(problem(provider)).contains("'token_endpoint' is not an https URL");
        fake.metadata.put("padding", "x".repeat(ProviderHttp.BODY_BYTES_MAX));
        assertThat(problem(provider)).contains("exceeds 1048576 bytes");
        fake.responding = new CompletableFuture<>();
        assertThat(problem(new OidcProvider(fake.config(), Duration.ofMillis(50), () -> now)))
                .startsWith("Cannot reach the identity provider");
    }

    private String problem(OidcProvider client) {
        return client.check(attempt()).orElseThrow();
    }

    @Test
    void shouldRequireHttpsExceptOnLoopback() {
        for (var issuer : List.of(
                "http://idp.invalid",
                "http://127.0.0.1.idp.invalid",
                "http://127.0.0.999",
                "https://u:p@idp.invalid",
                "https://idp.invalid?a",
                "idp.invalid")) {
            assertThat(OidcConfig.isIssuer(URI.create(issuer))).as(issuer).isFalse();
        }
        assertThat(FakeProvider.config("https://idp.invalid", "s", "a", "b").allows(URI.create(fake.issuer())))
                .isFalse();
        assertThat(fake.config().allows(URI.create("http://idp.invalid/token"))).isFalse();
        assertThat(fake.config().toString()).doesNotContain(FakeProvider.SECRET);
    }

    @Test
    void shouldLimitTheCallsThatWaitForTheProvider() {
        var calls = new ProviderCalls(fake.config(), () -> now);
        fake.responding = new CompletableFuture<>();
        var waiting = Stream.generate(() -> calls.run(client -> client.authorizationUrl(attempt())))
                .limit(ProviderCalls.CONCURRENT_MAX)
                .toList();

        assertThatThrownBy(calls.run(client -> "one more")::join).hasMessageContaining("Too many sign-ins");

        fake.responding.complete(null);
        waiting.forEach(CompletableFuture::join);
        assertThat(calls.run(client -> "one more").join()).isEqualTo("one more");
        assertThat(fake.discoveries).hasValue(1);
    }
}
