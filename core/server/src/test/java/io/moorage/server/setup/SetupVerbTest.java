package io.moorage.server.setup;

import static io.moorage.server.setup.TrialHost.ok;
import static io.moorage.server.setup.TrialHost.token;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.server.setup.host.HostService;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SetupVerbTest {
    @TempDir
    private Path directory;

    private TrialHost host;

    @BeforeEach
    void createHost() throws IOException {
        host = new TrialHost(directory.resolve("a host's files"));
    }

    private void markAsRun() throws IOException {
        host.write("var/lib/moorage/master/registry/log", "");
        host.write("var/lib/moorage/master/ports.json", "{}");
    }

    private JsonNode otherCluster() throws IOException {
        return ok(new TrialHost(directory.resolve("other")).setup("master", "--invite=master,agent", "-ojson"))
                .json();
    }

    private void assertRejected(String message, String... arguments) throws IOException {
        Files.createDirectories(host.root);
        var before = host.checksums();
        var result = host.setup(arguments);
        assertThat(result.exitCode()).isIn(1, 2);
        assertThat(result.errors()).contains(message);
        assertThat(host.checksums()).isEqualTo(before);
    }

    @Test
    void shouldTurnOnEveryProtectionAndSayWhatToRun() throws IOException {
        var result = ok(host.setup("master", "agent", "ingress"));

        assertThat(host.config("master")).containsKeys("cluster-secret", "protect-services", "archive", "backups");
        assertThat(host.config("agent").get("text-attribute")).asString().matches("platform=linux/(amd64|arm64)");
        assertThat(host.config("ingress")).containsKey("credential");
        assertThat(host.config("agent")).doesNotContainKey("firewall");
        assertThat(Files.getPosixFilePermissions(host.root.resolve("etc/moor/cluster.secret")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(result.errors()).contains("only the copy that an agent on a second host keeps survives");
        assertThat(result.output())
                .contains(
                        "moor master --config '",
                        "host'\\''s",
                        ok(host.run("cluster", "recovery-key")).output().strip())
                .doesNotContain("--join");
    }

    @Test
    void shouldShowEveryFileInADryRunWithoutSecretsOrWrites() throws IOException {
        var plan = ok(host.setup(
                "master", "agent", "--alert-webhook=https://hooks.example.org/hidden", "--dry-run", "-ojson"));
        assertThat(host.root).doesNotExist();
        assertThat(host.root.resolveSibling("home")).doesNotExist();

        ok(host.setup("master", "agent"));

        assertThat(plan.json().findValuesAsText("path"))
                .containsAll(host.checksums().keySet());
        assertThat(plan.output()).contains("protect-services=true").doesNotContain("hidden", "moorage-cluster-secret");
    }

    @Test
    void shouldKeepEarlierFlagsAndEditsWhenRepeatedWithoutArguments() throws IOException {
        ok(host.setup("master", "agent", "--no-firewall", "--set=agent.task-log-max=5MB"));
        Files.writeString(host.configFile("agent"), "# our rack\nattributes = rack:r1\n", StandardOpenOption.APPEND);
        var before = host.checksums();

        var again = ok(host.setup());

        assertThat(host.checksums()).isEqualTo(before);
        assertThat(again.output()).doesNotContain("Wrote", "--join", "recovery key");
        assertThat(ok(host.setup("-ojson")).json().has("recoveryKey")).isFalse();
        assertThat(host.config("master")).containsEntry("protect-services", "false");
        assertThat(host.config("agent")).containsEntry("firewall", "false");
    }

    @Test
    void shouldPrintTheRecoveryKeyWhenAFailedSetupIsCompleted(@TempDir Path shared) throws IOException {
        var obstacle = Files.createSymbolicLink(shared.resolve("mount"), shared.resolve("missing"));
        var store = "--store=" + obstacle.resolve("store");
        assertThat(host.setup("master", store).exitCode()).isNotZero();
        assertThat(host.configFile("master")).exists();
        Files.delete(obstacle);

        assertThat(ok(host.setup("master", store)).output()).contains("moorage-recovery-");
        assertThat(ok(host.setup()).output()).doesNotContain("moorage-recovery-");
    }

    @Test
    void shouldAddChangeAndRemoveFlagsLater() throws IOException {
        ok(host.setup("master", "--set=master.cluster=one", "--set=master.history-days=3"));

        ok(host.setup("--set=master.cluster=two", "--set=master.history-days=", "--set=master.backup-keep=5"));

        assertThat(host.config("master"))
                .containsEntry("cluster", "two")
                .containsEntry("backup-keep", "5")
                .doesNotContainKey("history-days");
    }

    @ParameterizedTest
    @CsvSource({
        "--set=master.history-day=3,Did you mean 'history-days'",
        "--set=master.history-days=many,Expected a number",
        "--set=history-days=3,after 'master.'",
        "--set=agent.ip=10.0.0.1,does not set up",
        "--ip=0.0.0.0,one IPv4 address",
        "--ip=10.0.0.256,one IPv4 address",
        "--store=,is empty",
        "--alert-webhook=chat.example.org/hook,http or https URL",
        "--acme-directory=letsencrypt,https:// URL",
        "--acme-email=ops,one address",
        "--set=master.backup-interval=soon,Expected a time",
        "--join=moor-master-1.abc,incomplete"
    })
    void shouldRejectBadInputBeforeWriting(String argument, String message) throws IOException {
        assertRejected(message, "master", argument);
    }

    @Test
    void shouldRejectAPortThatIsInUse() throws IOException {
        try (var web = new ServerSocket(host.httpPort, 1, InetAddress.getLoopbackAddress())) {
            assertRejected("cannot listen on 127.0.0.1:" + web.getLocalPort(), "master", "ingress");
        }
    }

    @Test
    void shouldNotStartASecondClusterWithAnAgentsToken() throws IOException {
        assertRejected("The tokens are for [agent]", "master", "agent", "--join", token(otherCluster(), "agent"));
        assertRejected("no token for an agent", "agent");
    }

    @Test
    void shouldNotJoinWithTheDataOfAnotherCluster() throws IOException {
        ok(host.setup("master", "agent"));
        var other = otherCluster();

        assertRejected("belongs to another cluster", "master", "--join", token(other, "master"));
        assertRejected("belongs to another cluster", "agent", "--join", token(other, "agent"));
    }

    @Test
    void shouldNotReplaceALostSecret() throws IOException {
        markAsRun();
        assertRejected("is missing", "master");
    }

    @Test
    void shouldNotTakeOverADirectoryThatOthersUse() throws IOException {
        otherCluster();
        assertRejected(
                "moor restore --from", "master", "--store=" + directory.resolve("other/root/var/lib/moorage/store"));
        assertRejected("has other files", "master", "--store=" + directory);
    }

    @Test
    void shouldChangeTheStoreOnlyOnceItsContentIsThere() throws IOException {
        ok(host.setup("master"));
        markAsRun();
        var shared = directory.resolve("shared");
        assertRejected("lacks the uploads and logs", "--store=" + shared);

        Files.move(host.root.resolve("var/lib/moorage/store"), shared);
        ok(host.setup("--store=" + shared));

        assertThat(host.config("master")).containsEntry("backups", shared.toString());
    }

    @Test
    void shouldKeepTheAddressAndTheOpenPortsOfAnExistingCluster() throws IOException {
        markAsRun();
        host.write("etc/moor/master.properties", "http=192.0.2.1:5050\r\n");
        ClusterSecret.create(host.root.resolve("etc/moor/cluster.secret"));

        assertRejected("knows this master as 192.0.2.1:5050", "--ip=192.0.2.2");
        assertRejected("no store yet");
        assertThat(ok(host.setup("--dry-run", "--store=" + directory.resolve("store")))
                        .output())
                .contains("http=192.0.2.1:5050", "backups=")
                .doesNotContain("protect-services");
    }

    @Test
    void shouldGiveAllServicesTheChosenAddress() {
        var plan = ok(host.setup(
                "--ip=192.0.2.7", "--set=ingress.http=127.0.0.1:0", "--set=ingress.https=127.0.0.1:0", "--dry-run"));

        assertThat(plan.output()).contains("http=192.0.2.7:5050", "ip=192.0.2.7", "master=https://192.0.2.7:5050");
    }

    @Test
    void shouldRejectLoopbackForAnAgentOfARemoteMaster() throws IOException {
        var remote = PinnedCluster.of(List.of("192.0.2.1:5050"), "unused");
        var token = Invitation.create(HostService.agent, ClusterSecret.random(), remote, Instant.EPOCH)
                .token();

        assertRejected("loopback", "agent", "--ip=127.0.0.1", "--dry-run", "--join", token);
    }

    @Test
    void shouldInstallTheS3PluginWhereTheMasterLooksForStores() throws IOException {
        host.shipS3Plugin();

        ok(host.setup("master", "--store", host.root + "/store", "--set=master.bundles=s3://bucket/prefix"));

        assertThat(host.root.resolve("var/lib/moorage/master/stores/s3.zip")).exists();
    }

    @Test
    void shouldTakeTheSettingsOfARestoredBackup() throws IOException {
        host.write("var/lib/moorage/master/registry/log", "");
        host.write("var/lib/moorage/master/restored/master.properties", "history-days=7\ndns=192.0.2.1:53\n");
        ClusterSecret.create(host.root.resolve("etc/moor/cluster.secret"));

        ok(host.setup("master"));

        assertThat(host.config("master"))
                .containsEntry("history-days", "7")
                .doesNotContainKeys("dns", "protect-services");
    }

    @ParameterizedTest
    @ValueSource(strings = {"masters=127.0.0.1:1,127.0.0.1:11,127.0.0.1:21", "join=127.0.0.1:11"})
    void shouldNotGiveEachOfSeveralMastersItsOwnStore(String group) throws IOException {
        markAsRun();
        host.write("etc/moor/master.properties", group + "\n");
        ClusterSecret.create(host.root.resolve("etc/moor/cluster.secret"));

        assertRejected("must share one store", "master", "--dry-run");
        ok(host.setup("master", "--dry-run", "--store=" + directory.resolve("shared")));
        ok(host.setup("agent", "--dry-run"));
    }

    @Test
    void shouldKeepTheMastersOfAnAgentAndAnIngressBesideAMaster() throws IOException {
        var both = "https://127.0.0.1:1,https://127.0.0.1:" + host.masterPort;
        ok(host.setup("master", "agent", "ingress", "--set=agent.master=" + both, "--set=ingress.master=" + both));

        ok(host.setup());

        assertThat(host.config("agent")).containsEntry("master", both);
        assertThat(host.config("ingress")).containsEntry("master", both);
        assertThat(ok(host.setup(
                                "--dry-run",
                                "--set=master.http=127.0.0.1:21",
                                "--set=master.masters=127.0.0.1:11,127.0.0.1:21,127.0.0.1:31"))
                        .output())
                .contains("master=https://127.0.0.1:21,https://127.0.0.1:11,https://127.0.0.1:31\n")
                .doesNotContain(both);
    }

    @Test
    void shouldSayThatANewAddressOfAnIngressNeedsAToken() throws IOException {
        host.write("etc/moor/ingress.credential", "");
        host.write("var/lib/moorage/ingress/.moor/authorities/cluster.pem", "");

        assertThat(ok(host.setup("ingress")).errors()).isEmpty();
        assertThat(ok(host.setup("--ip=127.0.0.2")).errors()).contains("keeps the address", "--join");
    }

    @Test
    void shouldPutEveryHostIntoTheMeshAndMakeTheMastersAgentARelay() throws IOException {
        host.install("wg", "ip");

        var result = ok(host.setup("master", "agent", "ingress", "--mesh", "--invite=master,agent,ingress"));

        assertThat(host.config("master")).containsEntry("mesh-range", "10.213.0.0/16");
        assertThat(host.config("agent")).containsEntry("mesh", "true").containsEntry("plugin.mesh.relay", "true");
        assertThat(result.output())
                .containsPattern("moor setup master agent --join \\S+ --mesh")
                .containsPattern("moor setup agent --join \\S+ --mesh")
                .containsPattern("moor setup agent ingress --join \\S+ --join \\S+ --mesh");
    }

    @Test
    void shouldWarnOfAnIngressThatStaysOutsideTheMesh() throws IOException {
        host.install("wg", "ip");
        ok(host.setup("master", "agent", "ingress"));
        ok(host.setup("master", "--mesh"));

        assertThat(ok(host.setup("agent", "--mesh")).errors()).contains("protected services reject it");
    }

    @Test
    void shouldRejectAMeshThatCouldNotWork() throws IOException {
        assertThat(host.setup("master", "agent", "--mesh").errors()).contains("'wireguard-tools'");
        assertThat(host.setup("master", "ingress", "--mesh").errors()).contains("through an agent on its host");
        assertThat(host.setup("master", "--mesh", "--set=master.mesh-range=10.0.0.0/8")
                        .errors())
                .contains("a prefix from 16 to 24");
        assertThat(host.root).doesNotExist();
    }
}
