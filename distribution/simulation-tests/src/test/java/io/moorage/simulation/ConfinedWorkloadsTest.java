package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.crew.CrewSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which workloads of the default role are confined, and which user their tasks get. */
class ConfinedWorkloadsTest {
    private static final Requester WITHOUT_TLS = Requester.UNRESTRICTED;
    private static final Requester WITH_TLS = withTls(UserAcl.ANY);

    private SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
    private SchedulerHost runner = host;
    private String route = "service";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        service | 'kind':'service','command':'x'                                  | ROLE closed
        service | 'kind':'service','command':'x','volumes':{'d':{'size':'1MiB'}}  | ROLE closed
        service | 'kind':'service','command':'x','user':'root'                    | root closed
        service | 'kind':'service','image':'i'                                    | none closed
        service | 'kind':'service','command':'x','role':'lab'                     | none open
        service | 'kind':'service','network':'host','containers':{'a':{'command':'x'},'b':{'image':'i'}} | ROLE closed, none closed
        batch   | 'kind':'job','command':'x'                                      | ROLE closed
        batch   | 'kind':'workflow','steps':{'a':{'command':'x'},'b':{'image':'i'}} | ROLE closed, none closed
        cron    | 'kind':'job','schedule':'* * * * *','command':'x'               | ROLE closed
        crew    | 'kind':'crew','head':'x','worker':'y'                           | ROLE closed, ROLE closed
        """)
    void shouldConfineANewWorkloadAlsoAfterARestart(String kind, String fields, String expected) {
        use(kind);
        accept(WITH_TLS, fields);
        host.restart();

        assertThat(tasks()).isEqualTo(expected);
        var running = runner.live().stream().map(SimTask::info).toList();
        accept(WITH_TLS, fields);
        host.settle(5);
        assertThat(runner.live().stream().filter(task -> !task.killWanted()).map(SimTask::info))
                .containsExactlyElementsOf(running);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        service | 'kind':'service','command':'%s'
        service | 'kind':'service','containers':{'a':{'command':'%s'}}
        cron    | 'kind':'job','schedule':'* * * * *','command':'%s'
        crew    | 'kind':'crew','head':'%s','worker':'y','instances':0
        """)
    void shouldKeepTheDecisionThroughAnUpdate(String kind, String fields) {
        for (boolean confined : List.of(false, true)) {
            use(kind);
            accept(confined ? WITH_TLS : WITHOUT_TLS, fields.formatted("old"));
            host.restart();
            accept(confined ? WITHOUT_TLS : WITH_TLS, fields.formatted("new"));

            assertThat(tasks()).isEqualTo(confined ? "ROLE closed" : "none open");
            assertThat(runner.live().getFirst().info().command().value()).isEqualTo("new");
        }
    }

    @Test
    void shouldRunAStoredDefinitionAsItWasAdmitted() {
        for (boolean confined : List.of(false, true)) {
            use("batch");
            accept(confined ? WITH_TLS : WITHOUT_TLS, "'kind':'job','command':'x','parameters':{'P':'1'}");
            host.restart();
            host.actAs(WITH_TLS);
            assertThat(host.request("POST", "/moorage/v1/batch/_stored/a/runs", "{}")
                            .status())
                    .isEqualTo(201);

            assertThat(tasks()).isEqualTo(confined ? "ROLE closed" : "none open");
        }
    }

    @Test
    void shouldLeaveMarathonsAppsAsTheyAreInMesos() {
        host.actAs(WITH_TLS);
        host.request("POST", "/v2/apps", "{'id':'a','cmd':'x'}");

        assertThat(tasks()).isEqualTo("none open");
    }

    @Test
    void shouldConfineAStoredWorkloadOnRequestButNeverReleaseIt() {
        accept(WITHOUT_TLS, "'kind':'service','command':'x'");
        accept(WITH_TLS, "'kind':'service','command':'x','confined':true");

        assertThat(put(WITH_TLS, "'kind':'service','command':'x','confined':false")
                        .body()
                        .toUtf8())
                .contains("user: root", "visibleTo");
        assertThat(tasks()).isEqualTo("ROLE closed");
    }

    @Test
    void shouldPlaceARequestForProtectionOnlyOnAnAgentWithAFirewall() {
        host.setMissingRuntimes(host.addAgent("open", 8), RuntimeStatus.PORT_FILTER);
        accept(WITHOUT_TLS, "'kind':'service','command':'x','env':{'MOORAGE_PROTECT_PORTS':'true'}");
        host.settle(5);
        assertThat(host.live()).isEmpty();

        assertThat(tasks()).isEqualTo("none open");
        assertThat(host.live().getFirst().info().agentId().value()).isEqualTo("a");
    }

    @Test
    void shouldNeedNoGrantBeyondRoot() {
        var onlyRoot = withTls(new UserAcl(true, Map.of("root", true), false, false));
        var onlyAnn = withTls(new UserAcl(true, Map.of("ann", true), false, false));

        assertThat(put(onlyAnn, "'kind':'service','command':'x'").status()).isEqualTo(403);
        accept(onlyRoot, "'kind':'service','command':'x'");
    }

    private static Requester withTls(UserAcl users) {
        return new Requester(Optional.empty(), List.of(), LaunchPolicy.NONE, users.confiningDefaultRole(true));
    }

    private void use(String kind) {
        route = kind;
        host = new SchedulerHost(
                switch (kind) {
                    case "batch" -> new BatchSchedulerFactory();
                    case "cron" -> new CronSchedulerFactory();
                    case "crew" -> new CrewSchedulerFactory();
                    default -> new ServiceSchedulerFactory();
                },
                1);
        runner = kind.equals("cron") ? BatchRunner.of(host, LaunchPolicy.NONE) : host;
    }

    /** Starts the tasks, and describes them. */
    private String tasks() {
        runner.addAgent("a", 8);
        host.advance(Duration.ofSeconds(route.equals("cron") ? 61 : 1));
        runner.settle(5);
        return String.join(
                ", ",
                runner.live().stream()
                        .map(task -> describe(task.info()))
                        .sorted()
                        .toList());
    }

    private static String describe(TaskInfo task) {
        return task.command().user().orElse("none").replace(RoleUser.DEFAULT, "ROLE")
                + (TaskSettings.of(task).confined() ? " closed" : " open");
    }

    private void accept(Requester caller, String fields) {
        var response = put(caller, fields);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
    }

    private Response put(Requester caller, String fields) {
        host.actAs(caller);
        return host.request(
                "PUT",
                "/moorage/v1/workloads/%s?force=true".formatted(route),
                "{'moorage':1,'id':'a',%s}".formatted(fields));
    }
}
