package io.moorage.server.setup;

import static io.moorage.server.setup.TrialHost.ok;
import static io.moorage.server.setup.TrialHost.token;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.master.backup.BackupCipher;
import io.moorage.master.stores.StoreDirectory;
import io.moorage.protocol.api.SetupApi;
import io.moorage.server.setup.host.HostService;
import io.moorage.testing.Await;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.OtherUser;
import io.moorage.testing.Ports;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.JoinToken;
import io.moorage.trust.RecoveryKey;
import io.moorage.trust.SetupToken;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Joins hosts to a master that {@code moor setup} has configured. */
@Tag("gate")
class SetupEndToEndTest {
    @TempDir
    private static Path directory;

    private static final List<MoorProcess> PROCESSES = new ArrayList<>();
    private static TrialHost first;
    private static JsonNode printed;

    @BeforeAll
    static void startFirstMaster() throws IOException {
        first = host("first");
        var acls = Files.writeString(directory.resolve("acls.json"), "{\"permissive\": true}");
        printed = ok(first.setup(
                        "master",
                        "--set=master.history-days=7",
                        "--set=master.acls=" + acls,
                        "--invite=master,ingress",
                        "-ojson"))
                .json();
        PROCESSES.add(first.start(printed.at("/services/0")));
        Await.until(
                "the master accepts the operator",
                () -> first.run("token", "list").exitCode() == 0
                        || !PROCESSES.getFirst().alive());
        assertThat(PROCESSES.getFirst().alive())
                .as(PROCESSES.getFirst().output())
                .isTrue();
        Await.until(
                "a repeated setup signs in", () -> !ok(first.setup()).output().contains("sign in, once"));
    }

    @AfterAll
    static void stop() {
        PROCESSES.forEach(MoorProcess::killHard);
    }

    private static TrialHost host(String name) throws IOException {
        return new TrialHost(directory.resolve(name));
    }

    private static String invite(String service) throws IOException {
        return token(ok(first.setup("--invite=" + service, "-ojson")).json(), service);
    }

    @Test
    void shouldReviveNoRevokedTokenInARestore() throws IOException {
        // given a backup in the store and one in a file, which know three tokens
        var kept =
                ok(first.run("token", "create", "kept", "--role=red")).output().strip();
        var gone =
                ok(first.run("token", "create", "gone", "--role=red")).output().strip();
        ok(first.run("token", "create", "gone", "--renewing=monitoring"));
        var join = Invitation.parse(invite("agent"));
        var store = Path.of(first.config("master").get("backups"));
        var secret = first.root.resolve("etc/moor/cluster.secret");
        var key = Files.writeString(
                directory.resolve("key"),
                ok(first.run("cluster", "recovery-key")).output());
        var file = directory.resolve("backup").toString();
        Await.until("a backup", () -> first.run("backup").exitCode() == 0);
        ok(first.run("backup", file));

        // when
        ok(first.run("token", "revoke", "gone"));
        ok(first.run("token", "revoke", join.token()));
        var recoveryKey = RecoveryKey.of(ClusterSecret.read(secret));
        Await.retryingOn(NoSuchFileException.class).until("the store has the last revocation", () -> {
            var text = new StringBuilder();
            for (var object : new StoreDirectory(store).list()) {
                if (object.key().matches(".*/revoked/\\w+")) {
                    var bytes = Files.readAllBytes(store.resolve(object.key()));
                    text.append(new String(
                            new BackupCipher(recoveryKey).decrypt(object.key(), bytes), StandardCharsets.UTF_8));
                }
            }
            return text.toString().contains(JoinToken.parse(join.token()).id());
        });

        // then neither a master without the store nor one from the file knows them
        for (boolean fromStore : List.of(true, false)) {
            var data = directory.resolve("restored-" + fromStore).toString();
            ok(
                    fromStore
                            ? first.run(
                                    "restore",
                                    "--from=" + store,
                                    "--recovery-key=" + key,
                                    "--data=" + data,
                                    "--cluster-secret=" + secret)
                            : first.run("restore", file, "--data=" + data));
            var address = "127.0.0.1:" + Ports.freeForMaster();
            var service = Json.object().put("name", "restored").put("home", data + "-home");
            Files.createDirectory(Path.of(data + "-home"));
            var arguments = service.putArray("arguments")
                    .add("master")
                    .add("--data=" + data)
                    .add("--http=" + address)
                    .add("--cluster-secret=" + secret);
            if (!fromStore) {
                arguments.add("--backups=" + store);
            }
            var master = first.start(service);
            PROCESSES.add(master);
            var client = PinnedCluster.of(List.of(address), join.cluster().fingerprint())
                    .client(Invocation.ofThisProcess());
            Await.until(
                    "the restored master accepts the kept token",
                    () -> client.answers()
                                    && client.bearing(kept)
                                            .get("/moorage/v1/state")
                                            .ok()
                            ? ""
                            : "From the store: %s. Log:%n%s".formatted(fromStore, master.output()),
                    String::isEmpty);
            assertThat(client.bearing(gone).get("/moorage/v1/state").status()).isEqualTo(401);
            assertThat(ok(first.run("token", "list", "--master=https://" + address))
                            .output())
                    .contains("kept")
                    .doesNotContain("gone", JoinToken.parse(join.token()).id());
            master.killHard();
        }
    }

