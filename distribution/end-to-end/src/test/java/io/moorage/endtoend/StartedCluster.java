package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster that root started as the manual says, in a network namespace of its own, with a second host on its network. It runs
 * the services {@code web}, {@code root} and {@code shop}, a {@code job} and an {@code engine}, which record facts about themselves.
 */
final class StartedCluster implements AutoCloseable {
    static final String PASSWORD = "only-for-writers";
    static final String AS_NOBODY = as("65534");

    /** A web server of the host listens here, on loopback and on a link-local address that only this namespace has. */
    static final int STAND_IN_PORT = 8099;

    private static final String LINK_LOCAL = "169.254.77.7";
    private static final String STATUS = "curl -ks -o /dev/null -w '%{http_code}' ";

    /** Takes the workload's name, its address and its port. */
    private static final String SERVE =
            "cd $MESOS_SANDBOX; { echo UID=$(id -u); echo PORT=%3$s; echo PORT_METRICS=${PORT_METRICS:-};"
                    + " echo LINK_LOCAL=$(curl -sm 1 -o /dev/null -w '%%{http_code}' " + LINK_LOCAL + ":"
                    + STAND_IN_PORT + "); } >new; touch index.html; [ -z \"${PORT_METRICS:-}\" ] ||"
                    + " busybox httpd -p %2$s:$PORT_METRICS; cp new facts; mv new %1$s.facts;"
                    + " exec busybox httpd -f -p %2$s:%3$s";

    /** The ways to start a cluster. */
    enum Start {
        UP,
        BY_HAND,
        SETUP
    }

    /** The administrator's shell. */
    final TestHost host;

    final TestHost team;
    final TestHost outside;
    final String proxy;
    final String secretFlag;

    /** The output of {@code moor setup}. */
    final String printed;

    private final Start start;
    private final Path directory;
    private final CabledHosts hosts = new CabledHosts("outside");
    private final List<MoorProcess> started = new ArrayList<>();

