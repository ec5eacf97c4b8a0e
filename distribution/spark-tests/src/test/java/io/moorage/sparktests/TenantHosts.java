package io.moorage.sparktests;

import io.moorage.testing.Keepers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A cluster with TLS on two hosts, which are network namespaces with no route out. Each tenant has a confined token, and the
 * resources of one host. The master runs on the host of {@link Tenant#RED}.
 */
final class TenantHosts {
    enum Tenant {
        RED("red", "10.78.0.1"),
        BLUE("blue", "10.78.0.2");

        final String role;
        final String address;

        Tenant(String role, String address) {
            this.role = role;
            this.address = address;
        }

        private String namespace() {
            return "moor-test-%d-%s".formatted(ProcessHandle.current().pid(), role);
        }

        /** Returns the start of a command that runs on this tenant's host. Unlike ip-netns, nsenter keeps the cgroups visible. */
        List<String> enter() {
            return List.of("nsenter", "--net=/run/netns/" + namespace());
        }
    }

    static final String MASTER = "https://" + Tenant.RED.address + ":5050";

    private final Path directory;
    private final List<Child> servers = new ArrayList<>();
    private final Map<String, String> tokens = new HashMap<>();

    TenantHosts(Path directory) {
        this.directory = directory;
    }

    void start() throws Exception {
        // The roles' users must be able to reach their sandboxes.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        connectHosts();
        moor("operator", "cluster", "init");
        var endpoint = Tenant.RED.address + ":5050";
        var master = serve(
                Tenant.RED,
                "master",
                "--data=" + directory.resolve("master"),
                "--http=" + endpoint,
                "--protect-services=false",
                "--cluster-secret=" + directory.resolve("operator/.moor/cluster.secret"));
        master.await("a listening master", () -> master.output().contains("listening"));
        tokens.put("operator", word(moor("operator", "token", "create", "operator", "--admin"), "moor1."));
        Files.writeString(authority(), moor("operator", "cluster", "authority"));
        var join = moor("operator", "cluster", "token", "--uses=2", "--master=" + endpoint);
        for (var tenant : Tenant.values()) {
            serve(
                    tenant,
                    "agent",
                    "join",
                    word(join, "moor-join-"),
                    "--data=" + directory.resolve("agent-" + tenant.role),
                    "--ip=" + tenant.address,
                    "--hostname=" + tenant.address,
                    "--runtime=process",
                    "--resources=cpus(%1$s):2;mem(%1$s):4096".formatted(tenant.role));
            tokens.put(
                    tenant.role,
                    word(moor("operator", "token", "create", tenant.role, "--role=" + tenant.role), "moor1."));
            var trusted = Files.createDirectories(directory.resolve(tenant.role + "/.moor/authorities"));
            Files.copy(authority(), trusted.resolve("authority.pem"));
        }
    }

    private void connectHosts() throws Exception {
        for (var tenant : Tenant.values()) {
            Child.run(directory, "ip", "netns", "add", tenant.namespace());
        }
        var link = "ip link add eth0 netns $0 type veth peer name eth0 netns $1";
        Child.run(directory, "sh", "-c", link, Tenant.RED.namespace(), Tenant.BLUE.namespace());
        for (var tenant : Tenant.values()) {
            var up = "ip -n $0 addr add $1/24 dev eth0 && ip -n $0 link set eth0 up && ip -n $0 link set lo up";
            Child.run(directory, "sh", "-c", up, tenant.namespace(), tenant.address);
        }
    }

    Path authority() {
        return directory.resolve("authority.pem");
    }

    /** Returns the token of a tenant's role, or the unconfined one of "operator". */
    String token(String principal) {
        return tokens.get(principal);
    }

    /** Runs a line of shell on the master's host, in which {@code moor} has the tenant's token. */
    String shell(Tenant tenant, String line) throws Exception {
        var moor = "moor() { '%s' \"$@\" 2>/dev/null; }; ".formatted(String.join("' '", Cluster.moorCommand(false)));
        return output(start(Tenant.RED, "sh", tenant.role, List.of("sh", "-c", moor + line)));
    }

    /** Runs a command as a batch job of a tenant, and returns its output. */
    String runTask(Tenant tenant, String... command) throws Exception {
        var arguments = new ArrayList<>(List.of("batch", "run", "--cpus=1", "--mem=1536", "--"));
        Collections.addAll(arguments, command);
        return moor(tenant.role, arguments.toArray(String[]::new));
    }

    /** Returns a response of the master to an operator. */
    String get(String path) throws Exception {
        return curl("--cacert", authority().toString(), "--oauth2-bearer", tokens.get("operator"), MASTER + path);
    }

    String curl(String... arguments) throws Exception {
        var command = new ArrayList<>(List.of("curl", "--silent", "--show-error", "--fail", "--noproxy", "*"));
        Collections.addAll(command, arguments);
        return output(start(Tenant.RED, "curl", "operator", command));
    }

    List<String> processIds(Tenant tenant) throws Exception {
        return output(new Child("ip", directory, Map.of(), List.of("ip", "netns", "pids", tenant.namespace())))
                .lines()
                .toList();
    }

    String serverLogs() throws IOException {
        var logs = new StringBuilder();
        for (var server : servers) {
            logs.append(server.output());
        }
        return logs.toString();
    }

    private String moor(String user, String... arguments) throws Exception {
        var command = new ArrayList<>(Cluster.moorCommand(false));
        Collections.addAll(command, arguments);
        return output(start(Tenant.RED, arguments[0], user, command));
    }

    private Child serve(Tenant host, String... arguments) throws IOException {
        var command = new ArrayList<>(Cluster.moorCommand(true));
        Collections.addAll(command, arguments);
        servers.add(start(host, arguments[0], arguments[0] + "-home-" + host.role, command));
        return servers.getLast();
    }

    private Child start(Tenant host, String name, String user, List<String> command) throws IOException {
        var home = Files.createDirectories(directory.resolve(user));
        var environment = new HashMap<>(Map.of("HOME", home.toString(), "MOOR_MASTER", MASTER));
        if (tokens.containsKey(user)) {
            environment.put("MOOR_TOKEN", tokens.get(user));
        }
        var entered = new ArrayList<>(host.enter());
        entered.addAll(command);
        return new Child(name, home, environment, entered);
    }

    private static String output(Child child) throws Exception {
        try (child) {
            child.expectExit(0);
            return child.output();
        }
    }

    private static String word(String output, String prefix) {
        return output.lines()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No line starts with %s:%n%s".formatted(prefix, output)));
    }

    /** Stops every process and deletes the hosts, also after a failed start. */
    void stop() throws Exception {
        servers.forEach(Child::close);
        Keepers.endBelow(directory);
        for (var tenant : Tenant.values()) {
            if (Files.exists(Path.of("/run/netns", tenant.namespace()))) {
                Child.run(directory, "ip", "netns", "del", tenant.namespace());
            }
        }
    }
}
