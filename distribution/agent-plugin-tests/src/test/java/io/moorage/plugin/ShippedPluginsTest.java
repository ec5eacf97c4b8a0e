package io.moorage.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs each plugin by its ID and checks its effect from inside real tasks. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("isolation")
class ShippedPluginsTest {
    private static final String SEAT = "'resources': {'licenses': 1}";
    private static final String CORE = "'resources': {'cores': 1}";
    private static final String BLUE = "'networks': [{'mode': 'container', 'name': 'blue'}]";
    private static final String AFFINITY = "grep Cpus_allowed_list /proc/self/status | cut -f2\n";
    private static final String PRIVILEGES = "grep -E '^(CapPrm|NoNewPrivs)' /proc/self/status | cut -f2\n";
    private static final String NO_CAPABILITIES = "0000000000000000";

    private static Path home;
    private static PrivateCluster cluster;
    private Path files;

    @BeforeAll
    static void start() throws Exception {
        cluster = new PrivateCluster();
        home = cluster.home;
    }

    @BeforeEach
    void createFiles() throws IOException {
        files = Files.setAttribute(Files.createTempDirectory(home, "files"), "unix:mode", 0755);
    }

    @AfterEach
    void reset() throws Exception {
        cluster.reset();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    void shouldGiveEachLicenseToOneTaskAndNoticeNewOnes() throws Exception {
        installLicenses();
        assertThat(cluster.task("seat-1", SEAT, "echo $LICENSES")).containsExactly("a");

        cluster.submit("seat-2", SEAT, "echo $LICENSES");
        Files.writeString(files.resolve("seats"), "a\nb\n");
        assertThat(cluster.report("seat-2")).containsExactly("b");

        cluster.submit("seat-3", SEAT, "echo $LICENSES");
        cluster.delete("seat-1");
        assertThat(cluster.report("seat-3")).containsExactly("a");
    }

    @Test
    void shouldKeepOtherTasksOffExclusiveCore() throws Exception {
        installCpuset();

        assertThat(cluster.task("pinned", CORE, AFFINITY)).containsExactly("0");
        assertThat(cluster.task("shared", "", AFFINITY))
                .singleElement()
                .asString()
                .matches("[1-9][-,0-9]*");
    }

    @Test
    void shouldShowGpuOnlyToItsTask() throws Exception {
        installGpu();

        assertThat(cluster.task("gpu-1", "'gpus': 1", visibleGpus(files))).containsExactly("[GPU-a0]", "nvidia0");
        assertThat(cluster.task("gpu-2", "'gpus': 1", visibleGpus(files))).containsExactly("[GPU-a1]", "nvidia1");
        assertThat(cluster.task("gpu-none", "", visibleGpus(files))).containsExactly("[]");
    }

    @Test
    void shouldPlaceSharesOnOneGpuAndLetAWholeGpuWaitUntilTheyEnd() throws Exception {
        installGpu();
        var script = visibleGpus(files);

        assertThat(cluster.task("half-1", "'gpus': 0.5", script)).containsExactly("[GPU-a0]", "nvidia0");
        assertThat(cluster.task("half-2", "'gpus': 0.5", script)).containsExactly("[GPU-a0]", "nvidia0");
        assertThat(cluster.task("half-3", "'gpus': 0.5", script)).containsExactly("[GPU-a1]", "nvidia1");
        cluster.delete("half-1");
        cluster.restart();
        cluster.submit("whole", "'gpus': 1", script);
        PrivateCluster.AWAIT.until(
                "the task waits for a whole GPU",
                () -> cluster.explain("whole"),
                text -> text.contains("has 0 gpus that no task shares"));

        cluster.delete("half-3");
        assertThat(cluster.report("whole")).containsExactly("[GPU-a1]", "nvidia1");
    }

    @Test
    void shouldConfineTasksOfEveryUserAndLetThemStopGracefully() throws Exception {
        var secret = Files.writeString(files.resolve("secret"), "secret\n");
        Files.writeString(files.resolve("public"), "public\n");
        // Without 'writable', the private /tmp would already hide the agent's data.
        cluster.install("sandbox", "writable=" + home, "hidden=" + secret);
        var agentData = cluster.run(List.of("find", home.toString(), "-name", "agent-plugins"));
        assertThat(Path.of(agentData)).startsWith(home);
        var script = PRIVILEGES + """
                id -un; cat /proc/1/comm %1$s/secret %1$s/public
                for path in /etc /var /proc/sys/kernel/hostname /sys/fs/cgroup /tmp /dev/shm .; do
                  test -w $path && echo $path
                done
                test -e %2$s && echo agent data; find /dev -type b
                trap 'sleep 1; echo stopped >draft; mv draft $(id -un)-stopped.report; exit' TERM
                """.formatted(files, agentData);

        for (var user : List.of("root", "nobody")) {
            assertThat(cluster.task(user, "'user': '%s', 'taskKillGracePeriodSeconds': 60".formatted(user), script))
                    .containsExactly(NO_CAPABILITIES, "1", user, "bwrap", "public", "/tmp", "/dev/shm", ".");
            assertThat(cluster.exec(user, PRIVILEGES + "cat /proc/1/comm"))
                    .containsExactly(NO_CAPABILITIES, "1", "bwrap");
            cluster.delete(user);
            assertThat(cluster.report(user + "-stopped")).containsExactly("stopped");
        }
    }

    @Test
    void shouldKeepAccountsAndNewMountPointsInTheSandbox() throws Exception {
        cluster.install("sandbox");
        var fields = """
                'user': '1900000007:1900000007', 'container': {'type': 'MESOS', 'volumes': [
                  {'hostPath': 'own', 'containerPath': '/moorage-test/own', 'mode': 'RW'}]}
                """;
        var script = "whoami; echo written >/moorage-test/own/file; cat own/file";

        assertThat(cluster.task("mounted", fields, script)).containsExactly("role1900000007", "written");
        assertThat(cluster.exec("mounted", script)).containsExactly("role1900000007", "written");
    }

    @Test
    void shouldKeepLaterMountsOfTheHostOutOfTheSandbox() throws Exception {
        // The mount is shared, as under systemd, and in a directory that the sandbox does not replace.
        cluster.run(List.of("sh", "-ec", "mount -t tmpfs none /mnt; mount --make-shared /mnt; mkdir /mnt/later"));
        cluster.install("sandbox");
        cluster.task("early", "", "true");

        cluster.run(List.of("mount", "-t", "tmpfs", "none", "/mnt/later"));

        assertThat(cluster.exec("early", "touch /mnt/later/file 2>/dev/null || echo read-only"))
                .containsExactly("read-only");
        cluster.run(List.of("umount", "--recursive", "/mnt"));
    }

    @Test
    void shouldForwardTrafficDespiteDropPolicyAndPublishOnlyOnTheAgentsAddress() throws Exception {
        // given another host, which has no route to the tasks' network
        installCni();
        cluster.run(List.of("sh", "-ec", """
                iptables -P FORWARD DROP
                ip netns add other
                ip link add out type veth peer name in netns other
                ip address add 198.51.100.1/24 dev out; ip link set out up
                ip -n other address add 198.51.100.2/24 dev in; ip -n other link set in up
                ip -n other route add $1 via 198.51.100.1
                echo outside >$0/index.html
                ip netns exec other busybox httpd -f -h $0 >/dev/null 2>&1 & echo $! >$0/pid
                """, files.toString(), PrivateCluster.AGENT_IP));
        var served =
                BLUE + ", 'container': {'type': 'MESOS', 'portMappings': [{'containerPort': 80, 'hostPort': 31007}]}";
        var request = "ip netns exec other curl -s --noproxy '*' -m 20 $0:31007 || echo failed";

        try {
            // when
            var report = cluster.task("gateway", served, """
                    echo inside >index.html; busybox httpd
                    curl -sS -m 20 198.51.100.2; getent hosts $(uname -n) | cut -d' ' -f1; uname -n; cat /etc/hostname
                    """);

            // then
            assertThat(report).startsWith("outside", "10.77.0.2").hasSize(4);
            assertThat(report.get(2)).isEqualTo(report.get(3)).isNotEqualTo(cluster.run(List.of("uname", "-n")));
            assertThat(cluster.exec("gateway", "uname -n")).containsExactly(report.get(2));
            assertThat(cluster.run(List.of("sh", "-c", request, PrivateCluster.AGENT_IP)))
                    .isEqualTo("inside");
            assertThat(cluster.run(List.of("sh", "-c", request, "198.51.100.1")))
                    .isEqualTo("failed");
        } finally {
            var undo = "kill $(cat $0/pid); ip link delete out; ip netns delete other; iptables -P FORWARD ACCEPT";
            cluster.run(List.of("sh", "-ec", undo, files.toString()));
        }
        cluster.delete("gateway");
        awaitNoNetworkState();
    }

    @Test
    void shouldConnectTasksAndReleaseTheirAddressesAfterAgentCrash() throws Exception {
        installCni();
        var served = BLUE + """
                , 'container': {'type': 'MESOS', 'portMappings': [{'containerPort': 80, 'hostPort': 31007}]},
                'healthChecks': [{'protocol': 'MESOS_HTTP', 'path': '/', 'intervalSeconds': 2, 'timeoutSeconds': 1,
                                  'delaySeconds': 0, 'maxConsecutiveFailures': 0}]
                """;
        assertThat(cluster.task(
                        "web",
                        served,
                        "echo hello >index.html; busybox httpd; echo $MESOS_CONTAINER_IP; cat /etc/resolv.conf"))
                .containsExactly("10.77.0.2", "nameserver 10.77.0.1");
        var app = cluster.awaitHealthy("web");
        assertThat(app.at("/app/tasks/0/ipAddresses/0/ipAddress").asText()).isEqualTo("10.77.0.2");
        assertThat(cluster.curl(PrivateCluster.AGENT_IP + ":31007")).isEqualTo("hello");

        cluster.restart();
        var checked = BLUE + """
                , 'healthChecks': [{'protocol': 'COMMAND', 'command': {'value': 'grep eth0 /proc/net/dev'},
                                    'delaySeconds': 0, 'intervalSeconds': 5, 'timeoutSeconds': 4}]
                """;
        assertThat(cluster.task("client", checked, "curl -sS 10.77.0.2")).containsExactly("hello");
        cluster.awaitHealthy("client");
        cluster.delete("web");
        cluster.delete("client");

        awaitNoNetworkState();
    }

    @Test
    void shouldExplainNetworkFailuresAndUndoEarlierSteps() throws Exception {
        installCni();
        Files.writeString(files.resolve("bad.conf"), """
                {"name": "bad", "type": "ptp", "ipam": {"type": "host-local", "subnet": "nonsense"}}
                """);

        cluster.submit("unknown", BLUE.replace("blue", "red"), "true");
        cluster.submit("broken", "'networks': [{'name': 'blue'}, {'name': 'bad'}]", "true");

        assertThat(cluster.failure("unknown")).contains("Network 'red' is not defined", "[bad, blue]");
        assertThat(cluster.failure("broken")).contains("ptp", "nonsense");
        cluster.delete("broken");
        awaitNoNetworkState();
    }

    @Test
    @Tag("docker")
    void shouldCombineAllPluginsInBothRuntimes() throws Exception {
        cluster.install("sandbox");
        installLicenses();
        installCpuset();
        installGpu();
        installCni();
        var image = "moorage-test/plugins:" + ProcessHandle.current().pid();
        var build =
                "mkdir -p $0/bin; cp /bin/busybox $0; $0/busybox --install $0/bin; tar -cC $0 . | docker import - $1";
        cluster.run(List.of("sh", "-ec", build, files + "/image", image));
        var all = "'gpus': 1, 'resources': {'licenses': 1, 'cores': 1}, ";
        var script = AFFINITY + PRIVILEGES
                + "echo $LICENSES; awk '$2 == \"/\" { print substr($4, 1, 2) }' /proc/mounts | tail -1\n";
        var expected = List.of("0", NO_CAPABILITIES, "1", "a", "ro", "[GPU-a0]", "nvidia0");

        try {
            var docker = "'container': {'type': 'DOCKER', 'docker': {'image': '%s'}}".formatted(image);
            assertThat(cluster.task("container", all + docker, script + visibleGpus(Path.of("/dev"))))
                    .containsExactly("0", NO_CAPABILITIES, "1", "a", "ro", "[0]", "nvidia0");
            cluster.delete("container");
            assertThat(cluster.task("share-1", "'gpus': 0.5, " + docker, visibleGpus(Path.of("/dev"))))
                    .containsExactly(
                            "[0]",
                            cluster.task("share-2", "'gpus': 0.5", visibleGpus(files))
                                    .getLast());
            cluster.delete("share-1");
            cluster.delete("share-2");
            PrivateCluster.AWAIT.until(
                    "the GPU is free",
                    () -> cluster.get("/state").findValues("tasks"),
                    lists -> lists.stream().allMatch(JsonNode::isEmpty));
            assertThat(cluster.task("process", all + BLUE + ", 'user': 'nobody'", script + visibleGpus(files)))
                    .isEqualTo(expected);
            assertThat(cluster.exec("process", script + visibleGpus(files))).isEqualTo(expected);
        } finally {
            cluster.run(List.of("docker", "rmi", "--force", image));
        }
    }

    private void installLicenses() throws Exception {
        cluster.install("licenses", "file=" + Files.writeString(files.resolve("seats"), "# Seats\n a \n\na\n"));
    }

    private static void installCpuset() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two CPUs");
        cluster.install("cpuset", "cores=0");
    }

