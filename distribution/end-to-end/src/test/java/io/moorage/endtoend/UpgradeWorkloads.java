package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LiveFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A team's workloads that run through an upgrade. Each one with a volume appends to a file {@code NAME.writes} in it, which the test
 * reads from the agent's disk.
 */
final class UpgradeWorkloads {
    /** The tasks that write every second. {@code left} and {@code right} share a volume. */
    static final List<String> WRITERS =
            List.of("db", "short-node1", "short-node2", "legacy", "left", "right", "engine");

    /** The scheduled jobs, one on each agent. */
    static final List<String> SCHEDULES = List.of("tick-node1", "tick-node2");

    private static final String SERVICE = """
            moorage: 1
            kind: service
            mem: 32MiB
            stopTimeout: 1s
            update: {warmup: 0s, healthyFor: 0s}
            """;

    private final MultiHostCluster cluster;
    private final Path hostFile;
    private final Map<String, List<String>> seen = new TreeMap<>();

    /** Takes a file in {@code /tmp} that tasks must not see. It must be outside the cluster's directory, which tasks need. */
    UpgradeWorkloads(MultiHostCluster cluster, Path hostFile) {
        this.hostFile = hostFile;
        this.cluster = cluster;
    }

    /** Leaves the files in the team's directory {@code site}. Also runs and removes the service in {@code removed.yaml}. */
    void start() throws IOException {
        Files.createDirectory(cluster.team().home().resolve("site"));
        service("site/web", """
                image: %s
                port: 8080
                routes: [web.localhost]
                instances: 2
                constraints: [[hostname, UNIQUE]]
                """.formatted(MultiHostCluster.IMAGE));
        service("site/db", """
                image: %s
                command: [sh, -c, '%s']
                volumes: {/data: {name: orders, size: 8MiB}}
                """.formatted(MultiHostCluster.IMAGE, writing("db")));
        for (var id : List.of("left", "right")) {
            service("site/" + id, "command: '%s'\nvolumes: {data: {name: uploads, size: 8MiB}}".formatted(writing(id)));
        }
        service("removed", "command: '%s'\nvolumes: {data: 8MiB}".formatted(writing("removed")));
        write("legacy.json", """
                {"id": "legacy", "cpus": 0.1, "mem": 32, "cmd": "%s", "taskKillGracePeriodSeconds": 1,
                 "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}
                """.formatted(writing("legacy")));
        write("site/files.yaml", """
                moorage: 1
                kind: engine
                id: files
                template:
                  mem: 32MiB
                  components:
                    server:
                      ports: {http: 1}
                      volumes: {data: {size: 8MiB}}
                      command: 'busybox httpd -f -p $IP:$PORT_HTTP -h data & %s'
                    worker:
                      scalable: true
                      after: [server]
                      command: exec sleep 7200
                      ready: curl -f http://$SERVER_IP:$SERVER_PORT_HTTP/engine.writes
                components:
                  worker: {instances: 1}
                """.formatted(writing("engine")));
        for (var agent : cluster.agents()) {
            service("site/short-" + agent.name(), """
                    command: 'echo password $PASSWORD; %s'
                    env: {PASSWORD: {secret: password}}
                    constraints: [[hostname, IS, %s]]
                    volumes: {data: 8MiB}
                    """.formatted(writing("short-" + agent.name()), agent.name()));
            schedule(agent.name());
            agent.output("moor plugin install firewall");
        }
        cluster.team().output("""
                printf hunter2 | moor secret set password
                for path in site legacy.json removed.yaml; do moor run --detach $path; done
                """);
        awaitWrites("removed");
        cluster.team().output("moor rm removed");
    }

    private static String writing(String name) {
        return "while echo $MESOS_TASK_ID $((n=n+1)) >>data/%s.writes; do busybox sleep 1; done".formatted(name);
    }

    /** Each run records its time, and what it sees of the host's processes and {@code /tmp}. */
    private void schedule(String agent) throws IOException {
        write("site/tick-%s.yaml".formatted(agent), """
                moorage: 1
                kind: job
                id: tick-AGENT
                schedule: R/2026-01-01T00:00:00Z/PT5S
                mem: 32MiB
                constraints: [[hostname, IS, AGENT]]
                volumes: {data: {name: ticks-AGENT, size: 8MiB}}
                command: echo $MOORAGE_RUN_TIME sees $(ls -d /proc/%d %s 2>/dev/null) >>data/tick-AGENT.writes
                """.replace("AGENT", agent)
                .formatted(ProcessHandle.current().pid(), hostFile));
    }

    private void service(String file, String fields) throws IOException {
        write(file + ".yaml", SERVICE + "id: " + file.replace("site/", "") + "\n" + fields);
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(cluster.team().home().resolve(file), text);
    }

    /** Waits until every service has written again and every schedule has run again, with team separation. */
    void assertWorking() {
        awaitWrites(Stream.concat(WRITERS.stream(), SCHEDULES.stream()).toArray(String[]::new));
        for (var schedule : SCHEDULES) {
            assertThat(writes(schedule)).doesNotHaveDuplicates().allMatch(run -> run.endsWith(" sees"));
        }
    }

    /** Returns the IDs of the tasks that have written to a file, in order. */
    List<String> writersOf(String name) {
        return writes(name).stream()
                .map(line -> line.substring(0, line.indexOf(' ')))
                .distinct()
                .toList();
    }

    /** Waits for a further line in each file. */
    void awaitWrites(String... names) {
        var before = Stream.of(names).map(name -> writes(name).size()).toList();
        for (int i = 0; i < names.length; i++) {
            var name = names[i];
            int lines = before.get(i);
            Outages.AWAIT_LONG.until(
                    "'%s' writes".formatted(name), () -> writes(name).size() > lines);
        }
    }

    /** Returns the lines of a file. Fails if it has lost one that the test has seen, or if a second volume has such a file. */
    private List<String> writes(String name) {
        var lines = new ArrayList<String>();
        for (var agent : cluster.agents()) {
            for (var kind : List.of("volumes", "named-volumes")) {
                lines.addAll(linesBelow(agent.home().resolve(".moor/data/work").resolve(kind), name + ".writes"));
            }
        }
        var earlier = seen.getOrDefault(name, List.of());
        assertThat(lines.stream().limit(earlier.size())).as(name).containsExactlyElementsOf(earlier);
        assertThat(lines).as(name).doesNotHaveDuplicates();
        seen.put(name, lines);
        return lines;
    }

    /** Leaves out the copy that a snapshot reads. */
    private static List<String> linesBelow(Path directory, String name) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        var text = new StringBuilder();
        try (var files = LiveFiles.walk(directory)) {
            for (var file : files.toList()) {
                if (file.endsWith(name) && !file.toString().contains("/staging/")) {
                    text.append(LiveFiles.read(file));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString().lines().toList();
    }
}
