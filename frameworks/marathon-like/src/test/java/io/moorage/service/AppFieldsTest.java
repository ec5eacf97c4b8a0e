package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerInfo;
import io.moorage.api.HealthCheck;
import io.moorage.api.HealthResult;
import io.moorage.api.NamedNetwork;
import io.moorage.api.Role;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The effects of optional fields on the launched task, after the definition has been stored and read again. */
class AppFieldsTest {
    private static final String EXTERNAL = """
            'container':{'docker':{'image':'i'},'volumes':[{'containerPath':'/d','mode':'RO',
              'external':{'name':'v','size':5,'options':{'dvdi/driver':'nfs','dvdi/o':'a,b'}}}]}""";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @Test
    void shouldRunEveryHealthCheckAndListAResultForEach() {
        var task = launch(
                "'requirePorts':true,'ports':[31001,31002],'healthChecks':[{'path':'/up'},{'protocol':'TCP','portIndex':1,'path':'/'}]");
        assertThat(task.healthChecks())
                .extracting(HealthCheck::probe)
                .containsExactly(new HealthCheck.Http("http", 31001, "/up"), new HealthCheck.Tcp(31002));
        host.update(task.taskId(), TaskState.TASK_RUNNING, Optional.of(true), Optional.empty());
        assertThat(host.get("/v2/apps/*/tasks").findValuesAsText("alive")).containsExactly("true", "true");
    }

    @Test
    void shouldPassTheOptionsOfHealthChecksToTheAgent() {
        var task = launch("""
                'container':{'type':'DOCKER','docker':{'image':'i'}},
                'healthChecks':[{'protocol':'MESOS_HTTP','ipProtocol':'IPv6'},{'ignoreHttp1xx':true}]""");

        assertThat(task.healthChecks()).extracting(HealthCheck::ipv6).containsExactly(true, false);
        assertThat(task.healthChecks()).extracting(HealthCheck::ignoreHttp1xx).containsExactly(false, true);
    }

    @Test
    void shouldRejectAnIpProtocolThatTheAgentCannotUse() {
        var app = "{'id':'a','cmd':'x','container':%s,'healthChecks':[{'protocol':'%s','ipProtocol':'%s'}]}";
        var docker = "{'type':'DOCKER','docker':{'image':'i'}}";
        var bridged = "{'type':'DOCKER','docker':{'image':'i','network':'BRIDGE','portMappings':[{}]}}";
        Map.of(
                        app.formatted(docker, "MESOS_TCP", "IPv5"), "IPv4 or IPv6",
                        app.formatted(docker, "TCP", "IPv6"), "MESOS_TCP",
                        app.formatted("{'type':'MESOS'}", "MESOS_TCP", "IPv6"), "type DOCKER",
                        app.formatted(bridged, "MESOS_TCP", "IPv6"), "host's network")
                .forEach((definition, reason) -> {
                    var response = host.request("POST", "/v2/apps", definition);
                    assertThat(response.status()).isEqualTo(422);
                    assertThat(response.body().toUtf8()).contains("/healthChecks(0)", reason);
                });
    }

    @Test
    void shouldAcceptAMemoryParameterUpToTheResourceLimit() {
        var task = launch(
                "'resourceLimits':{'mem':256},'container':{'docker':{'image':'i','parameters':[{'key':'memory','value':'256m'}]}}");

        assertThat(task.container().orElseThrow().parameters())
                .containsExactly(new ContainerInfo.Parameter("memory", "256m"));
    }

    @Test
    void shouldShowWhichHealthCheckFails() {
        var task = launch("'healthChecks':[{'path':'/good'},{'path':'/bad'}]");
        var passing = HealthResult.of(false).afterSuccess(Instant.EPOCH);

        host.send(new TaskStatus(
                        task.taskId(),
                        TaskState.TASK_RUNNING,
                        StatusSource.AGENT,
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        host.now(),
                        Optional.empty(),
                        Optional.of(false),
                        Optional.empty())
                .withHealthResults(List.of(passing, passing.afterFailure(host.now(), "status 500"))));
        host.restart();

        var results = host.get("/v2/tasks").at("/tasks/0/healthCheckResults");
        assertThat(results.findValuesAsText("alive")).containsExactly("true", "false");
        assertThat(results.findValuesAsText("consecutiveFailures")).containsExactly("0", "1");
        assertThat(results.findValuesAsText("lastFailureCause")).containsExactly("status 500");
        assertThat(results.findValuesAsText("firstSuccess")).containsOnly("1970-01-01T00:00:00.000Z");
        assertThat(host.get("/v2/apps/web?embed=moorage.explain").toString())
                .contains("health check (HTTP /bad): status 500.");
        host.update(task.taskId(), TaskState.TASK_RUNNING, Optional.of(true), Optional.empty());
        assertThat(host.get("/v2/tasks").findValuesAsText("alive")).containsExactly("true", "true");
    }