    /** The fake GPUs have the device number of /dev/zero. */
    private void installGpu() throws Exception {
        for (int minor = 0; minor < 2; minor++) {
            var gpu = Files.createDirectories(files.resolve("gpus/0000:0%d:00.0".formatted(minor)));
            Files.writeString(
                    gpu.resolve("information"), "GPU UUID: \t GPU-a%1$d\nDevice Minor: \t %1$d\n".formatted(minor));
            cluster.run(List.of("mknod", files + "/nvidia" + minor, "c", "1", "5"));
        }
        cluster.run(List.of("mknod", files + "/nvidia-uvm", "c", "1", "5"));
        cluster.install("gpu", "driver-dir=" + files, "device-dir=" + files, "toolkit=false");
    }

    private static String visibleGpus(Path devices) {
        return """
                echo "[$CUDA_VISIBLE_DEVICES]"
                for gpu in %s/nvidia?; do test $(head -c1 $gpu | wc -c) = 0 || basename $gpu; done
                """.formatted(devices);
    }

    private void installCni() throws Exception {
        Files.writeString(files.resolve("blue.conflist"), """
                {"cniVersion": "1.0.0", "name": "blue", "plugins": [
                  {"type": "bridge", "isDefaultGateway": true, "ipMasq": true, "dns": {"nameservers": ["10.77.0.1"]},
                   "ipam": {"type": "host-local", "subnet": "10.77.0.0/24", "dataDir": "%s"}},
                  {"type": "portmap", "capabilities": {"portMappings": true}}]}
                """.formatted(files));
        cluster.install("cni", "config-dir=" + files);
    }

    private void awaitNoNetworkState() throws Exception {
        var list =
                "ls /run/netns; ip -o link show type veth; iptables -t nat -S | grep 31007; iptables -S | grep moorage; find $0 -name '10.77.*'";
        PrivateCluster.AWAIT.until(
                "no network state is left",
                () -> cluster.run(List.of("sh", "-c", list, files.toString())),
                String::isEmpty);
    }
}
