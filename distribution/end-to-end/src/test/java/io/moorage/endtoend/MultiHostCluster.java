package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A cluster as a site runs it: three masters with TLS, two agents with a Docker engine each, a proxy with DNS, and a team
 * with a confined token. Every host is a network namespace, and the commands are those of docs/operate/setup.md.
 *
 * <p>Tests that use it need the tags {@code root}, {@code docker} and {@code hosts}.
 */
final class MultiHostCluster {
    static final String TEAM = "shop";
    static final String IMAGE = "moorage-example/web:1";
    /** The proxy serves HTTP on port 8000 and DNS on port 8053 of this address. */
    static final String GATEWAY = CabledHosts.MASTER;

    /** The start of a command that queries the proxy's DNS. */
    static final String DIG = "dig @%s -p 8053 +short ".formatted(GATEWAY);

    private static final List<String> HOSTS = List.of("master1", "master2", "master3", "node1", "node2");

    private final Path directory;
    private final CabledHosts namespaces;
    private final FaultNetwork network;
    private final List<TestHost> hosts = new ArrayList<>();
    private final Map<String, HostDocker> engines = new LinkedHashMap<>();
    private final Map<String, MoorProcess> servers = new LinkedHashMap<>();
    private final Map<String, String> commands = new LinkedHashMap<>();
    private final Thread stopAtExit = new Thread(this::stopQuietly);
    private final TestHost operator;
    private TestHost team;
    private String adminFlag = " --admin";
    private String masterFlags = "";
    private String proxyFlags = "";
    private String agentFlags = "--resources 'cpus:4;mem:4096;disk:8192'";
    private String serverJavaOptions = "";
    private String policyFields = "";

    /** Creates the hosts. The directory's path must be short, because it will hold Unix sockets. */
    MultiHostCluster(Path directory) throws IOException, InterruptedException {
        this(directory, 0);
    }

    /** Also creates hosts on which nothing is started. */
    MultiHostCluster(Path directory, int spareHosts) throws IOException, InterruptedException {
        var names = new ArrayList<>(HOSTS);
        IntStream.rangeClosed(1, spareHosts).forEach(number -> names.add("spare" + number));
        this.directory = directory;
        Files.createDirectories(shared());
        TestHost.install(directory);
        namespaces = new CabledHosts(names.toArray(String[]::new));
        network = new FaultNetwork(namespaces.namespacePrefix(), names);
        for (int i = 0; i < names.size(); i++) {
            hosts.add(namespaces.shell(names.get(i), names.get(i), CabledHosts.address(i), directory));
        }
        operator = client("operator");
        team = client("team");
    }

    /** Returns a new shell beside the proxy, without a token or trust in the cluster. */
    TestHost client(String name) throws IOException {
        return namespaces
                .shell(name, FaultNetwork.ROUTER, GATEWAY, directory)
                .with("MOOR_MASTER", "https://" + endpoint(masters().getFirst()))
                .with("MOOR_WATCH", "0s")
                .with("EXAMPLES", AuthorShell.ROOT.resolve("examples").toString());
    }

    /** Before the start, replaces the agents' flags and adds JVM options for every master, agent and the proxy. */
    void configure(String agentFlags, String serverJavaOptions) {
        this.agentFlags = agentFlags;
        this.serverJavaOptions = serverJavaOptions;
    }

    /** Before the start, adds a top-level field with a JSON value to the launch policy. */
    void addPolicy(String field, String value) {
        policyFields += ", \"%s\": %s".formatted(field, value);
    }

    /** Starts the cluster with further flags for every master and for the proxy. */
    void start(String masterFlags, String proxyFlags) throws IOException {
        this.masterFlags = masterFlags;
        this.proxyFlags = proxyFlags;
        start();
    }

    /** Starts one master with the agents and the proxy, and then adds the other masters. */
    void start() throws IOException {
        startWithOneMaster(masterFlags);
        startProxy();
        addMasters();
        operator.await("moor agents", "node1", "node2");
    }

    /** Starts the cluster with the CLI of 0.5, in which a token without a role is an administrator's. */
    void startWithRelease() throws IOException {
        adminFlag = "";
        start();
    }

    /** Starts only one master, with further flags, and the agents. That leaves more CPU time to heavy tasks. */
    void startWithOneMaster(String masterFlags) throws IOException {
        this.masterFlags = masterFlags;
        Runtime.getRuntime().addShutdownHook(stopAtExit);
        for (var agent : agents()) {
            engines.put(agent.name(), new HostDocker(agent));
        }
        operator.output("moor cluster init");
        startMaster(masters().getFirst(), "");
        joinAgents();
        createTokens();
    }

