package io.moorage.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Moor;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.EventStream;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.master.Master;
import io.moorage.master.MasterConfig;
import io.moorage.master.backup.EncryptedBackup;
import io.moorage.master.server.HttpConfig;
import io.moorage.protocol.Operation;
import io.moorage.server.agent.LeftTasks;
import io.moorage.testing.Await;
import io.moorage.testing.LiveFiles;
import io.moorage.testing.Ports;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Real tasks receive a secret, and nothing else contains it. The masters are in this process, which exposes their grid. */
@Tag("full")
@Tag("scenarios")
class SecretsEndToEndTest {
    private static final String VALUE = "v" + UUID.randomUUID();
    private static final String SHARED = """
"cpus":0.1,"mem":32,"disk":1,"secrets":{"s":{"source":"/db/pw"}},"role":"red\"""";
    private static final String ENV = "\"env\":{\"PW\":{\"secret\":\"s\"}}";
    private static final String VOLUMES = "\"volumes\":[{\"containerPath\":\"in/pw\",\"secret\":\"s\"}]";
    private static final String PROVE =
            "echo $PW $(cat in/pw) $(stat -f -c %T in/pw) | tr a-z A-Z >$MESOS_SANDBOX/proof";
    private static final String PROOF = (VALUE + " " + VALUE + " tmpfs\n").toUpperCase(Locale.ROOT);

    @TempDir
    private Path home;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.moorage");
    private final FileAppender<ILoggingEvent> log = new FileAppender<>();
    private final StringBuilder seen = new StringBuilder();
    private Master master;
    private MasterClient client;
    private InspectedGrid grid;
    private EventStream events;
    private Process agent;

