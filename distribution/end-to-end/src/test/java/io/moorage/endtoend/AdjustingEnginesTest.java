package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team's Dask and Ray jobs finish across a resize and a drain on a {@link MultiHostCluster}, without a new head. */
@Tag("full")
@Tag("engines")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AdjustingEnginesTest {
    private Path directory;
    private final List<MoorProcess> jobs = new ArrayList<>();
    private MultiHostCluster cluster;
    private TestHost team;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
        directory = temporary;
        cluster = new MultiHostCluster(directory);
        cluster.configure("--resources 'cpus:6;mem:12288;disk:8192'", "");
        cluster.startWithOneMaster("--archive " + Files.createDirectory(directory.resolve("store")));
        cluster.operator().await("moor agents", "node1", "node2");
        cluster.agents().forEach(agent -> agent.output("moor plugin install firewall"));
        team = cluster.team();
    }

    @AfterEach
    void reset() {
        jobs.forEach(MoorProcess::killHard);
        // After a failure, an agent may still be out of use. An active one rejects the command.
        cluster.operator().output("moor reactivate node1 || true; moor reactivate node2 || true");
    }

    @AfterAll
    void stop() throws Exception {
        cluster.stop();
    }

    /** The worker is launched together with its head. It fails for good if its command runs before the head is ready. */
    @Test
    void shouldRunAWorkersCommandOnlyOnceItsHeadIsReady() throws IOException {
        Files.writeString(team.home().resolve("toy.yaml"), """
                moorage: 1
                kind: engine
                id: toy
                template:
                  components:
                    head:
                      ports: {http: 1}
                      command: sleep 5; exec python3 -m http.server --bind $IP $PORT_HTTP
                      ready: curl -f --noproxy '*' http://$IP:$PORT_HTTP/
                    worker:
                      scalable: true
                      after: [head]
                      command: test $ENGINE_WAITS = true; curl -f --noproxy '*' http://$HEAD_IP:$HEAD_PORT_HTTP/; exec sleep 600
                """);

        team.output("moor run --timeout 220 toy.yaml");

        assertThat(team.output("moor describe toy")).contains("toy: ready").doesNotContain("failed");
        team.output("moor rm toy");
    }

    @Test
    void shouldKeepScatteredDataOfDaskAcrossAResizeAndADrain() throws Exception {
        var definition = """
                {moorage: 1, kind: engine, id: dask, template: dask, home: "%s", stopTimeout: 2s, components: {
                  scheduler: {constraints: [[hostname, IS, node1]]},
                  worker: {scale: {min: 0, max: 1}, cpus: 1}}}""".formatted(install("dask", "complete", "2026.8.0"));

        resizeAndDrain("dask", "scheduler", definition);

        // The job still holds data that no worker can take. A hand-over would wait for ten minutes.
        assertThat(team.output("moor rm dask")).contains("Removed");
        assertThat(new ClusterApi(cluster)
                        .send(cluster.masters().getFirst(), "GET", "/moorage/v1/workloads/engine/dask", "")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void shouldFinishARayJobAcrossAResizeAndADrainAndKeepAnActorAcrossANewHead() throws Exception {
        var definition = """
                {moorage: 1, kind: engine, id: ray, template: ray, home: "%s", stopTimeout: 2s, components: {
                  head: {constraints: [[hostname, IS, node1]], volumes: {ray-state: {name: ray, size: 256MiB}}},
                  worker: {scale: {min: 1, max: 2}, cpus: 1}}}""".formatted(install("ray", "default", "2.60.0"));

        var head = resizeAndDrain("ray", "head", definition);

        var actor = actor(head);
        team.output("moor restart --force " + head);
        var next = Outages.AWAIT_LONG.until(
                "a new head is ready",
                () -> team.run("moor describe ray").output().contains("ray: ready")
                        ? tasks("ray", "head", "")
                        : List.of(head),
                found -> found.size() == 1 && !found.contains(head));
        assertThat(actor(next.getFirst())).isEqualTo(actor);
        team.output("moor rm --force ray");
    }

    /** Returns the head's task. */
    private String resizeAndDrain(String engine, String headName, String definition) throws IOException {
        var file = Files.writeString(team.home().resolve(engine + ".yaml"), definition);
        team.output("moor run --timeout 220 " + file);
        var head = tasks(engine, headName, "node1").getFirst();
        var job = team.start(engine + "-job", python(head, engine + "_job.py"));
        jobs.add(job);
        awaitOutput(job, "with 1 CPUs");

        // The larger worker must start on the agent that is drained next.
        cluster.operator().output("moor deactivate node1");
        Files.writeString(file, definition.replace("cpus: 1", "cpus: 2"));
        System.out.println(team.output("moor run --timeout 220 " + file));
        awaitOutput(job, cluster.agents().getLast().address() + " with 2 CPUs");
        cluster.operator().output("moor reactivate node1");

        System.out.println(cluster.operator().output("moor drain node2"));
        awaitOutput(job, cluster.agents().getFirst().address() + " with 2 CPUs");
        team.output("moor exec %s -- touch stop".formatted(head));
        awaitOutput(job, "finished");

        System.out.println(job.output());
        assertThat(tasks(engine, headName, "")).containsExactly(head);
        cluster.operator().output("moor reactivate node2");
        cluster.assertCleanLogs();
        return head;
    }

    private static void awaitOutput(MoorProcess job, String text) {
        Outages.AWAIT_LONG.until("the job prints '%s'".formatted(text), () -> progress(job), all -> all.contains(text));
    }

    private String actor(String head) throws IOException {
        var output = team.output(python(head, "ray_counter.py"));
        System.out.println(output);
        return output.lines()
                .filter(line -> line.startsWith("actor="))
                .findFirst()
                .orElseThrow();
    }

    private static String progress(MoorProcess job) {
        boolean alive = job.alive();
        var output = job.output();
        assertThat(alive || output.contains("finished")).as(output).isTrue();
        return output;
    }

    private List<String> tasks(String engine, String component, String host) {
        return team.output("moor describe " + engine)
                .lines()
                .map(String::strip)
                .filter(line -> line.matches("%s\\.%s-\\S+ +%2$s +running .*%s.*".formatted(engine, component, host)))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    private String python(String task, String script) throws IOException {
        if (!Files.exists(team.home().resolve(script))) {
            try (var in = getClass().getResourceAsStream("/engines/" + script)) {
                Files.copy(in, team.home().resolve(script));
            }
        }
        return "moor exec %s -- bin/run python3 -c \"$(cat %s)\"".formatted(task, script);
    }

    /** Returns an environment that the team's user can run. It shares its packages with the other tests of the suite. */
    private Path install(String engine, String extra, String version) throws Exception {
        var home = directory.resolve(engine);
        var log = directory.resolve(engine + "-install.log");
        var script = """
                cache=${ENGINE_CACHE:-$1/.build/engines}/$2-$4
                if [ ! -e $cache/.installed ]; then
                  /usr/bin/python3 -m venv --clear $cache
                  $cache/bin/pip install "$2[$3]==$4"
                  touch $cache/.installed
                fi
                mkdir $5
                cp -al $cache/lib $5 || cp -a $cache/lib $5
                /usr/bin/python3 -m venv --without-pip $5
                sed "1s|.*|#!$5/bin/python3|" $cache/bin/$2 >$5/bin/$2
                chmod +x $5/bin/$2""";
        var process = new ProcessBuilder(
                        "sh", "-ec", script, "sh", AuthorShell.ROOT.toString(), engine, extra, version, home.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(process.waitFor(10, TimeUnit.MINUTES) && process.exitValue() == 0)
                .as(Files.readString(log))
                .isTrue();
        return home;
    }
}
