package io.moorage.enginetests;

import static io.moorage.enginetests.TenantHosts.ADDRESSES;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tenant red runs each engine with its head on the first host and its workers on the second. Tasks of red and of
 * blue then connect to it. The same connections are made with protection off, where all of them must succeed.
 */
@Tag("full")
@Tag("engines")
@Tag("root")
@Tag("docker")
@Tag("hosts")
class TenantsTest {
    private static final String FIRST = on(ADDRESSES.getFirst());
    private static final String SECOND = on(ADDRESSES.getLast());
    private static final String DOCKER = "'container': {'docker': {'image': '%s'}}".formatted(TenantHosts.IMAGE);
    private static final Map<String, String> CLIENTS = Map.of(
            "first", FIRST,
            "second", SECOND,
            "container", DOCKER,
            "bridge", DOCKER + ", 'networks': [{'mode': 'container/bridge'}]");

    private static final Pattern HINT = Pattern.compile("(?m)^  [A-Z][\\w ]*: +(moor exec .*)$");
    private static final Pattern ENDPOINT = Pattern.compile("(?m)^  ([a-z]+): +(\\w+://\\S+)$");
    private static final String CURL_TIMEOUT = "curl: (28)";
    private static final String JAVA_TIMEOUT = "ConnectTimeoutException";

    /** A connect timeout is an InterruptedIOException, whose message Hadoop's shell omits. */
    private static final String HADOOP_TIMEOUT = "cat: Interrupted";

    private static final long CAP_SETUID = 1 << 7;
    private static final long CAP_NET_RAW = 1 << 13;

    /** A client's script, with what it prints if it reaches the engine and if it cannot connect. */
    private record Probe(String script, String success, String failure) {}