    @Test
    void shouldQuoteAnExitOnlyUntilItsReplacementWorks() {
        var task = launch("'healthChecks':[{'path':'/'}],'unreachableStrategy':'disabled'");
        host.update(task.taskId(), TaskState.TASK_RUNNING, Optional.of(false), Optional.empty());
        host.update(task.taskId(), TaskState.TASK_KILLED, Optional.of(false), Optional.empty());
        host.settle(2);
        assertThat(host.get("/v2/status/web").path("sentences").toString())
                .contains("was killed after failing its health check");

        var next = host.live("web").getFirst().info().taskId();
        host.update(next, TaskState.TASK_RUNNING, Optional.of(true), Optional.empty());
        host.update(next, TaskState.TASK_UNREACHABLE, Optional.empty(), Optional.empty());

        var status = host.get("/v2/status/web");
        assertThat(status.path("sentences").toString())
                .contains("is unreachable", "moor mark-gone")
                .doesNotContain("was killed");
        assertThat(status.at("/lastExits/0/failedHealthCheck").asBoolean()).isTrue();
    }

    @Test
    void shouldReportTheResultOfACheck() {
        var task = launch("'check':{'exec':{'command':{'argv':['test','a b']}}}");
        assertThat(((HealthCheck.Command) task.check().orElseThrow().probe())
                        .command()
                        .value())
                .isEqualTo("'test' 'a b'");
        host.send(new TaskStatus(
                task.taskId(),
                TaskState.TASK_RUNNING,
                StatusSource.AGENT,
                Optional.empty(),
                "",
                Optional.empty(),
                host.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new CheckStatus.Command(Optional.of(4)))));
        host.restart();
        assertThat(host.get("/v2/tasks")
                        .at("/tasks/0/checkResult/command/exitCode")
                        .asInt())
                .isEqualTo(4);
    }

    @Test
    void shouldPassLimitsAndATerminal() {
        var task = launch("'tty':true,'resourceLimits':{'cpus':'unlimited','mem':256}");
        assertThat(task.limits()).isEqualTo(new TaskLimits(Optional.of(TaskLimits.UNBOUNDED), Optional.of(256L << 20)));
        assertThat(task.terminal()).isPresent();
    }

    @Test
    void shouldSizeSharedMemory() {
        var task =
                launch("'container':{'docker':{'image':'i'},'linuxInfo':{'ipcInfo':{'mode':'PRIVATE','shmSize':16}}}");
        assertThat(task.container().orElseThrow().parameters())
                .containsExactly(new ContainerInfo.Parameter("shm-size", "16m"));
    }

    @Test
    void shouldBridgeAProcessThroughCni() {
        var container = launch(
                        "'networks':[{'mode':'container/bridge'}],'container':{'portMappings':[{'containerPort':80,'hostPort':31007}]}")
                .container()
                .orElseThrow();
        assertThat(container.networks()).containsExactly(NamedNetwork.of("mesos-bridge"));
        assertThat(container.portMappings()).containsExactly(new ContainerInfo.PortMapping(31007, 80, "tcp"));
    }

    @Test
    void shouldGiveAnExternalVolumeToOneInstanceAtATime() {
        assertThat(launch(EXTERNAL).container().orElseThrow().parameters())
                .containsExactly(new ContainerInfo.Parameter(
                        "mount",
                        "source=v,target=/d,readonly=true,volume-driver=nfs,\"volume-opt=o=a,b\",volume-opt=size=5"));
        assertThat(host.request("PUT", "/v2/groups?force=true", "{'scaleBy':2}").status())
                .isEqualTo(422);
        assertThat(host.request("PUT", "/v2/apps/other", "{" + EXTERNAL + "}").status())
                .isEqualTo(422);
        host.request("POST", "/v2/apps/web/restart?force=true", "");
        host.offer();
        assertThat(host.live()).hasSize(1);

        host.actAs(Requester.of(List.of(new Role("team")), LaunchPolicy.NONE));
        assertThat(host.request("PUT", "/v2/apps/other", "{" + EXTERNAL + "}").status())
                .isEqualTo(403);
    }

    @Test
    void shouldGroupTaskStatisticsByVersion() {
        launch("'instances':2");
        host.advance(Duration.ofSeconds(9));
        host.request("PUT", "/v2/apps/web?force=true", "{'cmd':'next'}");
        host.offer();
        var stats = host.get("/v2/apps?embed=apps.taskStats").at("/apps/0/taskStats");
        assertThat(stats.at("/withLatestConfig/stats").toString().replace("\"", ""))
                .isEqualTo("{counts:{staged:2,running:0,healthy:0,unhealthy:0}}");
        assertThat(stats.at("/withOutdatedConfig/stats/counts/running").asInt()).isEqualTo(2);
        assertThat(stats.at("/totalSummary/stats/lifeTime/medianSeconds").asDouble())
                .isEqualTo(10);
    }

    private TaskInfo launch(String fields) {
        var response = host.request("POST", "/v2/apps", "{'id':'web','cmd':'run'," + fields + "}");
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
        host.restart();
        host.addAgent("a", 8);
        host.settle(1);
        return host.live().getFirst().info();
    }
}
