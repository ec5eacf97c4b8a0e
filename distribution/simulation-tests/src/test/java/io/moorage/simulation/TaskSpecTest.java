package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerStatus;
import io.moorage.api.Devices;
import io.moorage.api.ExecutorReport;
import io.moorage.api.FetchUri;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.HealthCheck;
import io.moorage.api.NamedNetwork;
import io.moorage.api.Resources;
import io.moorage.api.SecretReference;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import io.moorage.workload.TurnScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The effect of each shared field in each API. The scheduler restarts before it launches, so every field is also stored. */
class TaskSpecTest {
    private static final Resources PLAIN =
            Resources.of(8, 4096, 4096).with(Resources.PORTS, Value.Ranges.of(31_000, 31_099));

    @ParameterizedTest
    @EnumSource
    void shouldWaitForAMissingResourceAndNameIt(WorkloadApi api) {
        assertThat(api.factory().describe().framework().capabilities()).contains(FrameworkCapability.GPU_RESOURCES);
        Map.of("gpus", "'gpus':2", "seats", "'resources':{'seats':2}").forEach((name, field) -> {
            var host = run(api, 3, field);
            var explanation = host.get(TurnScheduler.EXPLAIN_PATH + "plugin/w");
            assertThat(host.live()).isEmpty();
            assertThat(explanation.at("/wants/" + name).asInt()).isEqualTo(2);
            assertThat(explanation.at("/nearestMiss/sentence").asText())
                    .contains("offers 0 " + name + ", but the task needs 2");

            host.addAgent("special", PLAIN.with(name, Scalar.of(5)), Map.of());
            offer(host);

            assertThat(host.live())
                    .extracting(task -> task.info().resources().units(name))
                    .containsExactly(2.0, 2.0);
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldStoreAndLaunchAShareOfAGpu(WorkloadApi api) {
        var host = run(api, 3, "'gpus':0.5");

        host.addAgent("gpu", PLAIN.with("gpus", Scalar.of(1)), Map.of());
        offer(host);

        assertThat(Devices.declaredBy(api.factory().describe().framework())).isTrue();
        assertThat(api.definition(host).get("gpus").asDouble()).isEqualTo(0.5);
        assertThat(host.live())
                .extracting(task -> task.info().resources().units("gpus"))
                .containsExactly(0.5, 0.5);
    }

    @ParameterizedTest
    @EnumSource
    void shouldPassSecretsAsReferences(WorkloadApi api) {
        var image = "'image':'i','pullConfig':{'secret':'c'}";
        var task = launch(
                api,
                "'secrets':{'a':{'source':'/one'},'b':{'source':'two'},'c':{'source':'three'}},"
                        + api.syntax(
                                "'env':{'PW':{'secret':'a'}}", "'environmentVariables':[{'name':'PW','secret':'a'}]")
                        + ",'container':{'volumes':[{'containerPath':'/f','secret':'b'}],"
                        + api.syntax("'docker':{" + image + "}", image) + "}");

        assertThat(task.secretReferences()).extracting(SecretReference::name).containsExactly("/one", "two", "three");
        assertThat(task.secrets()).containsOnlyKeys("PW");
        assertThat(task.secretFiles()).containsOnlyKeys("/f");
        assertThat(task.command().environment()).doesNotContainKey("PW");
        assertThat(task.container().orElseThrow().volumes()).isEmpty();
    }

    @Test
    void shouldListResourceShortagesInMarathonsQueueOnlyWhenTheyOccur() {
        assertThat(queue("'gpus':1")).contains("InsufficientGpus").doesNotContain("InsufficientResources");
        assertThat(queue("'resources':{'a':1}"))
                .contains("InsufficientResources")
                .doesNotContain("InsufficientGpus");
    }

    @ParameterizedTest
    @EnumSource
    void shouldReturnExtensionsOnlyWhenUsed(WorkloadApi api) {
        var plain = api.definition(run(api, 1, "'gpus':0,'resources':{}"));
        var extended = api.definition(run(api, 1, "'gpus':1,'resources':{'a':0.5,'b':2}"));

        assertThat(plain.propertyStream().map(Map.Entry::getKey)).doesNotContain("resources", "user");
        assertThat(plain.has("gpus")).isEqualTo(api == WorkloadApi.SERVICE);
        assertThat(extended.get("gpus").asInt()).isOne();
        assertThat(extended.get("resources").toString()).isEqualTo("{\"a\":0.5,\"b\":2}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRunAsTheUser(WorkloadApi api) {
        var field = api.syntax("'user'", "'runAsUser'");
        assertThat(launch(api, field + ":'nobody'").command().user()).contains("nobody");
        assertThat(launch(api, field + ":'root'").command().user().orElse("")).isEqualTo(api.syntax("root", ""));

        var docker = "{'image':'i','parameters':[{'key':'user','value':'root'}]}";
        var task = launch(api, field + ":'nobody','container':" + api.syntax("{'docker':" + docker + "}", docker));
        assertThat(task.container().orElseThrow().parameters())
                .containsExactly(new ContainerInfo.Parameter("user", "nobody"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldFetchUris(WorkloadApi api) {
        var fetch = "'fetch':[{'uri':'/a','executable':true,'extract':false,'cache':true,'%s':'b'}]"
                .formatted(api.syntax("destPath", "output_file"));
        var host = run(api, 1, fetch);
        assertThat(host.live().getFirst().info().command().uris())
                .containsExactly(new FetchUri("/a", true, false, Optional.of("b"), true));
        assertThat(api.definition(host).at("/fetch/0/cache").asBoolean()).isTrue();
        assertThat(launch(api, "'uris':['s3a://b/a']").command().uris()).containsExactly(FetchUri.of("s3a://b/a"));
        assertThat(launch(api, "'uris':['/a']").command().uris()).containsExactly(FetchUri.of("/a"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldRunACustomExecutorUntilItsTaskTerminates(WorkloadApi api) {
        var host = run(
                api,
                1,
                "'executor':'/opt/x','uris':['/a'],"
                        + api.syntax(
                                "'container':{'docker':{'image':'i'}}",
                                "'container':{'image':'i'},'executorFlags':'-v'"));
        var task = host.live().getFirst().info();
        var executor = task.executor().orElseThrow();
        assertThat(task.command().value()).isEmpty();
        assertThat(task.data().toUtf8()).isEqualTo(api.syntax("", "-v|run it"));
        assertThat(executor.command().value()).endsWith(api.syntax("exec '/opt/x' run it", "/opt/x"));
        assertThat(executor.command().uris()).containsExactly(FetchUri.of("/a"));
        assertThat(executor.container().map(ContainerInfo::image)).contains("i");

        host.send(host.masterStatus(
                        task.taskId(),
                        Optional.of(task.agentId()),
                        TaskState.TASK_FINISHED,
                        StatusReason.RECONCILIATION)
                .withExecutor(Optional.of(ExecutorReport.of(executor.executorId()))));

        assertThat(host.takeCalls())
                .containsOnlyOnce(new SchedulerCall.ShutdownExecutor(task.agentId(), executor.executorId()));
    }

    @Test
    void shouldPassChronosTaskData() {
        assertThat(launch(WorkloadApi.CRON, "'executor':'x','taskInfoData':'d'")
                        .data()
                        .toUtf8())
                .isEqualTo("d");
    }

    @Test
    void shouldCountAFinishedBatchTaskWithoutAnExitCodeAsSucceeded() {
        var host = run(WorkloadApi.BATCH, 1, "'executor':'/x'");
        host.update(
                host.live().getFirst().info().taskId(), TaskState.TASK_FINISHED, Optional.empty(), Optional.empty());
        assertThat(host.get("/moorage/v1/batch/w").path("state").asText()).isEqualTo("succeeded");
    }

    @ParameterizedTest
    @EnumSource
    void shouldMountVolumesWithoutAnImage(WorkloadApi api) {
        assertThat(launch(
                                api,
                                "'container':{'type':'MESOS','volumes':[{'hostPath':'/h','containerPath':'c','mode':'RO'}]}")
                        .container())
                .contains(ContainerInfo.process(
                        List.of(new ContainerInfo.Volume("/h", "c", true)), List.of(), List.of()));
    }

    @ParameterizedTest
    @EnumSource
    void shouldJoinNamedNetworks(WorkloadApi api) {
        var process = launch(
                api,
                api.syntax(
                        "'networks':[{'name':'a','labels':{'k':'v'}},{'name':'b'}]",
                        "'container':{'type':'MESOS','networkInfos':[{'name':'a','labels':[{'key':'k','value':'v'}]},{'name':'b'}]}"));
        var docker = launch(
                api,
                api.syntax(
                        "'networks':[{'mode':'container','name':'a'}],'container':{'docker':{'image':'i'}}",
                        "'container':{'image':'i','network':'USER','networkName':'a'}"));

        assertThat(process.container().orElseThrow().networks())
                .containsExactly(new NamedNetwork("a", new TreeMap<>(Map.of("k", "v"))), NamedNetwork.of("b"));
        assertThat(docker.container().orElseThrow().networks()).containsExactly(NamedNetwork.of("a"));
        assertThat(docker.resources().ports().count()).isZero();
    }

    @Test
    void shouldPublishOnlyPortsWithAHostPortAndReportTheTasksAddress() {
        var host = run(
                WorkloadApi.SERVICE,
                1,
                "'networks':[{'name':'a'}],'healthChecks':[{'protocol':'TCP'}],'container':{'portMappings':[{'containerPort':80},{'containerPort':81,'hostPort':31005}]}");
        var task = host.live().getFirst().info();
        host.send(new TaskStatus(
                task.taskId(),
                TaskState.TASK_RUNNING,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.of(task.agentId()),
                host.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new ContainerStatus(new ContainerId("c"), "192.0.2.7", 1)),
                Optional.empty()));

        assertThat(task.container().orElseThrow().portMappings())
                .containsExactly(new ContainerInfo.PortMapping(31_005, 81, "tcp"));
        assertThat(task.command().environment()).containsEntry("PORTS", "80,31005");
        assertThat(task.healthChecks().getFirst().probe()).isEqualTo(new HealthCheck.Tcp(80));
        var shown = host.get("/v2/tasks").at("/tasks/0");
        assertThat(shown.get("ports").toString()).isEqualTo("[31005]");
        assertThat(shown.at("/ipAddresses/0/ipAddress").asText()).isEqualTo("192.0.2.7");
    }

    /** Agents 1 and 2 are in rack a, and agent 3 is in rack b. The last column lists the rack of each task. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "['hostname','UNIQUE']|aab",
                "['rack','UNIQUE']|ab",
                "['rack','MAX_PER','2']|aabb",
                "['rack','CLUSTER']|aaaaaa",
                "['rack','CLUSTER','b']|bbbbbb",
                "['rack','GROUP_BY']|aaabbb",
                "['rack','GROUP_BY','2']|aaabbb",
                "['hostname','GROUP_BY'],['rack','IS','a']|aaaaaa",
                "['rack','LIKE','[b-z]']|bbbbbb",
                "['rack','UNLIKE','b']|aaaaaa",
                "['rack','EQUALS','b']|bbbbbb"
            })
    void shouldPlaceByEachOperatorAcrossRestarts(String constraints, String racks) {
        for (var api : WorkloadApi.values()) {
            var host = run(api, 6, "'constraints':[" + constraints + "]");
            host.restart();
            offer(host);
            assertThat(host.live().stream()
                            .map(task -> task.info().agentId().value().substring(0, 1))
                            .sorted()
                            .collect(Collectors.joining()))
                    .as(api.name())
                    .isEqualTo(racks);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReuseAUniqueValueWhenItsTaskTerminates(WorkloadApi api) {
        var host = run(api, 3, "'constraints':[['rack','UNIQUE']]");
        var first = host.live().getFirst().info();
        host.update(first.taskId(), TaskState.TASK_FINISHED);
        offer(host);
        assertThat(host.live()).hasSize(2).extracting(SimTask::info).doesNotContain(first);
    }

    @ParameterizedTest
    @EnumSource
    void shouldApplyMarathonsComparisonsOnlyToServices(WorkloadApi api) {
        for (var constraint : List.of("['none','UNLIKE','x']", "['version','IS','1.10']")) {
            assertThat(run(api, 1, "'constraints':[" + constraint + "]").live())
                    .hasSize(api == WorkloadApi.SERVICE ? 1 : 0);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'gpus':1.5|share of one GPU",
                "'gpus':0.0001|share of one GPU",
                "'resources':[]|resources",
                "'resources':{'a':-1}|/resources/a",
                "'resources':{'a':0.0001}|at least 0.001",
                "'resources':{'cpus':1}|only for custom resources",
                "'resources':{'a b':1}|resource name",
                "'user':'-x','runAsUser':'-x'|user name",
                "'networks':[{'name':'host'}],'container':{'type':'MESOS','networkName':'host'}|network mode",
                "'networks':[{'name':'a'},{'name':'a'}],'container':{'type':'MESOS','networkInfos':[{'name':'a'},{'name':'a'}]}|twice"
            })
    void shouldRejectInvalidFields(String fields, String cause) {
        for (var api : WorkloadApi.values()) {
            var response = api.submit(api.start(), 1, fields);
            assertThat(response.status()).isIn(400, 422);
            assertThat(response.body().toUtf8()).contains(cause);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldRejectOrStoreEveryRandomDefinition(WorkloadApi api) {
        var shapes = List.of(
                "'gpus':?",
                "'resources':{'r':?}",
                "'user':?",
                "'runAsUser':?",
                "'executor':?",
                "'uris':[?]",
                "'fetch':[{'uri':?,'extract':?}]",
                "'networks':?",
                "'networks':[{'name':?,'labels':?}]",
                "'ipAddress':{'networkName':'n','discovery':{'ports':[?]}}",
                "'container':?",
                "'container':{'type':'MESOS','networkName':?,'volumes':[{'hostPath':?,'containerPath':'c'}]}",
                "'constraints':[['a','MAX_PER',?]]");
        var values = List.of(
                "null", "''", "' '", "'a'", "'2'", "'%s'", "1", "-1", "0.5", "1e400", "true", "[]", "{}", "{'a':'b'}");
        int stored = 0;
        for (int seed = 0; seed < 400; seed++) {
            var random = new Random(seed);
            var template = shapes.get(seed % shapes.size()) + "," + shapes.get(random.nextInt(shapes.size()));
            var fields = Pattern.compile("\\?")
                    .matcher(template)
                    .replaceAll(gap -> values.get(random.nextInt(values.size())));
            var host = api.start();
            int status = api.submit(host, 1, fields).status();
            assertThat(status).as(fields).isIn(201, 204, 400, 422);
            if (status < 400) {
                var before = api.definition(host);
                host.restart();
                assertThat(api.definition(host)).as(fields).isEqualTo(before);
                stored++;
            }
        }
        assertThat(stored).isGreaterThan(5);
    }

    private static String queue(String fields) {
        return run(WorkloadApi.SERVICE, 1, fields).get("/v2/queue").toString();
    }

    private static TaskInfo launch(WorkloadApi api, String fields) {
        return run(api, 1, fields).live().getFirst().info();
    }

    private static SchedulerHost run(WorkloadApi api, int tasks, String fields) {
        var host = api.start();
        for (var name : List.of("a1", "a2", "b3")) {
            host.addAgent(
                    name,
                    PLAIN,
                    Map.of("rack", new Value.Text(name.substring(0, 1)), "version", new Value.Text("1.1")));
        }
        var response = api.submit(host, tasks, fields);
        assertThat(response.status()).as(response.body().toUtf8()).isIn(201, 204);
        host.restart();
        offer(host);
        return host;
    }

    private static void offer(SchedulerHost host) {
        for (int round = 0; round < 4; round++) {
            host.advance(Duration.ofSeconds(6));
            host.offer();
        }
    }
}