    StartedCluster(Start start, Path directory) throws Exception {
        this.start = start;
        this.directory = directory;
        try {
            TestHost.install(directory);
            outside = hosts.shell("outside", "outside", CabledHosts.address(0), directory);
            var root =
                    hosts.shell("root", "master", CabledHosts.MASTER, directory).with("MOOR_WATCH", "0s");
            // Like /root, which has the data of a server that is started by hand.
            Files.setPosixFilePermissions(root.home(), PosixFilePermissions.fromString("rwx------"));
            root.output("ip addr add %s/32 dev lo; mkdir www; touch www/index.html".formatted(LINK_LOCAL));
            started.add(root.start("stand-in", "busybox httpd -f -h www -p " + STAND_IN_PORT));
            secretFlag = start == Start.SETUP ? "--cluster-secret root/etc/moor/cluster.secret" : "";
            proxy = start == Start.SETUP ? "127.0.0.1:80" : "127.0.0.1:8000";
            var shell = root.with("MOOR_MASTER", master());
            printed = startServers(root);
            shell.await(status("/moorage/v1/ready"), "200");
            host = shell.with(
                    "MOOR_TOKEN", token(shell, "admin --admin " + secretFlag.replace("cluster-secret ", "secret ")));
            if (start == Start.SETUP) {
                startSetUp(root, "ingress");
            } else {
                started.add(host.start("proxy", "moor proxy"));
            }
            host.output("""
                    echo '{"roles": {"shop": {"proxy_hosts": ["shop.localhost"]}}}' >policy.json
                    moor rules apply --launch-policy policy.json""");
            team = host.with("MOOR_TOKEN", token(host, "developer --role shop"));
            runWorkloads();
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Returns the prefix of a command of another user. The firewall knows a task by its user. */
    static String as(String uid) {
        return "setpriv --reuid=%1$s --regid=%1$s --clear-groups ".formatted(uid);
    }

    private String startServers(TestHost root) throws IOException {
        return switch (start) {
            case UP -> {
                started.add(root.start("up", "moor up"));
                yield "";
            }
            case BY_HAND -> {
                root.output("moor cluster init");
                var secret = " --cluster-secret .moor/cluster.secret";
                started.add(root.start("master", "moor master --http %s:5050".formatted(root.address()) + secret));
                started.add(root.start(
                        "agent", "moor agent --master %s --ip %s".formatted(master(), root.address()) + secret));
                yield "";
            }
            case SETUP -> startSetUp(root, "master agent");
        };
    }

    /** Without systemd, the setup prints the commands of its services. */
    private String startSetUp(TestHost root, String services) throws IOException {
        var output = root.output(
                "moor setup %s --ip %s --root root --output json 2>/dev/null".formatted(services, root.address()));
        for (var service : Json.read(output).required("services")) {
            started.add(root.start(
                    "service-" + started.size(), service.required("command").asText()));
        }
        return output;
    }

    private static String token(TestHost shell, String arguments) {
        return shell.output("moor token create %s 2>/dev/null".formatted(arguments))
                .strip();
    }

    private void runWorkloads() throws IOException {
        var service = """
                moorage: 1
                kind: service
                id: %s
                mem: 32MiB
                port: 80
                command: |
                  %s
                %s
                """;
        Files.writeString(
                host.home().resolve("own.yaml"),
                String.join(
                        "---\n",
                        service.formatted(
                                "web",
                                SERVE.formatted("web", "$MOORAGE_HOST_IP", "$PORT"),
                                "ports: {metrics: 9100}\nroutes: [web.localhost]\nenv: {PASSWORD: %s}"
                                        .formatted(PASSWORD)),
                        service.formatted("root", SERVE.formatted("root", "$MOORAGE_HOST_IP", "$PORT"), "user: root"),
                        """
                        moorage: 1
                        kind: job
                        id: job
                        mem: 32MiB
                        ports: 1
                        command: |
                          %s
                        """.formatted(SERVE.formatted("job", address(), "$PORT0")),
                        """
                        moorage: 1
                        kind: engine
                        id: engine
                        template:
                          mem: 32MiB
                          components:
                            server:
                              ports: {http: 1}
                              command: |
                                %s
                        """.formatted(SERVE.formatted("engine", "$IP", "$PORT_HTTP"))));
        Files.writeString(
                host.home().resolve("shop.yaml"),
                service.formatted(
                        "shop", SERVE.formatted("shop", "$MOORAGE_HOST_IP", "$PORT"), "routes: [shop.localhost]"));
        host.output("moor run --detach own.yaml");
        team.output("moor run shop.yaml");
    }

    /** Kills {@code moor up} but not its tasks, starts it with a secret, and returns the administrator's shell. */
    TestHost restartWithTls() throws IOException {
        started.get(1).killHard();
        host.output("moor cluster init");
        var shell = host.with("MOOR_MASTER", "https://127.0.0.1:5050");
        started.add(shell.start("up-with-tls", "moor up --cluster-secret .moor/cluster.secret"));
        shell.await("cat up-with-tls.log", "is ready");
        return shell.with("MOOR_TOKEN", token(shell, "admin --admin --secret .moor/cluster.secret"));
    }

    private String master() {
        return (start == Start.UP ? "http://" : "https://") + address() + ":5050";
    }

    private String address() {
        return start == Start.UP ? "127.0.0.1" : CabledHosts.MASTER;
    }

    /** Returns the command that prints the status of a request to the master. */
    String status(String path) {
        return STATUS + "'" + master() + path + "'";
    }

    /** Returns a value that a workload has recorded, once it runs. */
    String fact(String workload, String name) {
        var facts = host.await("find . -name %s.facts -exec cat {} +".formatted(workload), "LINK_LOCAL=");
        return facts.lines()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElseThrow();
    }

    int port(String workload, String name) {
        return Integer.parseInt(fact(workload, name));
    }

    /** Returns the status of a request to a port of the cluster's host, or 000 without a connection. */
    String get(TestHost client, String prefix, int port) {
        var target = client.equals(outside) ? CabledHosts.MASTER : address();
        return client.run("%s%s --connect-timeout 1 %s:%d".formatted(prefix, STATUS, target, port))
                .output();
    }

    void awaitOpen(TestHost client, String prefix, int port) {
        Outages.AWAIT.untilAsserted(
                "port %d accepts '%s'".formatted(port, prefix),
                () -> assertThat(get(client, prefix, port)).isEqualTo("200"));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        started.forEach(MoorProcess::killHard);
        Keepers.endBelow(directory);
        hosts.close();
    }
}
