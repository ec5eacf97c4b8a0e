package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.moorage.api.PluginId;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.LaunchPolicyReader;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import io.moorage.master.login.FakeProvider;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.restore.FileRestore;
import io.moorage.master.server.HttpConfig;
import io.moorage.protocol.api.LoginApi;
import io.moorage.testing.Await;
import io.moorage.testing.LiveFiles;
import io.moorage.testing.Ports;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.KnownAuthorities;
import io.moorage.trust.RecoveryKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ClusterSettingsTest {
    private static final String SETTINGS = "/moorage/v1/settings";

    @TempDir
    Path data;

    @Test
    void shouldApplyAllValuesOrNoneWithoutARestartAndHideTheWebhook() throws IOException {
        var received = new CopyOnWriteArrayList<String>();
        var receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            received.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        var webhook =
                "http://127.0.0.1:%d/k4711".formatted(receiver.getAddress().getPort());
        try (var master = start("m", Map.of())) {
            var ops = Asker.basic(master, "ops");

            assertThat(set(ops, "bundle-quota", "1GB", "alert-webhook", "k4711"))
                    .startsWith("400")
                    .contains("'alert-webhook'")
                    .doesNotContain("k4711");
            assertThat(set(ops, "bundle-qota", "1GB")).startsWith("400").contains("bundle-quota");
            assertThat(set(ops)).startsWith("400");
            assertThat(set(Asker.basic(master, "ann"), "bundle-quota", "1GB")).startsWith("403");
            assertThat(Asker.basic(master, "ann").ask("GET", SETTINGS, "").statusCode())
                    .isEqualTo(403);
            assertThat(setting(ops, "bundle-quota").containsKey("changedAt")).isFalse();

            assertThat(set(ops, "bundle-quota", "1GB", "alert-webhook", webhook, "root-submissions", "false"))
                    .startsWith("200");
            assertThat(set(ops, "acme-directory", "https://127.0.0.1:1/")).startsWith("200");

            assertThat(ops.json("/moorage/v1/bundle-limits").getLong("quotaBytes"))
                    .isEqualTo(1L << 30);
            assertThat(ops.json("/moorage/v1/acme/challenges").getBoolean("automatic"))
                    .isTrue();
            assertThat(master.master
                            .kernel
                            .context()
                            .authority()
                            .rules()
                            .current()
                            .acls()
                            .root())
                    .isFalse();
            assertThat(ops.ask("GET", "/flags", "").body()).contains("\"root_submissions\":\"false\"");
            assertThat(ops.ask("POST", "/moorage/v1/alerts/test", "").body()).contains("\"delivered\":true");
            assertThat(received).contains("/k4711");
            assertThat(ops.ask("GET", SETTINGS, "").body()).contains("hidden").doesNotContain("k4711");

            ops.ask("POST", SETTINGS, "{\"unset\": [\"alert-webhook\"]}");
            assertThat(ops.json("/moorage/v1/alerts").getBoolean("enabled")).isFalse();
        } finally {
            receiver.stop(0);
        }
        try (var files = LiveFiles.walk(data)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                assertThat(LiveFiles.read(file).contains("k4711"))
                        .as("%s", file)
                        .isFalse();
            }
        }
    }

    @Test
    void shouldLetTheNewestChangeWinAcrossRestartsAndARestore() throws Exception {
        var backup = data.resolve("backup");
        try (var master = start("m", Map.of("backup-keep", "5", "history-days", "7", "bundle-max", "2GB"))) {
            var ops = Asker.basic(master, "ops");
            awaitStored(ops, "backup-keep");
            set(ops, "history-days", "90", "bundle-max", "3GB");
        }

        // One flag is removed, one is unchanged, and one is edited.
        try (var master = start("m", Map.of("history-days", "7", "bundle-max", "4GB"))) {
            var ops = Asker.basic(master, "ops");
            assertThat(values(ops)).containsExactly("5", "90", "4GB");
            assertThat(setting(ops, "history-days").getString("warning")).contains("--history-days has no effect");
            awaitStored(ops, "bundle-max");
            RunningMaster.HTTP.send(
                    ops.request("POST", "/moorage/v1/backup", "").build(), HttpResponse.BodyHandlers.ofFile(backup));
        }

        var key = RecoveryKey.of(ClusterSecret.read(data.resolve("m/secret")));
        FileRestore.restore(backup, key, data.resolve("new"), Instant.now());

        try (var master = start("new", Map.of("backup-keep", "1"))) {
            assertThat(values(Asker.basic(master, "ops"))).containsExactly("5", "90", "4GB");
        }
    }

    @Test
    void shouldKeepTheWebhookWhenTheSecretIsReplaced() throws IOException {
        try (var master = start("m", Map.of())) {
            set(Asker.basic(master, "ops"), "alert-webhook", "http://127.0.0.1:1/k4711");
        }
        Files.delete(data.resolve("m/secret"));

        try (var master = start("m", Map.of())) {
            var alerts = Asker.basic(master, "ops").json("/moorage/v1/alerts");
            assertThat(alerts.getBoolean("enabled")).isTrue();
        }
    }

    @Test
    void shouldKeepTheSettingsWhenAMasterWithOtherFlagsTakesOver() throws Exception {
        var addresses = Stream.generate(Ports::masterAddress)
                .limit(3)
                .map(MasterAddress::parse)
                .toList();
        var masters = new ArrayList<RunningMaster>();
        try {
            for (var address : addresses) {
                var config = config("m" + address.port(), Map.of("backup-keep", String.valueOf(masters.size() + 1)))
                        .listeningOn(HttpConfig.on(address.host(), address.port()));
                masters.add(new RunningMaster(Master.start(config.among(addresses))));
            }
            var leader = awaitLeader(masters);
            var ops = Asker.basic(leader, "ops");
            awaitStored(ops, "backup-keep");
            assertThat(set(ops, "history-days", "90", "alert-webhook", "http://127.0.0.1:1/k4711"))
                    .startsWith("200");
            var before = values(ops);
            var key = leader.master.kernel.resources().storeKeys().currentId();
            Await.eventually(
                    "all masters have the key of the webhook",
                    () -> masters.stream()
                            .allMatch(master ->
                                    master.master.kernel.resources().storeKeys().has(key)));

            leader.close();
            masters.remove(leader);

            var next = Asker.basic(awaitLeader(masters), "ops");
            assertThat(values(next)).isEqualTo(before).contains("90");
            assertThat(setting(next, "backup-keep").getString("warning")).contains("no effect");
            assertThat(next.json("/moorage/v1/alerts").getBoolean("enabled")).isTrue();
        } finally {
            masters.forEach(RunningMaster::close);
        }
    }

    @Test
    void shouldKeepProtectionsAndTimeoutsWithoutTheirFlags() throws IOException {
        var open = RunningMaster.config(data, Map.of());
        var flags = Map.of(
                "authenticate", "true",
                "agent-reregister-timeout", "600",
                "allow-http", "relay=https://hooks.invalid/",
                "oidc-issuer", "https://idp.invalid",
                "oidc-client-id", "moorage");
        try (var master = RunningMaster.start(open.withSettings(flags))) {
            Await.eventually("the flags are stored", master::hasStoredSettings);
        }

        try (var master = RunningMaster.start(open)) {
            var kernel = master.master.kernel;
            assertThat(master.get("/moorage/v1/state").statusCode()).isEqualTo(401);
            assertThat(master.get(LoginApi.GET_LOGIN_METHODS.url()).body()).contains("true");
            assertThat(kernel.context().loop().config().agentReregisterTimeout())
                    .hasMinutes(10);
            assertThat(kernel.plugins().host().outbound().allowedFor(new PluginId("relay")))
                    .contains("hooks.invalid");
        }
    }

    @Test
    void shouldKeepTheRulesWithoutTheirFlags() throws IOException {
        var acls = RuleContent.parse(RuleKind.ACLS, "{\"permissive\": false}", Optional.empty());
        var groups = RuleContent.parse(RuleKind.OIDC_GROUPS, FakeProvider.GROUPS_FILE, Optional.empty());
        var policy = RuleContent.parse(RuleKind.LAUNCH_POLICY, "{\"roles\": {\"blue\": {}}}", Optional.empty());
        var passwords = RuleContent.parse(RuleKind.CREDENTIALS, "spark hunter2", Optional.empty());
        var open = RunningMaster.config(data, Map.of());
        var flagged = new IdentityConfig(
                false,
                false,
                false,
                passwords.credentials(),
                Acls.parse(acls.text()),
                Optional.empty(),
                LaunchPolicyReader.read(policy.text()),
                List.of(passwords, acls, policy, groups));
        try (var master = RunningMaster.start(open.asking(flagged))) {
            Await.eventually(
                    "the flags are stored",
                    () -> master.master.kernel.decided().rules().files().containsKey(RuleKind.CREDENTIALS.key()));
        }

        try (var master = RunningMaster.start(open)) {
            var rules = master.master.kernel.context().authority().rules();
            assertThat(rules.current().launchPolicy()).isEqualTo(flagged.launchPolicy());
            assertThat(rules.current().credentials().principals()).containsExactly("spark");
            assertThat(rules.current().acls().permissive()).isFalse();
            assertThat(rules.groups().groups()).containsKey("ops");
        }
    }

    @Test
    void shouldSayWhatAChangeNeedsAndRejectAConflict() throws IOException {
        try (var master = start("m", Map.of())) {
            var ops = Asker.basic(master, "ops");

            assertThat(set(ops, "agent-ping-timeout", "5")).startsWith("200").contains("Restart the leader");
            assertThat(set(ops, "oidc-issuer", "https://idp.invalid"))
                    .startsWith("400")
                    .contains("oidc-client-id");
            assertThat(set(ops, "tls-min-version", "1.2")).startsWith("400").contains("--cluster-secret");
            assertThat(set(ops, "oidc-client-secret", "k4711")).startsWith("200");
            assertThat(ops.ask("GET", SETTINGS, "").body()).doesNotContain("k4711");
        }
    }

    @Test
    void shouldKeepTheSettingsOfTlsWithoutTheirFlags() throws IOException {
        var secret = ClusterSecret.create(data.resolve("cluster.secret"));
        var secure = RunningMaster.config(data.resolve("m"), Map.of())
                .asking(IdentityConfig.OPEN.with(data.resolve("cluster.secret")));
        var flags = Map.of("tls-min-version", "1.2", "certificate-ttl", "1d");
        try (var master = RunningMaster.start(secure.withSettings(flags))) {
            Await.eventually("the flags are stored", master::hasStoredSettings);
        }

        try (var master = RunningMaster.start(secure)) {
            var authority = Authority.of(secret).certificate();
            var sockets = new KnownAuthorities(Set.of(Certificates.fingerprint(authority)), InstantSource.system())
                    .context()
                    .getSocketFactory();
            Await.eventually("a handshake with TLS 1.2 shows a certificate for one day", () -> {
                try (var socket = (SSLSocket) sockets.createSocket("127.0.0.1", master.port())) {
                    socket.setEnabledProtocols(new String[] {"TLSv1.2"});
                    var presented = (X509Certificate) socket.getSession().getPeerCertificates()[0];
                    return presented
                            .getNotAfter()
                            .toInstant()
                            .isBefore(Instant.now().plus(Duration.ofDays(1)));
                } catch (IOException notYet) {
                    return false;
                }
            });
        }
    }

    private static RunningMaster awaitLeader(List<RunningMaster> masters) {
        Await.eventually("a master leads", () -> masters.stream().anyMatch(ClusterSettingsTest::leads));
        return masters.stream().filter(ClusterSettingsTest::leads).findFirst().orElseThrow();
    }

    private static boolean leads(RunningMaster master) {
        return master.master.kernel.context().loop().published().leads();
    }

    private RunningMaster start(String directory, Map<String, String> flags) throws IOException {
        return RunningMaster.start(config(directory, flags));
    }

    private MasterConfig config(String directory, Map<String, String> flags) throws IOException {
        var acls = Acls.parse("""
                {"manage_tokens": [{"principals": {"values": ["ann"]}, "token_principals": {"type": "NONE"}}]}""");
        return RunningMaster.config(data.resolve(directory), Map.of())
                .asking(IdentityConfig.asking(Credentials.parse("ops opssecret\nann annsecret"), acls))
                .withSettings(flags);
    }

    private static void awaitStored(Asker ops, String name) {
        Await.eventually(
                "the flag is stored",
                () -> String.valueOf(setting(ops, name).getString("changedBy")).startsWith("flag on "));
    }

    private static List<String> values(Asker ops) {
        return Stream.of("backup-keep", "history-days", "bundle-max")
                .map(name -> String.valueOf(setting(ops, name).getString("value")))
                .toList();
    }

    private static JsonObject setting(Asker ops, String name) {
        return ops.json(SETTINGS).getJsonArray("settings").stream()
                .map(JsonObject.class::cast)
                .filter(setting -> setting.getString("name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String set(Asker caller, String... namesAndValues) {
        var values = new JsonObject();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        var response = caller.ask("POST", SETTINGS, JsonObject.of("set", values).encode());
        return response.statusCode() + " " + response.body();
    }
}
