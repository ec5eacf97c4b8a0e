package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import io.moorage.master.login.FakeProvider;
import io.moorage.testing.Await;
import io.moorage.trust.ClusterSecret;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single sign-on through the routes of real masters. */
class LoginTest {
    private static final String ROOT = "/moorage/v1";
    private static final String ANN = "sso:ann@example.org";

    @TempDir
    private Path data;

    private FakeProvider provider;

    @BeforeEach
    void startProvider() throws IOException {
        provider = new FakeProvider();
    }

    @AfterEach
    void stopProvider() {
        provider.close();
    }

    private IdentityConfig identity() {
        var acls = Acls.parse("""
                {"update_weights": [{"principals": {"values": ["%s"]}, "roles": {"values": ["open"]}},
                  {"principals": {"type": "NONE"}, "roles": {"type": "ANY"}}]}""".formatted(ANN));
        var groups = RuleContent.parse(RuleKind.OIDC_GROUPS, FakeProvider.GROUPS_FILE, Optional.empty());
        var credentials = Credentials.parse("ops opssecret");
        return new IdentityConfig(
                true, true, true, credentials, acls, Optional.empty(), LaunchPolicy.NONE, List.of(groups));
    }

    private RunningMaster startMaster() throws IOException {
        return RunningMaster.start(
                RunningMaster.config(data, Map.of()).asking(identity()).withSettings(provider.settings()));
    }

    private static JsonObject begin(RunningMaster master) {
        return Asker.nobody(master).json(ROOT + "/login/start?port=1");
    }

    private HttpResponse<String> finish(RunningMaster master, JsonObject start, String... groups) {
        return finishWithCode(master, start, provider.authorize(start.getString("url"), groups));
    }

    private static HttpResponse<String> finishWithCode(RunningMaster master, JsonObject start, String code) {
        var body =
                JsonObject.of("attempt", start.getString("attempt"), "state", start.getString("state"), "code", code);
        return Asker.nobody(master).ask("POST", ROOT + "/login/finish", body.encode());
    }

