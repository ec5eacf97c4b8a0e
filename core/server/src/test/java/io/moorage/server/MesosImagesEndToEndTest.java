package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Images in containers of type MESOS, from a scheduler's call or a definition to a real Docker engine. */
@Tag("full")
@Tag("scenarios")
@Tag("docker")
@Tag("root")
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can switch users")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MesosImagesEndToEndTest {
    private static final String NAME = "moorage-test-mesos-" + UUID.randomUUID();
    private static final String PLAIN = NAME + ":plain";
    private static final String ENTRY = NAME + ":entry";
    private static final String SIZE =
            "{'name':'cpus','type':'SCALAR','scalar':{'value':0.1}},{'name':'mem','type':'SCALAR','scalar':{'value':32}},{'name':'disk','type':'SCALAR','scalar':{'value':1}}";
    private static final String REPORT = "'command':{'value':'echo $(id -u) $PWD $FROM'}";

    private static LocalCluster up;
    private static TokenHolder operator;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/bin/busybox")) && shell("docker info").exitValue() == 0,
                "needs Docker and busybox");
        up = new LocalCluster("marathon-like", "chronos-like");
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwxr-xr-x"));
        var built = shell("""
                mkdir -p %1$s/bin %1$s/app; cd %1$s; cp /bin/busybox .; ./busybox --install bin
                tar -c . | docker import -c 'USER 70' -c 'ENV FROM=image' -c 'CMD ["echo", "default"]' - %2$s
                tar -c . | docker import -c 'WORKDIR /app' -c 'ENTRYPOINT ["echo", "entry"]' -c 'CMD ["default"]' - %3$s
                docker network create --internal %4$s
                """.formatted(up.home().resolve("image"), PLAIN, ENTRY, NAME));
        assertThat(built.exitValue()).as(output(built)).isZero();
        up.start("--authenticate");
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
    }

    @AfterAll
    static void stop() throws Exception {
        if (up != null) {
            up.close();
            shell("docker rmi -f %s %s; docker network rm %s".formatted(PLAIN, ENTRY, NAME));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            plain | 'value':'echo $(id -u) $PWD $FROM'                  | 0 /mnt/mesos/sandbox image
            plain | 'value':'echo $FROM','environment':{'variables':[{'name':'FROM','value':'task'}]} | task
            plain | 'value':'touch f && id -u','user':'daemon'          | 1
            plain | 'shell':false                                       | default
            plain | 'shell':false,'arguments':['own']                   | own
            entry | 'value':'echo $PWD $MESOS_SANDBOX'                  | /app /mnt/mesos/sandbox
            entry | 'shell':false                                       | entry default
            entry | 'shell':false,'arguments':['own']                   | entry own
            entry | 'shell':false,'value':'pwd'                         | /app
            entry | 'shell':false,'value':'echo','arguments':['e','own'] | own
            """)
    void shouldRunACommandByTheRulesOfMesos(String tag, String command, String expected) throws Exception {
        try (var framework = new Framework(operator, "*")) {
            assertThat(framework.run("'command':{%s},%s".formatted(command, container(NAME + ":" + tag, "", ""))))
                    .isEqualTo(expected);
        }
    }

    @Test
    void shouldUseTheHostsNetworkAndVolumesAndFetchAsTheUser() throws Exception {
        var shared = Files.createDirectory(up.home().resolve("shared"));
        var file = Files.writeString(shared.resolve("file"), "host");
        var volume = ",'volumes':[{'mode':'RO','container_path':'/in','host_path':'%s'}]".formatted(shared);
        var command = "'command':{'user':'daemon','uris':[{'value':'%s'}],'value':'%s'},"
                .formatted(file, "echo $(cat /in/file) $(stat -c %u:%g file) $(readlink /proc/self/ns/net)");

        try (var framework = new Framework(operator, "*")) {
            assertThat(framework.run(command + container(PLAIN, "", volume)))
                    .isEqualTo("host 1:1 " + Files.readSymbolicLink(Path.of("/proc/self/ns/net")));
        }
    }

    @Test
    void shouldJoinANamedNetworkAndReadTheContainerBack() throws Exception {
        try (var framework = new Framework(operator, "*")) {
            int port = framework.offer.findPath("range").path(0).path("begin").asInt();
            var mapping = "{'host_port':%d,'container_port':80,'protocol':'tcp'}".formatted(port);
            var container = container(
                    PLAIN,
                    "",
                    ",'hostname':'h','network_infos':[{'name':'%s','port_mappings':[%s]}]".formatted(NAME, mapping));
            var ports =
                    ",{'name':'ports','type':'RANGES','ranges':{'range':[{'begin':%1$d,'end':%1$d}]}}".formatted(port);
            framework.launch(framework.task("'command':{'value':'exec sleep 600'}," + container, ports));
            framework.status("TASK_RUNNING");

            assertThat(output(shell(
                            "docker inspect -f '{{.Config.Hostname}} {{.HostConfig.PortBindings}}' $(docker ps -qf network=%s)"
                                    .formatted(NAME))))
                    .startsWith("h map[80/tcp:")
                    .contains(" " + port + "}");
            assertThat(operator.send("GET /master/tasks?task_id=" + framework.id)
                            .replace('"', '\''))
                    .contains("'type':'MESOS'", "'mesos':{'image':{", "'name':'" + PLAIN, "'host_port':" + port)
                    .doesNotContain("'parameters'");
        }
    }

    @Test
    void shouldPullAnImageThatIsNotCached() throws Exception {
        var local = "127.0.0.1:1/" + NAME;
        assertThat(shell("docker tag %s %s".formatted(PLAIN, local)).exitValue())
                .isZero();
        try (var framework = new Framework(operator, "*")) {
            framework.launch(framework.task(REPORT + "," + container(local, ",'cached':false", ""), ""));

            assertThat(framework.status("TASK_FAILED").path("message").asText()).contains("cannot be pulled");
        } finally {
            shell("docker rmi " + local);
        }
    }

    @Test
    void shouldRunTheMemberOfATaskGroup() throws Exception {
        try (var framework = new Framework(operator, "*")) {
            framework.accept(
                    "{'type':'LAUNCH_GROUP','launch_group':{'executor':{'type':'DEFAULT','executor_id':{'value':'%s'},'framework_id':%s,'resources':[%s]},'task_group':{'tasks':[%s]}}}"
                            .formatted(
                                    framework.id,
                                    framework.offer.path("framework_id"),
                                    SIZE,
                                    framework.task(REPORT + "," + container(PLAIN, "", ""), "")));
            framework.status("TASK_FINISHED");

            assertThat(stdout(framework.id)).isEqualTo("0 /mnt/mesos/sandbox image");
        }
    }

    @Test
    void shouldRunACustomExecutor() throws Exception {
        try (var framework = new Framework(operator, "*")) {
            framework.launch(framework.task(
                    "'executor':{'executor_id':{'value':'%s'},'command':{'user':'daemon','value':'echo $(id -u) $PWD $MESOS_DIRECTORY'},%s}"
                            .formatted(framework.id, container(PLAIN, "", "")),
                    ""));
            // The executor exits without subscribing.
            framework.status("TASK_FAILED");

            assertThat(stdout(framework.id)).isEqualTo("1 /mnt/mesos/sandbox /mnt/mesos/sandbox");
        }
    }

    @Test
    void shouldApplyTheLaunchPolicyToATenant() throws Exception {
        var pink = TokenHolder.create(up, "pink --role pink");
        try (var framework = new Framework(pink, "pink")) {
            assertThat(framework.run("'command':{'value':'echo $(id -u) $(grep NoNewPrivs /proc/self/status)'},"
                            + container(PLAIN, "", "")))
                    .isEqualTo(RoleUser.id(RoleUser.of(new Role("pink"))).orElseThrow() + " NoNewPrivs: 1");
        }
        for (var denied : List.of(
                List.of("users", "'command':{'value':'true','user':'root'}," + container(PLAIN, "", "")),
                List.of("networks", REPORT + "," + container(PLAIN, "", ",'network_infos':[{'name':'n'}]")),
                List.of(
                        "host_paths",
                        REPORT + ","
                                + container(
                                        PLAIN,
                                        "",
                                        ",'volumes':[{'mode':'RW','container_path':'/in','source':{'host_path':{'path':'%s'}}}]"
                                                .formatted(up.home()))))) {
            try (var framework = new Framework(pink, "pink")) {
                framework.launch(framework.task(denied.getLast(), ""));

                assertThat(framework.status("TASK_ERROR").path("message").asText())
                        .contains("rule '%s'".formatted(denied.getFirst()));
            }
        }
    }

    /** Releases ran these definitions with the image's user and Docker's working directory. */
    @Test
    void shouldKeepTheRulesOfDockerForAppsPodsAndCronJobs() throws Exception {
        var command = "echo $(id -u) $PWD; exec sleep 600";
        for (var request : List.of(
                "POST /v2/apps {'id':'an-app','cmd':'%s','cpus':0.1,'mem':32,'container':{'type':'MESOS','docker':{'image':'%s'}}}",
                "POST /v2/pods {'id':'/a-pod','networks':[{'mode':'host'}],'containers':[{'name':'c','exec':{'command':{'shell':'%s'}},'resources':{'cpus':0.1,'mem':32},'image':{'kind':'DOCKER','id':'%s'}}]}",
                "POST /v1/scheduler/iso8601 {'name':'a-job','command':'%s','mem':32,'schedule':'R/2099-01-01T00:00:00Z/P1D','container':{'type':'MESOS','image':'%s'}}",
                "PUT /v1/scheduler/job/a-job")) {
            assertThat(operator.send(request.formatted(command, PLAIN))).startsWith("20");
        }
        for (var id : List.of("an-app", "a-pod", "a-job")) {
            up.await(id + " prints", () -> operator.moor("logs", id).output().contains("70 /\n"));
        }
        assertThat(operator.send("POST /v2/apps {'id':'appc','container':{'type':'MESOS','appc':{'image':'a'}}}"))
                .startsWith("422")
                .contains("APPC images are not supported");
    }

    private static String container(String image, String ofImage, String ofContainer) {
        return "'container':{'type':'MESOS','mesos':{'image':{'type':'DOCKER','docker':{'name':'%s'}%s}}%s}"
                .formatted(image, ofImage, ofContainer);
    }

    /** Returns the output in an executor's sandbox, including that of its task group. */
    private static String stdout(String executor) throws IOException {
        var text = new StringBuilder();
        try (var files = Files.find(up.sandbox(executor), 3, (path, attributes) -> path.endsWith("stdout"))) {
            for (var file : files.toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString().strip();
    }

    private static Process shell(String script) throws IOException {
        return new ProcessBuilder("sh", "-ec", script)
                .redirectErrorStream(true)
                .start()
                .onExit()
                .join();
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** A scheduler that uses its first offer for one task. Closing its connection removes it. */
    private static final class Framework implements AutoCloseable {
        private final String id = UUID.randomUUID().toString();
        private final TokenHolder user;
        private final HttpResponse<InputStream> events;
        private final JsonNode offer;

        Framework(TokenHolder user, String role) throws Exception {
            this.user = user;
            events = user.stream(
                    "POST /api/v1/scheduler {'type':'SUBSCRIBE','subscribe':{'framework_info':{'name':'f','user':'','role':'%s'}}}"
                            .formatted(role));
            offer = TokenHolder.nextRecord(events.body(), "OFFERS").at("/offers/offers/0");
        }

        String task(String fields, String moreResources) {
            return "{'name':'t','task_id':{'value':'%s'},'agent_id':%s,'resources':[%s%s],%s}"
                    .formatted(id, offer.path("agent_id"), SIZE, moreResources, fields);
        }

        /** Runs a task to its successful exit and returns its output. */
        String run(String fields) throws Exception {
            launch(task(fields, ""));
            status("TASK_FINISHED");
            return stdout(id);
        }

        void launch(String task) throws Exception {
            accept("{'type':'LAUNCH','launch':{'task_infos':[%s]}}".formatted(task));
        }

        void accept(String operation) throws Exception {
            call("'type':'ACCEPT','accept':{'offer_ids':[%s],'operations':[%s]}"
                    .formatted(offer.path("id"), operation));
        }

        /** Acknowledges updates until one has the state. */
        JsonNode status(String state) throws Exception {
            while (true) {
                var status = TokenHolder.nextRecord(events.body(), "TASK_").at("/update/status");
                if (status.path("state").asText().equals(state)) {
                    return status;
                }
                assertThat(status.path("state").asText()).as(status.toString()).isIn("TASK_STARTING", "TASK_RUNNING");
                call("'type':'ACKNOWLEDGE','acknowledge':{'agent_id':%s,'task_id':%s,'uuid':%s}"
                        .formatted(offer.path("agent_id"), status.path("task_id"), status.path("uuid")));
            }
        }

        private void call(String fields) throws Exception {
            var request = user.request("POST /api/v1/scheduler {'framework_id':%s,%s}"
                            .formatted(offer.path("framework_id"), fields))
                    .header(
                            "mesos-stream-id",
                            events.headers().firstValue("mesos-stream-id").orElseThrow());
            assertThat(user.send(request)).startsWith("202");
        }

        @Override
        public void close() throws IOException {
            events.body().close();
        }
    }
}