    private void startMaster(TestHost master, String flags) throws IOException {
        Files.copy(
                operator.home().resolve(".moor/cluster.secret"), master.home().resolve("cluster.secret"));
        Files.writeString(
                master.home().resolve("policy.json"), """
                {"roles": {"%s": {"proxy_hosts": ["*.localhost", "*.test"], "host_paths": ["%s"]}}%s}""".formatted(TEAM, shared(), policyFields + openServices()));
        var command = "moor master --http %s --cluster-secret cluster.secret --launch-policy policy.json %s"
                .formatted(endpoint(master), masterFlags + " " + flags);
        startServer(master, command);
    }

    /** Tests connect to the team's instances from outside, unless they add the protection. For 0.5, that is the default. */
    private String openServices() {
        return policyFields.contains("protect_services") || adminFlag.isEmpty() ? "" : ", \"protect_services\": false";
    }

    private void startServer(TestHost host, String command) throws IOException {
        var configured = host.with("MOOR_JAVA_OPTS", TestHost.JAVA_OPTIONS + " " + serverJavaOptions);
        servers.put(host.name(), configured.start("moor", command));
        commands.put(host.name(), command);
    }

    /** Kills the servers of these hosts, and then starts them with the same flags. */
    void restart(TestHost... restarted) throws IOException {
        for (var host : restarted) {
            server(host).killHard();
        }
        for (var host : restarted) {
            startServer(host, commands.get(host.name()));
        }
    }

    private void joinAgents() throws IOException {
        var token = operator.output(
                "moor cluster token --uses 2 --master " + endpoint(masters().getFirst()) + " 2>/dev/null");
        for (var agent : agents()) {
            engines.get(agent.name()).awaitReady();
            agent.output(AuthorShell.ROOT.resolve("examples/build-web-image.sh").toString());
        }
        awaitListening(masters().getFirst());
        for (var agent : agents()) {
            agent.output("moor agent join %s --ip %s --no-start".formatted(token.strip(), agent.address()));
            startServer(
                    agent, "moor agent --ip %s --hostname %s %s".formatted(agent.address(), agent.name(), agentFlags));
        }
    }

    /** Kills an agent with its tasks, and deletes its data. */
    void destroy(TestHost agent) throws IOException {
        server(agent).killHard();
        Keepers.endBelow(agent.home().resolve(".moor"));
        docker(agent).killContainers();
        agent.output("mv .moor destroyed; rm -rf destroyed");
    }

    /** Sends a signal to all processes of a host, apart from its Docker engine. A second pass finds those that were just started. */
    void signalAll(TestHost host, String signal) {
        operator.output("""
                for pass in 1 2; do
                  ps -o pid=,comm= -p "$(ip netns pids %s | paste -sd, -)" | awk '$2 !~ /^(dockerd|containerd)/ {print $1}' | xargs -r kill -%s || true
                done""".formatted(host.namespace().getFileName(), signal));
    }

    /** Joins a spare host as an agent without Docker. */
    void join(TestHost spare, String flags) throws IOException {
        commands.put(
                spare.name(), "moor agent --ip %s --hostname %s %s".formatted(spare.address(), spare.name(), flags));
        replace(spare);
    }

    /** Joins a destroyed host as a new agent. */
    void replace(TestHost agent) throws IOException {
        var token = operator.output("moor cluster token --master %s 2>/dev/null"
                .formatted(endpoint(masters().getFirst())));
        agent.output("moor agent join %s --ip %s --no-start".formatted(token.strip(), agent.address()));
        startServer(agent, commands.get(agent.name()));
    }

    private void createTokens() {
        operator.output("moor token create operator --save" + adminFlag);
        operator.output("moor cluster authority > authority.pem");
        team = signIn(team, "developer --role " + TEAM);
    }

    private TestHost signIn(TestHost client, String tokenArguments) {
        var trusting = client.with(
                "CURL_CA_BUNDLE", operator.home().resolve("authority.pem").toString());
        trusting.output("mkdir -p ~/.moor/authorities; cp $CURL_CA_BUNDLE ~/.moor/authorities/");
        var token = operator.output("moor token create %s 2>/dev/null".formatted(tokenArguments));
        return trusting.with("MOOR_TOKEN", token.strip());
    }

