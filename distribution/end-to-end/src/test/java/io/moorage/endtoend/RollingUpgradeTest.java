package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.link.Capabilities;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/operate/upgrades.md from the previous release, on a {@link MultiHostCluster} that runs the {@link UpgradeWorkloads}. */
@Tag("gate")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("restic")
class RollingUpgradeTest {
    private static final String REQUEST =
            "curl -sS -m 30 -H 'Host: web.localhost' " + MultiHostCluster.GATEWAY + ":8000";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @TempDir
    Path hostFile;

    private final List<MoorProcess> loads = new ArrayList<>();
    private MultiHostCluster cluster;
    private InstalledVersion version;
    private ClusterApi api;
    private UpgradeWorkloads workloads;
    private MoorProcess requests;
    private MoorProcess changes;
    private List<String> tasks;

    @AfterEach
    void stop() throws Exception {
        loads.forEach(MoorProcess::killHard);
        cluster.stop();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldRestartNoTaskFailNoRequestAndLoseNoWrite() throws Exception {
        // given
        startRelease();
        var last = api.leader();
        var standbys = cluster.masters().stream()
                .filter(master -> !master.equals(last))
                .toList();

        // when the standbys are upgraded
        for (var standby : standbys) {
            upgrade(standby);
        }
        assertUndisturbed("the release leads");

        // and this version leads, with a standby and agents of the release
        cluster.server(last).stop();
        var leader = api.leader();
        version.selectRelease();
        start(last);
        version.selectCurrent();
        assertThat(version.isRelease(cluster.server(last).pid())).isTrue();
        assertUndisturbed("this version leads");

        // and the release leads again
        failOver(leader, standbys.get(1 - standbys.indexOf(leader)));
        assertThat(api.leader()).isEqualTo(last);
        assertUndisturbed("the release leads again");

        // and the last master and the agents are upgraded
        upgrade(last);
        assertUndisturbed("all masters are upgraded");
        for (var agent : cluster.agents()) {
            upgrade(agent);
            agent.output("moor plugin install firewall");
        }
        assertUndisturbed("all servers are upgraded");

        // then
        loads.forEach(MoorProcess::killHard);
        assertThat(requests.output().lines())
                .hasSizeGreaterThan(20)
                .allMatch(line -> line.contains("Served by busybox"));
        api.await("/moorage/v1/masters", "every master has this version's capabilities", this::allAreCurrent);
        assertThat(cluster.team().output("moor logs short-node1")).contains("password hunter2");
        assertSameFilesRestartNothing();
        assertNewTasksFindTheirData();
        assertOldContainersStop();
        cluster.assertCleanLogs();
    }

    private void startRelease() throws Exception {
        cluster = new MultiHostCluster(directory);
        version = new InstalledVersion(directory);
        cluster.startWithRelease();
        for (var host : Stream.concat(cluster.masters().stream(), cluster.agents().stream())
                .toList()) {
            assertThat(version.isRelease(cluster.server(host).pid())).isTrue();
        }
        var administrator = cluster.tenant("*");
        api = new ClusterApi(cluster.masters(), () -> administrator, cluster::logs);
        workloads = new UpgradeWorkloads(cluster, hostFile);
        workloads.start();
        cluster.team().await(REQUEST, "Served by busybox");
        requests = load("requests", "sh -c \"while sleep 0.3; do %s; done\"".formatted(REQUEST));
        var masters = cluster.masters().stream().map(MultiHostCluster::endpoint).toList();
        // Creates apps through all masters in turn, and prints each status and ID.
        changes = load("changes", """
            bash -c 'while :; do for master in %s; do sleep 1; id=/load-$((++n))
              curl -s -m 15 -o /dev/null -w "%%{http_code} $id\\n" -X PUT -H "Authorization: Bearer $MOOR_TOKEN" \\
                -H "Content-Type: application/json" -d "{\\"cmd\\": \\"true\\", \\"instances\\": 0}" https://$master/v2/apps$id
            done; done'""".formatted(String.join(" ", masters)));
        workloads.assertWorking();
        // The writers, two web servers and the engine's worker.
        tasks = Outages.AWAIT_LONG.until(
                "only the long tasks run",
                this::runningTasks,
                all -> all.size() == UpgradeWorkloads.WRITERS.size() + 3);
        version.selectCurrent();
    }

    private MoorProcess load(String name, String command) throws IOException {
        loads.add(cluster.team().start(name, command));
        return loads.getLast();
    }

    private void upgrade(TestHost host) throws IOException {
        cluster.server(host).stop();
        start(host);
        assertThat(version.isRelease(cluster.server(host).pid())).isFalse();
    }

    private void start(TestHost host) throws IOException {
        var server = cluster.server(host);
        int logged = server.output().length();
        server.startAgain();
        var poller = Outages.AWAIT_LONG.reporting(() -> server.output().substring(logged));
        if (cluster.masters().contains(host)) {
            poller.until(
                    "the master is ready",
                    () -> api.send(host, "GET", "/moorage/v1/ready", "").ok());
        } else {
            poller.until(
                    "the agent connects",
                    () -> server.output().substring(logged).contains("Connected to master"));
        }
    }

    /** Makes the third master lead: the standby misses a write, so it cannot win the election. */
    private void failOver(TestHost leader, TestHost standby) throws IOException {
        cluster.server(standby).stop();
        awaitChanges();
        cluster.server(leader).killHard();
        start(standby);
        start(leader);
    }

    private void assertUndisturbed(String phase) {
        workloads.assertWorking();
        // A new leader lists the tasks once their agents have registered.
        Outages.AWAIT_LONG.untilAsserted(phase, () -> assertThat(runningTasks()).isEqualTo(tasks));
        for (var writer : UpgradeWorkloads.WRITERS) {
            assertThat(workloads.writersOf(writer)).as(phase).hasSize(1);
        }
        var acknowledged = awaitChanges();
        var apps = Json.read(api.send(api.leader(), "GET", "/v2/apps", "").body());
        assertThat(apps.findValuesAsText("id")).as(phase).containsAll(acknowledged);
        assertThat(changes.output().lines()).as(phase).allMatch(line -> line.matches("(201|503|000) .*"));
        assertThat(api.read("/moorage/v1/masters").findValuesAsText("state"))
                .as(phase)
                .doesNotContain("SILENT");
    }

    /** Waits until a change that starts after this call is acknowledged, and returns the IDs of all that were. */
    private List<String> awaitChanges() {
        int before = acknowledged().size();
        return Outages.AWAIT_LONG.until("changes are acknowledged", this::acknowledged, ids -> ids.size() > before + 1);
    }

    private List<String> acknowledged() {
        return changes.output()
                .lines()
                .filter(line -> line.startsWith("201 "))
                .map(line -> line.substring(4))
                .toList();
    }

    private boolean allAreCurrent(JsonNode group) {
        return group.path("masters")
                .valueStream()
                .allMatch(master -> master.path("capabilities")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList()
                        .containsAll(Capabilities.MASTER));
    }

    private void assertSameFilesRestartNothing() {
        cluster.team().output("moor run --timeout 200 site");

        assertThat(runningTasks()).isEqualTo(tasks);
    }

    /** The release gave persistent volumes to the entries without a name, and let two services write to one volume. */
    private void assertNewTasksFindTheirData() {
        cluster.team().await("moor volume list", "removed--data-0");
        assertThat(cluster.team().output("moor run --timeout 200 removed.yaml")).doesNotContain("empty");
        for (var service : List.of("db", "short-node1", "short-node2", "legacy", "left", "right")) {
            api.change("DELETE", "/v2/apps/%s/tasks".formatted(service), "");
        }
        cluster.team().output("moor rm files; moor run --timeout 200 site/files.yaml");

        for (var writer : Stream.concat(UpgradeWorkloads.WRITERS.stream(), Stream.of("removed"))
                .toList()) {
            Outages.AWAIT_LONG.until(
                    "a second task of %s writes".formatted(writer),
                    () -> workloads.writersOf(writer).size() == 2);
        }
        assertThat(cluster.team().output("moor volume list"))
                .contains("short-node1--data-0", "short-node2--data-0")
                .doesNotContain("short-node1_0", "removed_0");
        assertThat(cluster.team().output("moor volume snapshot orders")).contains("Took snapshot");
    }

    private void assertOldContainersStop() {
        for (var service : List.of("web", "db")) {
            api.change("DELETE", "/v2/apps/%s?force=true".formatted(service), "");
        }

        for (var agent : cluster.agents()) {
            agent.await("echo containers: $(docker ps -q | wc -l).", "containers: 0.");
        }
    }

    /** Returns the IDs of the running tasks, without the scheduled runs. */
    private List<String> runningTasks() {
        return api.read("/tasks?limit=10000")
                .path("tasks")
                .valueStream()
                .filter(task -> task.path("state").asText().equals("TASK_RUNNING"))
                .map(task -> task.path("id").asText())
                .filter(id -> !id.contains("tick-"))
                .sorted()
                .toList();
    }
}