    private static TenantHosts cluster;
    private static Shell red;
    private static Shell blue;
    private static int jobs;
    private String workload = "";

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new TenantHosts(directory);
        cluster.start();
        red = cluster.tenant("red");
        blue = cluster.tenant("blue");
        var example = "examples/custom-engine.yaml";
        red.run("moor run --detach " + example);
        Await.atMost(Shell.TIMEOUT)
                .until(
                        "the engine to wait for a firewall",
                        () -> red.run("moor explain files").contains("moor plugin install firewall"));
        red.run("moor rm files --purge --yes");
        for (var host : cluster.hosts) {
            host.run("moor plugin install firewall --data $HOME/agent");
        }
    }

    @AfterEach
    void remove() throws Exception {
        if (!workload.isEmpty()) {
            red.run("moor rm --purge --yes " + workload);
        }
        Await.atMost(Shell.TIMEOUT)
                .until("red's ports to close", () -> listeners().isEmpty());
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @Test
    void shouldKeepRayFromAnotherTenant() throws Exception {
        // Without the token, only the firewall decides.
        var ray = cluster.install("ray")
                .with("{'env': {'IDLE_SECONDS': '3600', 'RAY_AUTH_MODE': 'disabled'}}")
                .with("{'components': {'head': {%s}, 'worker': {%s}}}".formatted(FIRST, SECOND));

        // The job needs an added worker, which then stays for the probes.
        assertThat(runWithHints(ray)).contains("42", "succeeded");

        check(
                ray,
                new Probe("""
                        post $dashboard/api/jobs/ '{"entrypoint": "echo salaries", "submission_id": "'$USER'"}'
                        until get $dashboard/api/jobs/$USER | grep -E 'SUCCEEDED|FAILED'; do sleep 1; done
                        """, "SUCCEEDED", CURL_TIMEOUT),
                new Probe("get $dashboard/api/jobs/", "echo salaries", CURL_TIMEOUT));
    }

    @Test
    void shouldKeepFlinkFromAnotherTenant() throws Exception {
        var flink = cluster.install("flink")
                .with("{'components': {'jobmanager': {%s}, 'taskmanager': {%s}}}".formatted(FIRST, SECOND));
        red.run("""
                %1$s/javac -proc:none -cp '%2$s/flink/lib/*' -d $HOME/job examples/RunningSum.java
                %1$s/jar cfe %2$s/job.jar RunningSum -C $HOME/job .""".formatted(java17(), cluster.directory));

        assertThat(runWithHints(flink)).contains("sum=5000050000");

        check(
                flink,
                new Probe("""
                        printf 'rest.connection-timeout: 5s\\nrest.retry.max-attempts: 0\\n' >config.yaml
                        FLINK_CONF_DIR=$PWD java flink --add-opens=java.base/java.util=ALL-UNNAMED \\
                          org.apache.flink.client.cli.CliFrontend run -m ${dashboard#http://} $engines/job.jar 100
                        """, "sum=5050", JAVA_TIMEOUT),
                new Probe("get $dashboard/jobs/overview", "RunningSum", CURL_TIMEOUT));
    }

    @Test
    void shouldKeepHadoopFromAnotherTenant() throws Exception {
        var hadoop = cluster.install("hadoop")
                .with("{'config': {'conf/hdfs-site.xml': {'dfs.replication': 1}}}")
                .with("{'components': {'namenode': {%1$s}, 'resourcemanager': {%1$s}}}".formatted(FIRST))
                .with("{'components': {'datanode': {'instances': 1, %1$s}, 'nodemanager': {%1$s}}}".formatted(SECOND));

        assertThat(runWithHints(hadoop)).contains("Estimated value of Pi", "/user");

        var exec = hints(red.run("moor describe hadoop")).getFirst().split(" -- ", 2)[0];
        red.run("echo salaries | %s -i -- bin/hadoop fs -put - /table".formatted(exec));
        check(
                hadoop,
                new Probe("""
                        apps=$dashboard/ws/v1/cluster/apps
                        post "$apps/new-application?user.name=$USER" '' >new
                        id=$(grep -o 'application_[0-9_]*' new)
                        post "$apps?user.name=$USER" '{"application-id": "'$id'", "max-app-attempts": 1,
                          "resource": {"memory": 256, "vCores": 1}, "am-container-spec": {"commands": {"command": "exit 42"}}}'
                        until get $apps/$id | grep '"state":"FAILED"'; do sleep 1; done
                        """, "exitCode: 42", CURL_TIMEOUT),
                new Probe("get \"$webhdfs/table?op=OPEN\"", "salaries", CURL_TIMEOUT),
                new Probe("""
                        echo '<configuration/>' >core-site.xml
                        java hadoop org.apache.hadoop.fs.FsShell -Dipc.client.connect.timeout=5000 \\
                          -Dipc.client.connect.max.retries.on.timeouts=0 -cat $hdfs/table
                        """, "salaries", HADOOP_TIMEOUT));
    }

    @Test
    void shouldProtectAContainerThatCannotChooseItsTag() throws Exception {
        var web = new Example(Example.JSON.createObjectNode())
                .with("{'id': 'web', 'cpus': 0.1, 'mem': 32, 'portDefinitions': [{'port': 0}], %s}".formatted(DOCKER))
                .with("{'cmd': 'exec busybox httpd -f -p $PORT0', 'env': {'MOORAGE_PROTECT_PORTS': 'true'}}");
        workload = web.id();
        red.run("moor run " + web.write(red.home()));
        Await.atMost(Shell.TIMEOUT)
                .until("the container's port", () -> !listeners().isEmpty());

        assertThat(reached(red)).allSatisfy(probe -> assertThat(probe).endsWith(" open"));
        assertThat(reached(blue)).allSatisfy(probe -> assertThat(probe).endsWith(" closed"));
        var status =
                startTask(blue, DOCKER, "busybox grep CapBnd /proc/self/status").expect(0);
        long capabilities = Long.parseLong(status.replaceAll("(?s).*CapBnd:\\s*(\\w+).*", "$1"), 16);
        assertThat(capabilities & (CAP_SETUID | CAP_NET_RAW)).isZero();
    }

    /** Starts an engine with its default protection, and returns the output of the commands that are printed. */
    private String runWithHints(Example engine) throws Exception {
        workload = engine.id();
        var printed = red.run("moor run " + engine.write(red.home()));
        assertThat(printed).contains("ports: protected");
        var output = new StringBuilder();
        for (var hint : hints(printed)) {
            output.append(red.run(hint));
        }
        return output.toString();
    }

    private static List<String> hints(String printed) {
        return HINT.matcher(printed).results().map(hint -> hint.group(1)).toList();
    }

    private static void check(Example engine, Probe submit, Probe... reads) throws Exception {
        var described = red.run("moor describe " + engine.id());
        assertThat(described).contains("ports: protected");
        var probes = Stream.concat(Stream.of(submit), Stream.of(reads)).toList();
        for (var probe : probes) {
            assertThat(runProbe(red, described, probe)).contains(probe.success());
            assertThat(runProbe(blue, described, probe))
                    .contains(probe.failure())
                    .doesNotContain(probe.success());
        }
        assertThat(listeners().stream()
                        .map(listener -> listener.split(" ", 2)[0])
                        .distinct())
                .containsExactlyElementsOf(ADDRESSES);
        // The agent fetches any tenant's URIs as root.
        cluster.hosts.getFirst().start(prelude(described) + "get $dashboard").expect(28);
        assertThat(reached(red)).allSatisfy(probe -> assertThat(probe).endsWith(" open"));
        assertThat(reached(blue)).allSatisfy(probe -> assertThat(probe).endsWith(" closed"));

        var open = red.run("moor run " + engine.with("{'protected': false}").write(red.home()));
        assertThat(open).contains("ports: open");
        // The restart has deleted red's jobs.
        assertThat(runProbe(red, open, submit)).contains(submit.success());
        for (var probe : probes.reversed()) {
            assertThat(runProbe(blue, open, probe)).contains(probe.success());
        }
        assertThat(reached(blue)).allSatisfy(probe -> assertThat(probe).endsWith(" open"));
    }

    private static String runProbe(Shell tenant, String report, Probe probe) throws Exception {
        return startTask(tenant, SECOND, "exec 2>&1; (set -e\n%s%s\n); true".formatted(prelude(report), probe.script()))
                .expect(0);
    }

    /** Returns shell code that defines the clients, and a variable for each endpoint in the report. */
    private static String prelude(String report) throws Exception {
        return ENDPOINT.matcher(report)
                        .results()
                        .map(endpoint -> "%s=%s\n".formatted(endpoint.group(1), endpoint.group(2)))
                        .collect(Collectors.joining())
                + """
                engines=%s
                get() { curl -sSL --noproxy '*' --connect-timeout 5 "$@"; }
                post() { get "$1" -H 'Content-Type: application/json' -d "$2"; }
                java() { jars="$engines/$1/lib/*"; shift; %s/java -XX:TieredStopAtLevel=1 -Xmx200m -cp ".:$jars" "$@"; }
                """.formatted(cluster.directory, java17());
    }

    /**
     * Connects from each kind of task to every port on which red listens, and returns one line for each attempt. A port
     * that red has closed meanwhile, such as that of an idle Ray worker, is left out.
     */
    private static List<String> reached(Shell tenant) throws Exception {
        var before = listeners();
        var started = new ArrayList<Shell.Job>();
        for (var client : CLIENTS.entrySet()) {
            var script = new StringBuilder();
            var host = ADDRESSES.get(client.getKey().equals("second") ? 1 : 0);
            for (var listener : before) {
                var parts = listener.split(" ", -1);
                if (parts[1].equals(parts[0])
                        || (parts[0].equals(host) && !client.getKey().equals("bridge"))) {
                    script.append(
                            "(busybox nc -w %d %s %s -e busybox true 2>&- && r=open || r=closed; echo probe %s %s $r) &\n"
                                    .formatted(
                                            tenant.equals(red) ? 60 : 5,
                                            parts[1],
                                            parts[2],
                                            client.getKey(),
                                            listener));
                }
            }
            started.add(startTask(tenant, client.getValue(), script + "wait"));
        }
        var lines = new ArrayList<String>();
        for (var job : started) {
            job.expect(0).lines().filter(line -> line.contains("probe ")).forEach(lines::add);
        }
        before.retainAll(listeners());
        lines.removeIf(line -> before.stream().noneMatch(listener -> line.contains(listener + " ")));
        assertThat(CLIENTS.keySet())
                .allSatisfy(client -> assertThat(lines).anyMatch(line -> line.contains("probe " + client)));
        return lines;
    }

    /** Returns the host, address and port of each listener that belongs to a role's user. */
    private static Set<String> listeners() throws Exception {
        var found = new TreeSet<String>();
        for (int i = 0; i < ADDRESSES.size(); i++) {
            var host = ADDRESSES.get(i);
            cluster.hosts
                    .get(i)
                    .run("ss -Hltne")
                    .lines()
                    .filter(line -> line.matches(".* uid:[0-9]{10} .*"))
                    .map(line -> line.split("\\s+", -1)[3])
                    .forEach(local -> found.add("%s %s %s"
                            .formatted(
                                    host,
                                    local.contains("127.0.0.1") ? "127.0.0.1" : host,
                                    local.substring(local.lastIndexOf(':') + 1))));
        }
        return found;
    }

    private static Shell.Job startTask(Shell tenant, String fields, String script) throws Exception {
        var job = new Example(Example.JSON.createObjectNode().put("id", "client-" + jobs++))
                .with("{'kind': 'batch', 'array': 1, 'cpus': 0.1, 'mem': 512, %s}".formatted(fields));
        job.json().put("command", script);
        return tenant.start("moor run %s; moor batch logs %s 0".formatted(job.write(tenant.home()), job.id()));
    }

    private static Path java17() throws Exception {
        try (Stream<Path> homes = Files.list(Path.of("/usr/lib/jvm"))) {
            return homes.filter(home -> home.toString().contains("17") && Files.exists(home.resolve("bin/java")))
                    .findFirst()
                    .orElseThrow()
                    .resolve("bin");
        }
    }

    private static String on(String address) {
        return "'constraints': [['hostname', 'IS', '%s']]".formatted(address);
    }
}