    @Test
    void shouldGiveTheSecretToOneHostWhichMayRepeatItsRequest() throws IOException {
        var token = invite("master");
        var id = "join." + SetupToken.parse(token).orElseThrow().id();
        assertThat(first.run("token", "list").output()).containsPattern(id + " +join:master +all +join");
        var host = host("invited");

        ok(host.setup("master", "--join", token, "--dry-run"));

        assertThat(host("late").setup("master", "--join", token).errors()).contains("Each master needs its own");
        assertThat(first.run("token", "list").output()).doesNotContain(id);
        ok(host.setup("master", "--join", token));
    }

    @Test
    void shouldRejectRevokedJoinTokensOfEveryKind() throws IOException {
        var secret = ClusterSecret.read(first.root.resolve("etc/moor/cluster.secret"));
        var cluster = Invitation.parse(token(printed, "master")).cluster();
        for (var service : HostService.values()) {
            var unlisted =
                    Invitation.create(service, secret, cluster, Instant.now()).token();

            ok(first.run("token", "revoke", unlisted));

            assertThat(host("revoked-" + service)
                            .setup(service.name(), "--join", unlisted)
                            .errors())
                    .contains("was revoked");
        }
        var token = ok(first.run("cluster", "token", "--master=127.0.0.1:" + first.masterPort))
                .output();
        ok(first.run("token", "revoke", "join." + JoinToken.parse(token).id()));
        assertThat(host("revoked").setup("agent", "--join", token).errors()).contains("was revoked");
    }

    @Test
    void shouldAddMastersThatStartTogetherWithTheSettingsOfTheFirst() throws IOException {
        for (var host : List.of(host("second"), host("third"))) {
            var result = ok(host.setup("master", "--join", invite("master") + "\r\n", "-ojson"))
                    .json();
            PROCESSES.add(host.start(result.at("/services/0")));
            assertThat(host.config("master"))
                    .doesNotContainKeys("history-days", "acls")
                    .containsEntry("backups", first.config("master").get("backups"));
        }
        assertThat(ok(first.run("rules", "show", "acls")).output()).contains("permissive");
        assertThat(ok(first.run("settings")).output()).containsPattern("history-days +7 ");

        Await.atMost(Duration.ofMinutes(3))
                .until(
                        "both are standbys",
                        () -> first.run("masters")
                                        .output()
                                        .lines()
                                        .filter(line -> line.contains("standby"))
                                        .count()
                                == 2);
    }

    @Test
    void shouldRejectAMasterWithoutTheSharedStore() throws IOException {
        var host = host("unmounted");

        var result = host.setup("master", "--store=" + host.root.resolve("empty"), "--join", token(printed, "master"));

        assertThat(result.errors()).contains("all masters must share it");
        assertThat(host.root).doesNotExist();
    }