    void startProxy() throws IOException {
        var gateway = signIn(client("proxy"), "proxy" + adminFlag);
        if (proxyFlags.contains("--credential credential")) {
            operator.output("umask 077; moor token create edge --renewing ingress >../proxy/credential");
        }
        var command = "moor proxy --http %s:8000 --dns %s:8053 --service-ports 1-65535 %s"
                .formatted(GATEWAY, GATEWAY, proxyFlags);
        startServer(gateway, command);
        gateway.await("curl -sS -i %s:8000; cat moor.log".formatted(GATEWAY), " 404 ");
    }

    void addMasters() throws IOException {
        var added = masters().subList(1, 3);
        for (var master : added) {
            startMaster(master, "--join " + endpoint(masters().getFirst()));
        }
        added.forEach(this::awaitListening);
        operator.output("moor masters add %s %s".formatted(endpoint(added.get(0)), endpoint(added.get(1))));
    }

    private void awaitListening(TestHost master) {
        master.await("cat moor.log", "listening");
    }

    static String endpoint(TestHost master) {
        return master.address() + ":5050";
    }

    List<TestHost> masters() {
        return hosts.subList(0, 3);
    }

    List<TestHost> agents() {
        return hosts.subList(3, HOSTS.size());
    }

    List<TestHost> spareHosts() {
        return hosts.subList(HOSTS.size(), hosts.size());
    }

    /** Returns a directory that the team's containers may mount. */
    Path shared() {
        return directory.resolve("shared");
    }

    /** Returns a shell with a saved, unrestricted token. */
    TestHost operator() {
        return operator;
    }

    /** Returns a shell whose token is confined to {@link #TEAM}, and whose curl trusts the cluster. */
    TestHost team() {
        return team;
    }

    /** Returns a shell like {@link #team} for another role; for {@code *}, its token is not confined. */
    TestHost tenant(String role) throws IOException {
        var name = role.equals("*") ? "admin" : role;
        return signIn(client(name), name + (role.equals("*") ? adminFlag : " --role " + role));
    }

    /** Returns the process of a master or an agent. */
    MoorProcess server(TestHost host) {
        return servers.get(host.name());
    }

    MoorProcess proxy() {
        return servers.get("proxy");
    }

    HostDocker docker(TestHost agent) {
        return engines.get(agent.name());
    }

    /** Returns the output of every master, agent and proxy, by name. */
    Map<String, String> logs() {
        var logs = new LinkedHashMap<String, String>();
        servers.forEach((name, server) -> logs.put(name, server.output()));
        return logs;
    }

    /** Fails if a log asks an operator to act, or contains the team's token. */
    void assertCleanLogs() {
        var token = team.environment().get("MOOR_TOKEN");
        logs().forEach((name, log) -> assertThat(
                        log.lines().filter(line -> line.contains(" ERROR ") || line.contains(token)))
                .as("errors and tokens in the log of " + name)
                .isEmpty());
    }

    /** Drops all packets between a host and the other masters and agents. Clients and the proxy still reach it. */
    void isolate(TestHost host) throws IOException, InterruptedException {
        isolateExceptFrom(host, host);
    }

    /** Like {@link #isolate}, but one other host still reaches both sides. */
    void isolateExceptFrom(TestHost host, TestHost bridge) throws IOException, InterruptedException {
        int number = hosts.indexOf(host);
        var others = IntStream.range(0, hosts.size())
                .filter(other -> other != number && other != hosts.indexOf(bridge))
                .boxed()
                .toList();
        network.drop(List.of(number), others);
        network.drop(others, List.of(number));
    }

    /** Drops all packets between an agent and the masters. It still reaches the other agents. */
    void isolateFromMasters(TestHost agent) throws IOException, InterruptedException {
        var masters = masters().stream().map(hosts::indexOf).toList();
        network.drop(List.of(hosts.indexOf(agent)), masters);
        network.drop(masters, List.of(hosts.indexOf(agent)));
    }

    void heal() throws IOException, InterruptedException {
        network.heal();
    }

    /** Stops every process and task, also after a failed start. The files stay. */
    void stop() throws IOException, InterruptedException {
        Runtime.getRuntime().removeShutdownHook(stopAtExit);
        stopProcesses();
    }

    private void stopQuietly() {
        try {
            stopProcesses();
        } catch (IOException | InterruptedException e) {
            System.err.println("Cannot stop the cluster in " + directory + ": " + e);
        }
    }

    private void stopProcesses() throws IOException, InterruptedException {
        for (var server : servers.values()) {
            server.killHard();
        }
        Keepers.endBelow(directory);
        for (var engine : engines.values()) {
            engine.stop();
        }
        namespaces.close();
    }
}