    @BeforeEach
    void start() throws Exception {
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
        var encoder = new PatternLayoutEncoder();
        encoder.setContext(logger.getLoggerContext());
        encoder.setPattern("%msg%n");
        encoder.start();
        log.setContext(logger.getLoggerContext());
        log.setEncoder(encoder);
        log.setFile(home.resolve("master.log").toString());
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.DEBUG);
        var bundled = Stream.of("marathon-like", "chronos-like", "batch")
                .map(name -> Path.of("../../frameworks", name, "target"))
                .toList();
        var plugins = new MasterConfig.Plugins(bundled, Map.of(), Map.of());
        master = Master.start(MasterConfig.in(home.resolve("m"))
                .needingAgent(true)
                .listeningOn(HttpConfig.on("127.0.0.1", Ports.freeForMaster()))
                .withPlugins(plugins));
        client = new MasterClient(MasterAddress.parse(address(), "test"), "test");
        startAgent();
        master.ready().get(120, TimeUnit.SECONDS);
        grid = new InspectedGrid(home.resolve("standby"), plugins, client);
        events = client.events("/moorage/v1/events");
    }

    @AfterEach
    void stop() throws Exception {
        agent.destroyForcibly().waitFor();
        new LeftTasks(home.resolve("a")).end();
        events.close();
        http.shutdownNow();
        master.close();
        grid.close();
        logger.setLevel(null);
        logger.detachAppender(log);
        log.stop();
    }

    @Test
    void shouldDeliverASecretToEveryFrameworkAndRevealItNowhere() throws Exception {
        // given a secret of another role
        set("blue");
        var common = SHARED + ",\"container\":{\"type\":\"MESOS\"," + VOLUMES + "}";
        run("""
{"id":"web","cmd":"%s; exec perl -e '$0 = q(title) x 9999; sleep 600'","user":"nobody",%s,%s,"healthChecks":[{"protocol":"COMMAND",
 "delaySeconds":0,"intervalSeconds":1,"command":{"value":"test x$PW = x$(cat in/pw) -a x$PW != x"}}]}""".formatted(PROVE, common, ENV));
        run("{\"id\":\"once\",\"array\":1,\"command\":\"%s\",%s,%s}".formatted(PROVE, common, ENV));
        run("{\"id\":\"cancelled\",\"cmd\":\"%s\",%s,%s}".formatted(PROVE, common, ENV));
        run("""
{"name":"nightly","schedule":"R1//P1D","executor":"%s","command":"true","retries":0,%s,
 "environmentVariables":[{"name":"PW","secret":"s"}]}""".formatted(PROVE, common));
        await("four tasks wait for the secret", () -> waiting() == 4);
        for (var id : List.of("web", "once", "nightly", "red")) {
            assertThat(moor("explain", id)).contains("Waiting for secret 'db/pw' of role 'red'");
        }
        moor("rm", "cancelled");
        await("three tasks wait for the secret", () -> waiting() == 3);

        // when
        set("red");

        // then
        await(
                "three tasks have the secret",
                () -> proofs() == 3
                        && client.get("/v2/apps/web")
                                        .json()
                                        .at("/app/tasksHealthy")
                                        .asInt()
                                == 1);
        assertThat(moor("explain", "web")).doesNotContain("Waiting for secret");
        assertThat(moor("secret", "list")).containsPattern("db/pw +red");
        launchWithInlineSecrets();
        await("all tasks have the secret", () -> proofs() == 4);
        assertThat(files().toString()).contains("a/keeper/");
        assertNoLeak();

        // and the files outlive the agent, but not the task
        var links = files().stream().filter(path -> path.endsWith("in/pw")).toList();
        agent.destroyForcibly().waitFor();
        startAgent();
        await(
                "a command reads the secret",
                () -> terminal()
                        .run("exec", "web", "--", "cat", "in/pw")
                        .output()
                        .equals(VALUE));
        assertThat(terminal().run("exec", "web", "--", "printenv", "PW").output())
                .isEqualTo(VALUE + "\n");
        moor("rm", "web");
        assertThat(links).hasSize(4);
        await("the secret files are deleted", () -> links.stream().noneMatch(Files::exists));
    }

    @Test
    void shouldWriteConfigurationFilesForEveryKindOfTask() throws Exception {
        set("red");
        var files = """
                "files":{"etc/pw":"{{secret s}} {{secret s}}",
                 "bin/prove":"#!/bin/sh\\necho $(cat etc/pw) $(stat -f -c %T etc/pw) | tr a-z A-Z >{{MESOS_SANDBOX}}/proof"}""";

        run("{\"id\":\"web\",\"cmd\":\"bin/prove; sleep 600\",\"user\":\"nobody\",%s,%s}".formatted(SHARED, files));
        run("{\"id\":\"once\",\"array\":1,\"command\":\"bin/prove\",%s,%s}".formatted(SHARED, files));
        run("{\"name\":\"nightly\",\"schedule\":\"R1//P1D\",\"command\":\"bin/prove\",%s,%s}".formatted(SHARED, files));
        run("""
                {"id":"pod","role":"red","secrets":{"s":{"source":"db/pw"}},"containers":[{"name":"c","resources":{"cpus":0.1,"mem":32},
                 "exec":{"command":{"shell":"bin/prove; sleep 600"}},%s}]}""".formatted(files));

        await("four tasks have read their files", () -> proofs() == 4);
        assertNoLeak();
    }

    @Test
    @Tag("docker")
    void shouldDeliverASecretToAContainerThatIsNotRoot() throws Exception {
        var image = "moorage-test/secrets:" + master.port();
        assumeTrue(
                shell(
                        "mkdir bin && cp /bin/busybox bin && for p in sh cat stat tr sleep; do ln -s busybox bin/$p; done && tar c bin | docker import - "
                                + image),
                "Needs Docker and busybox-static.");
        try {
            set("red");
            run("""
{"id":"web","cmd":"%s; sleep 600","user":"1234",%s,%s,
 "container":{"type":"DOCKER","docker":{"image":"%s"},%s}}""".formatted(PROVE, SHARED, ENV, image, VOLUMES.replace("in/", "/in/")));
            run("""
                    {"id":"files","array":1,"command":"$MESOS_SANDBOX/prove",%s,"container":{"type":"DOCKER","docker":{"image":"%s"}},
                     "files":{"/etc/app/pw":"{{secret s}} {{secret s}}","/etc/app/type":"tmpfs",
                      "prove":"#!/bin/sh\\necho $(cat /etc/app/pw) $(cat /etc/app/type) | tr a-z A-Z >{{MESOS_SANDBOX}}/proof"}}""".formatted(SHARED, image));
            await("both tasks have the secret", () -> proofs() == 2);
            assertNoLeak();
            moor("rm", "web");
        } finally {
            shell("docker ps -aq -f ancestor=%1$s | xargs -r docker rm -f; docker rmi %1$s".formatted(image));
        }
    }

    @Test
    void shouldUpdateTheFilesOfAProcess() throws Exception {
        followAddresses("etc/mounted", "\"user\":\"nobody\"");
    }

    @Test
    @Tag("docker")
    void shouldUpdateTheFilesOfAContainer() throws Exception {
        var image = "moorage-test/files:" + master.port();
        assumeTrue(
                shell("mkdir bin && cp /bin/busybox bin && bin/busybox --install bin && tar c bin | docker import - "
                        + image),
                "Needs Docker and busybox-static.");
        try {
            followAddresses("/etc/mounted", """
                    "user":"1234","container":{"type":"DOCKER","docker":{"image":"%s"}}""".formatted(image));
        } finally {
            shell("docker ps -aq -f ancestor=%1$s | xargs -r docker rm -f; docker rmi %1$s".formatted(image));
        }
    }

    @Test
    void shouldGiveANewValueToAProcess() throws Exception {
        followSecret("etc", "\"type\":\"MESOS\"");
    }

    @Test
    @Tag("docker")
    void shouldGiveANewValueToAContainer() throws Exception {
        var image = "moorage-test/follow:" + master.port();
        assumeTrue(
                shell("mkdir bin && cp /bin/busybox bin && bin/busybox --install bin && tar c bin | docker import - "
                        + image),
                "Needs Docker and busybox-static.");
        try {
            followSecret("/etc/app", "\"type\":\"DOCKER\",\"docker\":{\"image\":\"%s\"}".formatted(image));
        } finally {
            shell("docker ps -aq -f ancestor=%1$s | xargs -r docker rm -f; docker rmi %1$s".formatted(image));
        }
    }

    /** One app is signalled and another is restarted. Each then writes what its files contain. */
    private void followAddresses(String mounted, String runtime) throws Exception {
        set("red");
        var prove = "echo $(cat etc/plain) $(cat %s) | tr a-z A-Z >proof".formatted(mounted);
        var app = """
                {"id":"%s","cmd":"cd $MESOS_SANDBOX; %s; while :; do sleep 600 & wait; done",%s,%s,"files":{
                 "etc/plain":{"text":"{{MARATHON_APP_ID}}={{range /db}}x{{else}}-{{end}}{{range /hidden}}y{{end}}","onChange":"%5$s"},
                 "%6$s":{"text":"{{range /db}}x{{else}}none yet{{end}}={{secret s}}","onChange":"%5$s"}}}""";
        var target = "{\"id\":\"%s\",\"role\":\"%s\",\"cmd\":\"sleep 600\",\"cpus\":0.1,\"mem\":32,\"instances\":%d}";
        run(target.formatted("hidden", "blue", 1));
        run(app.formatted("web", "trap '%1$s' HUP; %1$s".formatted(prove), SHARED, runtime, "SIGHUP", mounted));
        run(app.formatted("client", prove, SHARED, runtime, "restart", mounted));
        awaitProof("/web=- none yet=");
        awaitProof("/client=- none yet=");
        var web = client.get("/v2/apps/web").json().at("/app/tasks/0/id");

        run(target.formatted("db", "red/data", 1));
        awaitProof("/web=x x=");

        agent.destroyForcibly().waitFor();
        startAgent();
        run(target.formatted("db", "red/data", 2));
        awaitProof("/web=xx xx=");
        awaitProof("/client=xx xx=");

        assertThat(client.get("/v2/apps/web").json().at("/app/tasks/0/id")).isEqualTo(web);
        assertNoLeak();
    }

    /** One app is signalled, one is restarted, and one keeps the old value. The agent is down for one of the changes. */
    private void followSecret(String directory, String container) throws Exception {
        set("red", "first");
        var app = """
                {"id":"%s","role":"red","cpus":0.1,"mem":32,"user":"%s","secrets":{"s":{"source":"db/pw"%s}},%s,
                 "cmd":"cd $MESOS_SANDBOX; p() { echo $MARATHON_APP_ID %s | tr a-z A-Z >proof; }; trap p HUP; p; while :; do sleep 600 & wait; done",
                 "container":{%s,"volumes":[{"containerPath":"%s/pw","secret":"s"}]}}""";
        var user = directory.startsWith("/") ? "1234" : "nobody";
        var files = "\"files\":{\"%s/conf\":\"pw={{secret s}}\"}".formatted(directory);
        var read = "$(cat %1$s/pw) $(cat %1$s/conf)".formatted(directory);
        run(app.formatted("web", user, ",\"onChange\":\"SIGHUP\"", files, read, container, directory));
        run(app.formatted("client", user, ",\"onChange\":\"restart\"", ENV, "$PW", container, directory));
        run(app.formatted("fixed", user, "", files, read, container, directory));
        List.of("/web first pw=first", "/client first", "/fixed first pw=first").forEach(this::awaitLine);
        var web = client.get("/v2/apps/web").json().at("/app/tasks/0/id");

        set("red", "second");
        assertThat(Files.readString(home.resolve("cli.log")))
                .containsPattern("client +1 +restart")
                .containsPattern("web +1 +SIGHUP")
                .doesNotContain("fixed");
        awaitLine("/web second pw=second");

        moor("secret", "rotate-key");
        await("the secret has the new key", () -> moor("secret", "list").contains("All secrets have it"));
        agent.destroyForcibly().waitFor();
        set("red");
        startAgent();
        awaitProof("/web " + VALUE + " pw=");
        awaitProof("/client ");

        assertThat(client.get("/v2/apps/web").json().at("/app/tasks/0/id")).isEqualTo(web);
        assertThat(moor("exec", "fixed", "--", "cat", directory + "/pw")).isEqualTo("first");
        assertNoLeak();
    }

    private void awaitProof(String start) {
        awaitLine(start + VALUE);
    }

    private void awaitLine(String line) {
        var expected = (line + "\n").toUpperCase(Locale.ROOT);
        await("a task has read " + line, () -> {
            for (var file : files()) {
                if (file.endsWith("proof") && Files.readString(file).equals(expected)) {
                    return true;
                }
            }
            return false;
        });
    }

    private void launchWithInlineSecrets() throws Exception {
        var subscribed = http.send(
                schedulerCall(
                                "{'type':'SUBSCRIBE','subscribe':{'framework_info':{'name':'own','user':'','checkpoint':true,'failover_timeout':600}}}")
                        .build(),
                HttpResponse.BodyHandlers.ofInputStream());
        try (var stream = subscribed.body()) {
            var offer = TokenHolder.nextRecord(stream, "OFFERS").at("/offers/offers/0");
            var secret = "'type':'SECRET','secret':{'type':'VALUE','value':{'data':'%s'}}"
                    .formatted(Base64.getEncoder().encodeToString(VALUE.getBytes(ISO_8859_1)));
            var accept = schedulerCall("""
{'type':'ACCEPT','framework_id':%s,'accept':{'offer_ids':[%s],'operations':[{'type':'LAUNCH','launch':{'task_infos':[
 {'name':'t','task_id':{'value':'t'},'agent_id':%s,'resources':%s,
  'command':{'value':'%s','environment':{'variables':[{'name':'PW',%s}]}},
  'container':{'type':'MESOS','volumes':[{'mode':'RO','container_path':'in/pw','source':{%s}}]}}]}}]}}""".formatted(
                                    offer.path("framework_id"),
                                    offer.path("id"),
                                    offer.path("agent_id"),
                                    offer.path("resources"),
                                    PROVE,
                                    secret,
                                    secret))
                    .header(
                            "mesos-stream-id",
                            subscribed.headers().firstValue("mesos-stream-id").orElseThrow());
            assertThat(http.send(accept.build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .isEmpty();
            assertThat(TokenHolder.nextRecord(stream, "UPDATE\"").toString()).contains("TASK_STARTING");
        }
    }

    private HttpRequest.Builder schedulerCall(String json) {
        return HttpRequest.newBuilder(URI.create("http://" + address() + "/api/v1/scheduler"))
                .headers("content-type", "application/json", "accept", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    }

    private void assertNoLeak() throws Exception {
        var needles = List.of(VALUE, Base64.getEncoder().encodeToString(VALUE.getBytes(ISO_8859_1)));
        assertThat(moor("backup", home.resolve("backup").toString())).contains("needs the recovery key");
        await(
                "the grid and the event stream are current",
                () -> grid.content().contains("TASK_RUNNING") && seen.indexOf("SecretSet") >= 0);
        assertThat(grid.content()).contains("db/pw").doesNotContain(needles);
        assertThat(backup())
                .contains("db/pw")
                .doesNotContain(needles)
                .doesNotContain(Files.readString(home.resolve("m/secret")).strip());
        requestEverything();
        assertThat(seen).contains("db/pw").doesNotContain(needles);
        assertThat(files().toString()).contains("m/registry/", "audit.log", "a/journal/", "master.log", "agent.log");
        for (var file : files()) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                assertThat(needles).as("%s", file).noneMatch(Files.readString(file, ISO_8859_1)::contains);
            }
        }
    }

    private void requestEverything() throws Exception {
        var state = client.get("/moorage/v1/state").json();
        var task = client.get("/v2/tasks").json().at("/tasks/0/id").asText();
        var framework = client.get("/v2/info").json().path("frameworkId").asText();
        var paths = new ArrayList<>(
                master.operations().stream().map(Operation::path).distinct().toList());
        paths.remove("/moorage/v1/events");
        paths.addAll(List.of(
                "/files/browse",
                "/files/read",
                "/files/download",
                "/files/debug",
                "/v2/apps/web",
                "/v2/queue",
                "/scheduler/jobs",
                "/moorage/v1/secrets/db/pw?role=red"));
        for (var path : paths) {
            var filled = path.replace("{frameworkId}", framework)
                    .replace("{taskId}", task)
                    .replaceAll("\\{[^}]+}", "x");
            request(master.port(), filled + (path.contains("{taskId}") ? "?path=in/pw" : ""), "");
        }
        int agentPort = state.at("/agents/0/port").asInt();
        for (var path : List.of("/state", "/containers", "/flags", "/monitor/statistics")) {
            request(agentPort, path, "");
        }
        for (var file : files()) {
            if (file.endsWith("in/pw")) {
                request(agentPort, "/files/download?path=" + MasterClient.query(file.toString()), "");
            }
        }
        for (int port : List.of(master.port(), agentPort)) {
            request(port, "/api/v1", "{\"type\":\"GET_STATE\"}");
        }
        moor("describe", "web");
    }

    private void request(int port, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json")
                .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body));
        seen.append(http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .get(60, TimeUnit.SECONDS)
                .body());
    }

    private String backup() throws IOException {
        var content = new StringBuilder();
        var state = new ByteArrayOutputStream();
        var key = RecoveryKey.of(ClusterSecret.read(home.resolve("m/secret")));
        assertThat(EncryptedBackup.decrypt(home.resolve("backup"), key, state)).containsKey("secret");
        try (var zip = new ZipInputStream(new ByteArrayInputStream(state.toByteArray()))) {
            while (zip.getNextEntry() != null) {
                content.append(new String(zip.readAllBytes(), ISO_8859_1));
            }
        }
        return content.toString();
    }

    private List<Path> files() throws IOException {
        try (var all = LiveFiles.walk(home)) {
            return all.toList();
        }
    }

    private int proofs() throws IOException {
        int count = 0;
        for (var file : files()) {
            count += file.endsWith("proof") && Files.readString(file).equals(PROOF) ? 1 : 0;
        }
        return count;
    }

    private int waiting() {
        return client.get("/moorage/v1/secrets").json().findValues("tasks").stream()
                .mapToInt(JsonNode::asInt)
                .sum();
    }

    private void await(String what, Callable<Boolean> condition) {
        Await.atMost(Await.TIMEOUT)
                .reporting(() -> moor("explain", "web") + moor("ps"))
                .until(what, () -> {
                    if (condition.call()) {
                        return true;
                    }
                    events.next(Duration.ofMillis(500)).ifPresent(seen::append);
                    return false;
                });
    }

    private void set(String role) throws Exception {
        set(role, VALUE);
    }

    private void set(String role, String value) throws Exception {
        var command = spawn("cli.log", "secret", "set", "db/pw", "--role", role);
        try (var in = command.getOutputStream()) {
            in.write((value + "\n").getBytes(ISO_8859_1));
        }
        assertThat(command.waitFor())
                .as(Files.readString(home.resolve("cli.log")))
                .isZero();
    }

    private void run(String definition) throws IOException {
        moor(
                "run",
                "--detach",
                Files.writeString(home.resolve("work.json"), definition).toString());
    }

    private String moor(String... arguments) {
        var result = terminal().run(arguments);
        assertThat(result.exitCode()).as("%s", result).isZero();
        seen.append(result);
        return result.output();
    }

    private Terminal terminal() {
        return new Terminal(home, Map.of("MOOR_MASTER", address()));
    }

    private String address() {
        return "127.0.0.1:" + master.port();
    }

    private void startAgent() throws IOException {
        agent = spawn("agent.log", "agent", "--http=127.0.0.1:0", "--data=" + home.resolve("a"));
    }

    private Process spawn(String output, String... arguments) throws IOException {
        var builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Moor.class.getName());
        builder.command().addAll(List.of(arguments));
        builder.command().add("--master=" + address());
        builder.environment().put("HOME", home.toString());
        return builder.redirectErrorStream(true)
                .redirectOutput(home.resolve(output).toFile())
                .start();
    }

    private boolean shell(String script) throws Exception {
        return new ProcessBuilder("sh", "-c", script)
                        .directory(home.toFile())
                        .start()
                        .waitFor()
                == 0;
    }
}