    @Test
    void shouldGiveTheSecretOnlyForAValidTokenOfAMaster() throws IOException {
        var secret = ClusterSecret.read(first.root.resolve("etc/moor/cluster.secret"));
        var cluster = Invitation.parse(token(printed, "master")).cluster();
        var host = host("uninvited");
        var expired = Invitation.create(HostService.master, secret, cluster, Instant.EPOCH)
                .token();
        var relabeled = token(printed, "ingress").replace("moor-ingress", "moor-master");
        var request =
                ApiRequest.of(SetupApi.SET_UP_MASTER).with(new SetupApi.MasterJoin(token(printed, "ingress"), "key"));

        assertThat(host.setup("master", "--join", expired).errors()).contains("The token expired at 1970");
        assertThat(host.setup("master", "--join", relabeled).errors()).contains("not this cluster's setup token");
        assertThat(cluster.client(Invocation.ofThisProcess()).send(request).status())
                .isEqualTo(403);
        assertThat(host.root).doesNotExist();
    }

    @Test
    void shouldAdmitAnIngressOnceAndAgainAfterARevocation() throws IOException {
        var host = host("ingress");
        ok(host.setup("ingress", "--join", token(printed, "ingress")));
        var before = host.checksums();

        ok(host.setup("--join", token(printed, "ingress")));
        assertThat(host.checksums()).isEqualTo(before);
        assertThat(first.run("rules", "show", "launch-policy").output()).containsOnlyOnce("127.0.0.1");
        assertThat(first.run("rules").output()).doesNotContain("Warning");

        ok(first.run("token", "revoke", "ingress-127.0.0.1"));
        var proxy = host.start(ok(host.setup("--join", token(printed, "ingress"), "-ojson"))
                .json()
                .at("/services/0"));
        PROCESSES.add(proxy);
        Await.until("the proxy has its routes", proxy::output, output -> output.contains("Proxy listening"));
    }

    @Test
    void shouldKeepEveryTeamOfSeveralThatAreAddedAtOnce() throws Exception {
        var names = List.of("red", "green", "blue", "black");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var added = names.stream()
                    .map(name -> threads.submit(() -> first.run("team", "add", name)))
                    .toList();
            for (var result : added) {
                ok(result.get());
            }
        }

        assertThat(first.run("rules", "show", "launch-policy").output()).contains(names);
    }

    @Test
    void shouldConnectALaptopWithOneLine() throws IOException {
        var line = ok(first.run("team", "add", "shop", "--host", "shop.example.org"))
                .output()
                .strip();
        var words = line.substring("moor ".length());
        var laptop = host("laptop");

        assertThat(laptop.run(words.replaceFirst("[0-9a-f]{64}", "0".repeat(64)).split(" ", -1))
                        .errors())
                .contains("not trusted");
        assertThat(laptop.run((words + "x").split(" ", -1)).errors()).contains("Cannot connect with this token");
        assertThat(laptop.root.resolveSibling("home")).doesNotExist();
        ok(laptop.run(words.split(" ", -1)));

        ok(laptop.run("masters"));
        assertThat(laptop.run("team", "add", "other").exitCode()).isEqualTo(1);
        assertThat(first.run("team", "add", "shop-eu").errors())
                .contains("Its IDs cannot be reserved", "overlaps prefix '/shop'", "--id-prefix");
        ok(first.run("team", "add", "shop-eu", "--id-prefix", "europe"));
        ok(first.run("team", "add", "shop-eu"));
        assertThat(first.run("rules", "show", "launch-policy").output())
                .contains("europe", "shop.example.org", "protect_services");
    }

    @Test
    @Tag("root")
    void shouldServeTheProgramToNoRevokedToken() throws Exception {
        // given
        var join = Invitation.parse(invite("agent"));
        Callable<String> download = () -> OtherUser.curl(
                URI.create("%s/moorage/v1/cluster/program?cpu=none"
                        .formatted(join.cluster().masters().getFirst())),
                "-k",
                "-H",
                "x-moor-join-token: " + join.token());
        assertThat(download.call()).startsWith("409");

        // when
        ok(first.run("token", "revoke", join.token()));

        // then
        assertThat(download.call()).startsWith("403").contains("revoked");
    }
}
