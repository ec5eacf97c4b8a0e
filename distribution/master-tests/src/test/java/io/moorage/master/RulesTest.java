package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.hosting.link.ToHost;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import io.moorage.master.identity.Tokens;
import io.moorage.master.restore.FileRestore;
import io.moorage.testing.Await;
import io.moorage.testing.LiveFiles;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import io.moorage.wire.Encoding;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class RulesTest {
    private static final String RULES = "/moorage/v1/rules";
    private static final String STATE = "/moorage/v1/weights";

    @TempDir
    Path data;

    @Test
    void shouldReplaceAllFilesOrNoneAndShowNoPassword() throws IOException {
        try (var master = Asker.start(data, Acls.NONE, "ops", "ann")) {
            var ops = Asker.basic(master, "ops");
            var events = stream(ops);
            var credentials = "ops opssecret\nbob hunter2";

            var bad = apply(ops, "credentials", credentials, "acls", "{\n\"run_task\": []}");
            assertThat(bad).startsWith("400").contains("'acls'", "Line 2", "run_task");
            assertThat(apply(ops, "credentials", credentials, "dryRun", true)).startsWith("200");
            assertThat(apply(ops, "credentials", credentials, "ifVersion", 7)).startsWith("409");
            assertThat(apply(ops, "acls", " ".repeat(512 << 10) + "{}"))
                    .startsWith("400")
                    .contains("512 KiB");
            assertThat(apply(ops, "credentials", "\n")).startsWith("400").contains("the file is empty");
            assertThat(apply(ops, "credentials", "{}", "dryRun", true)).startsWith("200");
            assertThat(ops.ask("POST", RULES + "/reload", "").body()).contains("without a file");
            assertThat(status(Asker.basic(master, "ann"))).isEqualTo(200);

            assertThat(apply(ops, "credentials", credentials, "ifVersion", 0)).startsWith("200");

            assertThat(status(Asker.basic(master, "ann"))).isEqualTo(401);
            assertThat(status(Asker.basic(master, "bob", "hunter2"))).isEqualTo(200);
            assertThat(status(Asker.basic(master, "bob", "opssecret"))).isEqualTo(401);
            assertThat(ops.ask("GET", RULES, "").body())
                    .contains("\"version\":1", "\"principals\":2", "[\"bob\",\"ops\"]")
                    .doesNotContain("salt", "pbkdf2", "hunter2");
            try (var lines = events.body()) {
                assertThat(lines.filter(line -> line.contains("RulesChanged"))
                                .findFirst()
                                .orElseThrow())
                        .doesNotContain("credentials", "content");
            }
        }
        assertThat(data.resolve("audit.log")).content().containsPattern("\"who\":\"ops\".*/rules.*credentials.*200");
        try (var files = LiveFiles.walk(data)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                assertThat(LiveFiles.read(file).contains("hunter2"))
                        .as("%s", file)
                        .isFalse();
            }
        }
    }

    @Test
    void shouldKeepTheProtectionThatAPartialFileDoesNotName() throws IOException {
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            var ops = Asker.basic(master, "ops");
            apply(ops, "launchPolicy", "{\"protect_services\": {}}");

            assertThat(apply(ops, "launchPolicy", "{\"roles\": {\"shop\": {}}}"))
                    .contains("\"kept\":[\"protect_services\"]");
            assertThat(ops.ask("GET", RULES, "").body()).contains("protect_services", "shop");

            assertThat(apply(ops, "launchPolicy", "{\"protect_services\": false}"))
                    .startsWith("200");
            assertThat(ops.ask("GET", RULES, "").body()).contains("shop").containsPattern("protect_services\\W+false");
        }
    }

    @Test
    void shouldAcceptTextsWithAByteOrderMarkAndOtherLineEnds() throws IOException {
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            var ops = Asker.basic(master, "ops");

            var response = apply(ops, "credentials", "\uFEFFbob pw\r\nops opssecret\r", "acls", "\uFEFF{\r\n}");

            assertThat(response).startsWith("200");
            assertThat(status(Asker.basic(master, "bob", "pw"))).isEqualTo(200);
            assertThat(ops.ask("GET", RULES, "").body()).contains("\"text\":\"{\\n}\"");
        }
    }

    @Test
    void shouldEndOnlyTheStreamsThatLoseAccessAndLetTheSecretRepairALockOut() throws Exception {
        try (var master = Asker.start(data, Acls.NONE, "ops", "ann", "bob", "eve");
                var kept = subscribe(master, "bob", "blue");
                var denied = subscribe(master, "bob", "red")) {
            var ops = Asker.basic(master, "ops");
            var keptId = kept.awaitId();
            denied.awaitId();
            var removed = stream(Asker.basic(master, "ann"));
            var restricted = stream(Asker.basic(master, "bob"));
            var unaffected = stream(Asker.basic(master, "eve"));
            var acls = """
                    {"register_frameworks": [{"principals": {"values": ["bob"]}, "roles": {"values": ["blue"]}},
                                             {"principals": {"values": ["bob"]}, "roles": {"type": "NONE"}}],
                     "manage_tokens": [{"principals": {"values": ["bob"]}, "token_principals": {"type": "NONE"}}]}""";

            assertThat(apply(ops, "acls", acls, "credentials", "ops opssecret\nbob bobsecret\neve evesecret"))
                    .startsWith("200");

            assertThatThrownBy(() -> removed.body().count()).isInstanceOf(UncheckedIOException.class);
            assertThatThrownBy(() -> restricted.body().count()).isInstanceOf(UncheckedIOException.class);
            Await.eventually("the denied framework is disconnected", denied.ended::isDone);
            assertThat(kept.call("{\"framework_id\":{\"value\":\"%s\"},\"type\":\"REVIVE\"}".formatted(keptId))
                            .statusCode())
                    .isEqualTo(202);
            assertThat(apply(Asker.basic(master, "bob"), "acls", "{}")).startsWith("403");
            assertThat(apply(ops, "launchPolicy", "{}")).startsWith("200");
            try (var lines = unaffected.body()) {
                assertThat(lines.filter(line -> line.contains("RulesChanged")).limit(2))
                        .hasSize(2);
            }

            assertThat(apply(ops, "acls", "{\"permissive\": false}")).startsWith("200");
            assertThat(apply(ops, "acls", "{}")).startsWith("403");
            assertThat(apply(owner(master), "acls", "{\"permissive\": true}")).startsWith("200");
            assertThat(apply(ops, "acls", "{}")).startsWith("200");
        }
    }

    @Test
    void shouldRestoreTheStoredRulesOverTheFlagsAndChangeThemDuringTheHold() throws Exception {
        var acls = "{\"view_flags\": [{\"principals\": {\"values\": [\"bob\"]}, \"flags\": {\"type\": \"NONE\"}}]}";
        var policy = "{\"id_prefixes\": {\"red\": [\"reserved\"]}}";
        var backup = data.resolve("backup");
        try (var master = Asker.start(data.resolve("old"), Acls.NONE, "ops", "ann")) {
            var ops = Asker.basic(master, "ops");
            assertThat(apply(ops, "credentials", "ops opssecret\nbob hunter2", "acls", acls, "launchPolicy", policy))
                    .startsWith("200");
            // The first request with the stored password, whose body must outlast the slow hash.
            assertThat(apply(ops, "acls", acls)).startsWith("200");
            RunningMaster.HTTP.send(
                    ops.request("POST", "/moorage/v1/backup", "").build(), HttpResponse.BodyHandlers.ofFile(backup));
        }
        assertThat(backup).content(StandardCharsets.ISO_8859_1).doesNotContain("hunter2");

        var key = RecoveryKey.of(ClusterSecret.read(data.resolve("old/secret")));
        FileRestore.restore(backup, key, data.resolve("new"), Instant.now());

        try (var master = Asker.start(data.resolve("new"), Acls.NONE, "ops", "ann")) {
            var ops = Asker.basic(master, "ops");
            var bob = Asker.basic(master, "bob", "hunter2");
            assertThat(ops.ask("GET", RULES, "").body()).contains("\"version\":2", "reserved");
            assertThat(status(Asker.basic(master, "ann"))).isEqualTo(401);
            assertThat(status(bob)).isEqualTo(200);
            assertThat(bob.ask("GET", "/flags", "").statusCode()).isEqualTo(403);

            assertThat(apply(ops, "credentials", "ops opssecret", "ifVersion", 2))
                    .startsWith("200");
            assertThat(status(bob)).isEqualTo(401);
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldDisconnectAPluginHostThatLosesItsRightButNotOneWhoseTokenExpires() throws Exception {
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            var ops = Asker.basic(master, "ops");
            var brief = issue(ops, "ann", 5);
            var revoked = issue(ops, "eve", 600);
            try (var expiring = host(master, "a", brief);
                    var denied = host(master, "b", issue(ops, "bob", 600));
                    var withdrawn = host(master, "c", revoked)) {
                Await.eventually(
                        "the token expires", () -> status(Asker.bearer(master, brief.getString("token"))) == 401);

                assertThat(apply(ops, "acls", """
                        {"manage_plugins": [{"principals": {"values": ["bob"]}, "plugins": {"type": "NONE"}}]}""")).startsWith("200");
                assertThat(denied.closed.get()).contains("no longer authorized");
                assertThat(withdrawn.closed).isNotDone();

                ops.ask("DELETE", "/moorage/v1/tokens/" + revoked.getString("id"), "");
                assertThat(withdrawn.closed.get()).contains("revoked");
                assertThat(expiring.closed).isNotDone();
            }
        }
    }

    @Test
    void shouldAuditOnlyTheDenialOfAContainerCallThatIsAlreadyRunning() throws IOException {
        try (var tenants = new TwoTenants(data)) {
            var call = "{\"frameworkId\":\"%s\",\"taskId\":\"%s\",\"running\":true}";
            var path = "/moorage/v1/access/container";
            assertThat(tenants.ops
                            .ask("POST", path, call.formatted(tenants.redId, "granted"))
                            .statusCode())
                    .isEqualTo(200);
            assertThat(tenants.blue
                            .ask("POST", path, call.formatted(tenants.redId, "denied"))
                            .statusCode())
                    .isEqualTo(403);
        }
        assertThat(data.resolve("audit.log")).content().contains("denied").doesNotContain("granted");
    }

    private static JsonObject issue(Asker who, String principal, int ttlSeconds) {
        var request = JsonObject.of("principal", principal, "ttlSeconds", ttlSeconds, "admin", true);
        return new JsonObject(
                who.ask("POST", "/moorage/v1/tokens", request.encode()).body());
    }

    private static FakeHost host(RunningMaster master, String id, JsonObject token) {
        var host = FakeHost.bearing(master.port(), id, token.getString("token"));
        host.await(ToHost.Welcome.class);
        return host;
    }

    @Test
    void shouldLetTheSecretRepairALockOutWithoutAuthentication() throws IOException {
        try (var master = RunningMaster.start(data, Map.of())) {
            var anybody = Asker.nobody(master);
            assertThat(apply(anybody, "acls", "{\"permissive\": false}")).startsWith("200");
            assertThat(apply(anybody, "acls", "{}")).startsWith("403");

            assertThat(apply(owner(master), "acls", "{}")).startsWith("200");
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldKeepTheRulesAcrossMastersUntilAFileIsEditedLater() throws IOException {
        var file = Files.writeString(data.resolve("credentials"), "ops opssecret\nann annsecret");
        try (var masters = new SeveralMasters(data, place -> Map.of(), config -> config.asking(identity(file)))) {
            var first = masters.leader();
            var standbys = masters.standbys();
            var ops = Asker.basic(masters.at(first), "ops");
            Await.eventually(
                    "every master is known", () -> apply(ops, "acls", "{}").startsWith("200"));
            masters.end(standbys.getFirst());
            assertThat(apply(ops, "credentials", "ops opssecret\nbob bobsecret"))
                    .startsWith("200");

            // A master that missed the change starts with the old file, and the leader fails.
            masters.start(standbys.getFirst());
            masters.end(first);
            standbys.forEach(place -> awaitOnly(masters.at(place), "bob", "ann"));
            assertThat(Asker.basic(masters.at(masters.leader()), "ops")
                            .ask("GET", RULES, "")
                            .body())
                    .contains("differs from the rules in force");

            // The file is edited and the masters restart, but one stays down.
            Files.writeString(file, "ops opssecret\neve evesecret");
            standbys.forEach(masters::end);
            for (var place : standbys) {
                masters.start(place);
            }
            awaitOnly(masters.at(standbys.getFirst()), "eve", "bob");
            masters.start(first);
            awaitOnly(masters.at(first), "eve", "bob");

            Files.writeString(file, "ops opssecret\nbroken");
            var admin = Asker.basic(masters.at(first), "ops");
            assertThat(admin.ask("POST", RULES + "/reload", "").body()).contains(file.toString(), "Line 2");
            Files.writeString(file, "ops opssecret\nann annsecret");
            assertThat(admin.ask("POST", RULES + "/reload", "").statusCode()).isEqualTo(200);
            standbys.forEach(place -> awaitOnly(masters.at(place), "ann", "eve"));
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldSendACallerToAnotherMasterIfItCannotValidateTheCredentials() throws IOException {
        var file = Files.writeString(data.resolve("credentials"), "ops opssecret");
        try (var masters = new SeveralMasters(data, place -> Map.of(), config -> config.asking(identity(file)))) {
            var ops = Asker.basic(masters.at(masters.leader()), "ops");

            masters.standbys().forEach(masters::end);

            var response = Await.until(
                    "the master is cut off",
                    () -> ops.ask("GET", STATE, ""),
                    last -> last.body().contains("cannot validate"));
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.body()).contains("\"tryAnotherMaster\":true");
        }
    }

    private static void awaitOnly(RunningMaster master, String admitted, String removed) {
        Await.eventually(
                "only '%s' is admitted".formatted(admitted),
                () -> status(Asker.basic(master, admitted)) == 200 && status(Asker.basic(master, removed)) == 401);
    }

    private static IdentityConfig identity(Path file) {
        try {
            var content = RuleContent.parse(RuleKind.CREDENTIALS, Files.readString(file), Optional.of(file));
            return new IdentityConfig(
                    true,
                    true,
                    true,
                    content.credentials(),
                    Acls.NONE,
                    Optional.empty(),
                    LaunchPolicy.NONE,
                    List.of(content));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Asker owner(RunningMaster master) throws IOException {
        return Asker.bearer(master, new Tokens(ClusterSecret.read(data.resolve("secret"))).ownersFrom(Instant.now()));
    }

    private static MesosFramework subscribe(RunningMaster master, String principal, String role) {
        var call = """
                {"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"f","role":"%s"}}}""".formatted(role);
        return MesosFramework.subscribe(
                master.port(),
                Encoding.JSON,
                call,
                Asker.basic(master, principal).authorization());
    }

    private static HttpResponse<Stream<String>> stream(Asker who) {
        return RunningMaster.HTTP
                .sendAsync(who.request("GET", "/moorage/v1/events", "").build(), HttpResponse.BodyHandlers.ofLines())
                .join();
    }

    private static String apply(Asker who, Object... fields) {
        var body = new JsonObject();
        for (int i = 0; i < fields.length; i += 2) {
            body.put((String) fields[i], fields[i + 1]);
        }
        var response = who.ask("POST", RULES, body.encode());
        return response.statusCode() + " " + response.body();
    }

    private static int status(Asker who) {
        return who.ask("GET", STATE, "").statusCode();
    }
}