    private static String token(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body()).getString("token");
    }

    private static int status(RunningMaster master, String token, String method, String path, String body) {
        return Asker.bearer(master, token).ask(method, ROOT + path, body).statusCode();
    }

    private static void assertRejected(HttpResponse<String> response, int status, String cause) {
        assertThat(response.body()).contains(cause);
        assertThat(response.statusCode()).isEqualTo(status);
    }

    @Test
    void shouldIssueAnOrdinaryTokenWithTheRightsOfTheGroups() throws IOException {
        try (var master = startMaster()) {
            var ops = Asker.basic(master, "ops");
            var operator = token(finish(master, begin(master), "ops"));
            var tenant = token(finish(master, begin(master), "shop"));
            var reader = token(finish(master, begin(master), "audit"));
            assertRejected(finish(master, begin(master), "sales"), 403, "none of the user's groups (sales)");

            // Rights, ACLs and Basic
            assertThat(status(master, operator, "PUT", "/weights/open", "{\"weight\":2}"))
                    .isEqualTo(200);
            assertThat(status(master, operator, "PUT", "/weights/other", "{\"weight\":2}"))
                    .isEqualTo(403);
            assertThat(status(master, tenant, "PUT", "/weights/open", "{\"weight\":2}"))
                    .isEqualTo(403);
            assertThat(status(master, reader, "PUT", "/weights/open", "{\"weight\":2}"))
                    .isEqualTo(403);
            assertThat(Asker.basic(master, ANN, reader).ask("GET", "/state", "").statusCode())
                    .isEqualTo(200);
            assertThat(Asker.basic(master, "sso", reader)
                            .ask("GET", "/state", "")
                            .statusCode())
                    .isEqualTo(401);

            // Neither kind of caller creates a token of the other kind.
            var request = "{\"principal\":\"%s\",\"ttlSeconds\":60,\"admin\":true}";
            assertRejected(
                    Asker.bearer(master, operator).ask("POST", ROOT + "/tokens", request.formatted("bob")),
                    403,
                    "cannot create tokens");
            assertRejected(ops.ask("POST", ROOT + "/tokens", request.formatted(ANN)), 400, "colons");
            assertThat(ops.json(ROOT + "/tokens").getJsonArray("tokens")).hasSize(3);

            // Signing out needs no write access, and revokes nothing else.
            assertThat(status(master, reader, "POST", "/logout", "")).isEqualTo(200);
            assertThat(status(master, reader, "GET", "/state", "")).isEqualTo(401);
            assertThat(status(master, tenant, "DELETE", "/tokens/" + operator.split("\\.", -1)[1], ""))
                    .isEqualTo(403);
            assertRejected(ops.ask("POST", ROOT + "/logout", ""), 409, "not from single sign-on");

            // Strangers cannot fill the main audit log, and choose no redirect.
            var audit = Files.readString(data.resolve("audit.log"));
            assertRejected(finishWithCode(master, begin(master), "guess"), 400, "invalid_grant");
            assertRejected(
                    finishWithCode(master, begin(master).put("state", "x"), "guess"), 400, "another login attempt");
            assertRejected(Asker.nobody(master).ask("POST", ROOT + "/login/finish", "["), 400, "JSON");
            assertThat(Asker.nobody(master).ask("POST", ROOT + "/version", "").statusCode())
                    .isEqualTo(405);
            assertRejected(master.get(ROOT + "/login/start?port=1@other.invalid"), 400, "port");
            assertThat(master.json(ROOT + "/login/start").getString("url"))
                    .contains("127.0.0.1%3A" + master.port() + "%2F");
            assertThat(status(master, tenant, "POST", "/logout", "")).isEqualTo(200);
            assertThat(Files.readAllLines(data.resolve("audit.log")))
                    .hasSize((int) audit.lines().count() + 1);
            assertThat(audit).doesNotContain("moor1.", "moorlogin1.", "eyJ");
            assertThat(audit.lines().filter(line -> line.contains("/login/finish")))
                    .hasSize(3)
                    .allMatch(line -> line.contains("\"who\":\"" + ANN))
                    .anyMatch(line -> line.contains("\"subject\":\"u-1\"") && line.contains("[\"shop\"]"));
            var failed = Files.readString(data.resolve("audit-anonymous.log"));
            assertThat(failed).doesNotContain("moorlogin1.", "eyJ", "guess");
            assertThat(failed.lines())
                    .hasSize(5)
                    .anyMatch(line -> line.contains("\"who\":\"" + ANN) && line.contains("(sales)"));
        }
    }

    @Test
    void shouldKeepTokensAndUsedAttemptsAcrossARestartWithoutTheProvider() throws IOException {
        JsonObject used;
        String kept;
        try (var master = startMaster()) {
            kept = token(finish(master, begin(master), "shop"));
            used = begin(master);
            assertThat(status(master, token(finish(master, used, "ops")), "POST", "/logout", ""))
                    .isEqualTo(200);
        }
        provider.stop();

        try (var master = startMaster()) {
            assertThat(status(master, kept, "GET", "/state", "")).isEqualTo(200);
            assertRejected(finish(master, used, "ops"), 409, "already used");
            assertRejected(master.get(ROOT + "/login/start"), 502, "Cannot reach the identity provider");
            assertThat(Asker.bearer(master, kept).json(ROOT + "/login/provider").getString("problem"))
                    .contains("Cannot reach");
        }
    }

    @Test
    void shouldUseAChangedGroupMappingForTheNextSignIn() throws IOException {
        try (var master = startMaster()) {
            var rules = JsonObject.of("oidcGroups", "{\"groups\": {\"sales\": {\"roles\": [\"sales\"]}}}");

            assertThat(Asker.basic(master, "ops")
                            .ask("POST", ROOT + "/rules", rules.encode())
                            .statusCode())
                    .isEqualTo(200);

            assertThat(finish(master, begin(master), "sales").body()).contains("\"roles\":[\"sales\"]");
            assertRejected(finish(master, begin(master), "shop"), 403, "none of the user's groups (shop)");
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldFinishOnAStandbyAndAcrossAFailoverButOnlyOnce() throws IOException {
        ClusterSecret.create(data.resolve("secret"));
        try (var masters = new SeveralMasters(data, place -> Map.of(), this::withSharedSecret)) {
            // given
            var leader = masters.leader();
            var standby = masters.at(masters.standbys().getFirst());
            var other = masters.at(masters.standbys().getLast());
            var used = begin(standby);
            var first = token(Await.until(
                    "the standby forwards",
                    () -> finish(other, used, "shop"),
                    response -> response.statusCode() != 503));
            var open = begin(masters.at(leader));

            // when
            masters.end(leader);
            var next = masters.at(masters.standbys().getFirst());

            // then
            token(Await.until(
                    "the standby forwards",
                    () -> finish(next, open, "shop"),
                    response -> response.statusCode() != 503));
            assertRejected(finish(next, used, "shop"), 409, "already used");
            assertThat(status(next, first, "POST", "/logout", "")).isEqualTo(200);
        }
    }

    /** A cluster secret would also turn on TLS. */
    private MasterConfig withSharedSecret(MasterConfig config) {
        try {
            Files.copy(
                    data.resolve("secret"),
                    Files.createDirectories(config.dataDir()).resolve("secret"),
                    StandardCopyOption.COPY_ATTRIBUTES);
            return config.asking(identity()).withSettings(provider.settings());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
