package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Installations;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code moor pool check} against a master with a mesh that runs from a release. The rented machine is a network namespace that sees neither Java nor
 * Moorage nor Docker, and runs the real startup script. Only {@code apt-get} and {@code systemd-run} are stand-ins.
 */
@Tag("full")
@Tag("root")
@Tag("hosts")
@Tag("python")
@Tag("wireguard")
@Tag("scenarios")
class PoolCheckTest {
    private static final String MASTER = CabledHosts.MASTER + ":5050";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<MoorProcess> servers = new ArrayList<>();
    private CabledHosts namespaces;
    private FileCloud cloud;
    private TestHost office;

    @BeforeEach
    void start() throws Exception {
        namespaces = new CabledHosts("machine");
        // The script looks up the default route. It leads to the office, which has no way out.
        CabledHosts.run(
                "nsenter", "--net=" + namespace("machine"), "ip", "route", "add", "default", "via", CabledHosts.MASTER);
        var home = Files.createDirectories(directory.resolve("office"));
        office = new TestHost(
                "office",
                CabledHosts.MASTER,
                namespace("master"),
                home,
                Map.of(
                        "PATH",
                        directory.resolve("release") + ":" + System.getenv("PATH"),
                        "MOOR_NO_CACHE",
                        "1",
                        "MOOR_JAVA_OPTS",
                        "-Xmx512m -XX:TieredStopAtLevel=1",
                        "MOOR_MASTER",
                        "https://" + MASTER));
        createRelease();
        createCloud();
        office.output("moor cluster init");
        servers.add(office.start(
                "master",
                "moor master --http %s --cluster-secret .moor/cluster.secret --data master --mesh-range 10.213.0.0/16"
                        .formatted(MASTER)));
        servers.add(office.start(
                "agent",
                "moor agent --master https://%s --cluster-secret .moor/cluster.secret --data agent --ip %s --runtime process --mesh"
                        .formatted(MASTER, office.address())));
        office.await("cat master.log", "listening");
        office.output("moor token create operator --admin --save; moor cluster authority >ca.pem");
        office.await("curl -sS -i --cacert ca.pem https://%s/moorage/v1/ready".formatted(MASTER), " 200 ");
        office.await("moor agents; cat agent.log", "0 direct");
    }

    private void createRelease() throws IOException {
        Installations.link(directory.resolve("linked"));
        office.with("JAVA_HOME", System.getProperty("java.home"))
                .output("""
                cp -RL ../linked ../release
                %1$s/link-runtime.sh %1$s/target/runtime
                cp -R %1$s/target/runtime ../release
                echo key >../release/operator.key
                """.formatted(AuthorShell.ROOT.resolve("distribution/archive")));
    }

    private void createCloud() throws IOException {
        var root = directory.resolve("cloud");
        cloud = new FileCloud(root);
        cloud.script("bin/apt-get", """
                echo "$*" >>%1$s/apt.log
                [ "$(wc -l <%1$s/apt.log)" != 1 ] || { echo 'Could not get the lock.' >&2; exit 100; }
                """.formatted(root));
        cloud.script("bin/systemd-run", """
                while [ "$1" != -- ]; do case $1 in --setenv=*) export "${1#*=}" ;; esac; shift; done
                shift
                ls -A /usr/local/lib/moorage/from-masters >%s/installed
                exec "$@"
                """.formatted(root));
        cloud.script("boot", """
                exec nsenter --net=%s unshare --mount env -i PATH=%s/bin:/usr/sbin:/usr/bin MOOR_NO_CACHE=1 sh -ec '
                  for hidden in /usr/local /usr/lib/jvm /var/lib /var/cache /var/tmp /run %s; do mount -t tmpfs none $hidden; done
                  exec sh "$0"' "$1"
                """.formatted(namespace("machine"), root, directory.resolve("release")));
        cloud.script(
                "halt",
                "ip netns pids %s | xargs -r kill -9"
                        .formatted(namespace("machine").getFileName()));
    }

    @AfterEach
    void stop() throws Exception {
        servers.forEach(MoorProcess::killHard);
        Keepers.endBelow(directory);
        namespaces.close();
    }

    @Test
    @Timeout(1200)
    void shouldProveAStockMachineAndNameEachStepThatFails() throws Exception {
        assertFails("deny-list", "step 'account'", "'machines.list'");
        assertFails("deny-create", "step 'rent'", "'machines.create'");
        assertFails("sold-out", "step 'rent'", "Sold out");

        var passed = check("[process]");
        System.out.println(passed.output());

        assertThat(passed.output())
                .as(this::bootLog)
                .contains("type 'small'", "A task runs on it", "through the mesh", "Pool 'burst' works");
        assertThat(passed.exitCode()).isZero();
        assertThat(directory.resolve("cloud/apt.log")).content().contains("install curl nftables", "wireguard-tools");
        assertThat(directory.resolve("cloud/installed"))
                .content()
                .contains("runtime")
                .doesNotContain("operator.key");
        assertThat(cloud.ended()).hasSize(1);
        assertNothingIsLeft();
        assertOnlyATokenAndTheRightCpuGetTheProgram();

        // The machine lacks Docker, and then cannot be returned until the permission is granted.
        cloud.set("deny-delete", true);
        var failed = check("[process, docker]");
        System.out.println(failed.output());
        assertThat(failed.output())
                .contains("step 'join'", "runtime 'docker'", "step 'return'", "'machines.delete'", "still be billed");
        cloud.set("deny-delete", false);
        Outages.AWAIT_LONG.until(
                "the pool returns the machine", () -> cloud.running().isEmpty());
    }

    private void assertOnlyATokenAndTheRightCpuGetTheProgram() {
        var request =
                "curl -sS --cacert ca.pem -H \"x-moor-join-token: %s\" https://%s/moorage/v1/cluster/program?cpu=riscv64";
        assertThat(office.output(request.formatted("wrong", MASTER))).contains("join token is invalid");
        assertThat(office.output(
                        request.formatted("$(moor cluster token --master %s 2>/dev/null)".formatted(MASTER), MASTER)))
                .contains("its release is for the CPU");
    }

    private void assertFails(String fault, String... texts) throws IOException {
        cloud.set(fault, true);
        var result = check("[process]");
        System.out.println(result.output());
        cloud.set(fault, false);

        assertThat(result.output()).contains(texts);
        assertThat(result.exitCode()).isOne();
    }

    private void assertNothingIsLeft() throws IOException {
        assertThat(cloud.running()).isEmpty();
        assertThat(office.output("moor ps")).doesNotContain("check-");
    }

    private TestHost.Result check(String runtimes) throws IOException {
        Files.writeString(office.home().resolve("pool.yaml"), """
                kind: pool
                id: burst
                provider: command
                settings: %s
                runtimes: %s
                min: 2
                max: 5
                types:
                  - {name: large, resources: {cpus: 8, mem: 4096}, pricePerHour: 2}
                  - {name: small, resources: {cpus: 1, mem: 1024}, pricePerHour: 1, interruptible: true}
                """.formatted(cloud.settings(), runtimes));
        return office.run("moor pool check pool.yaml");
    }

    private String bootLog() {
        return office.run("cat ../cloud/boot.log").output();
    }

    private Path namespace(String host) {
        return Path.of("/run/netns", namespaces.namespacePrefix() + host);
    }
}
