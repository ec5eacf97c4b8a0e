package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskToken;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Jobs and workflows in the format {@code moorage: 1}. */
class FormatTest {
    private static final String KIND = "/moorage/v1/workloads/batch";
    private static final String PIPELINE =
            "'steps':{'b':{'command':'%s','after':'a','env':{'OWN':'b'}},'a':{'command':'%s','outputs':'out'}},'mem':'1GiB','env':{'ALL':'x'}";

    private final BatchHost host = new BatchHost(1);
    private final AgentId agent = host.addAgent("a1", 10);

    @Test
    void shouldGiveAShortJobSafeDefaults() {
        apply("job", "'image':'busybox'");

        host.start();
        var task = host.live().getFirst().info();
        assertThat(task.container().orElseThrow().network()).isEqualTo(ContainerInfo.Network.BRIDGE);
        assertThat(task.killGracePeriod()).contains(Duration.ofSeconds(30));
        assertThat(task.command().shell()).isFalse();
    }

    @Test
    void shouldGiveAGangTheHostsNetworkAndMapThePortsOfASingleTask() {
        apply("job", "'image':'torch','array':2,'gang':true");
        apply("job", "'id':'notebook','image':'lab','ports':1");

        host.start();
        host.start();
        assertThat(host.live("j"))
                .hasSize(2)
                .allSatisfy(
                        task -> assertThat(task.info().container().orElseThrow().network())
                                .isEqualTo(ContainerInfo.Network.HOST));
        var notebook = host.live("notebook").getFirst();
        int port = Integer.parseInt(notebook.variable("PORT"));
        assertThat(notebook.info().container().orElseThrow().portMappings())
                .contains(new ContainerInfo.PortMapping(port, port, "tcp"));
    }

    @Test
    void shouldGiveUpATaskOnALostHostAfterTenMinutes() {
        apply("job", "'command':'x'");
        host.start();

        host.world().agentDown(agent);
        host.world().advance(Duration.ofMinutes(9));
        assertThat(state()).isEqualTo("running");
        host.world().advance(Duration.ofMinutes(2));

        assertThat(state()).isEqualTo("failed");
    }

    @Test
    void shouldNameTheSubmitterInATasksTokenAfterAFailover() {
        host.world()
                .actAs(new Requester(
                        Optional.of("ann"),
                        List.of(),
                        LaunchPolicy.NONE,
                        UserAcl.ANY.withSubmitter(Optional.of("ann#0"))));
        apply("job", "'command':'x','token':'read'");

        host.world().restart();
        host.start();

        assertThat(TaskToken.submitterOf(host.live().getFirst().info())).contains("ann#0");
    }

    @Test
    void shouldNotRunAnUnchangedFileAgain() {
        var file =
                "'command':'x','constraints':[['hostname','LIKE','.*'],['rack','UNLIKE','r1']],'env':{'B':'1','A':'2'}";
        apply("job", file);
        host.runAll();
        host.world().restart();

        assertThat(apply("job", file).path("changed").asBoolean()).isFalse();
        assertThat(apply("job", file + ",'labels':{'owner':'me'}")
                        .path("changed")
                        .asBoolean())
                .isTrue();
        assertThat(host.start()).isEmpty();
        assertThat(state()).isEqualTo("succeeded");
    }

    @Test
    void shouldNotWarnThatTheJobOfAnApplicationRunsAgain() {
        apply("job", "'command':'x','source':'owner:application:shop'");
        host.runAll();

        assertThat(apply("job", "'command':'y','source':'owner:application:shop'")
                        .path("warnings"))
                .isEmpty();
        assertThat(host.start()).containsExactly("j");
    }

    @Test
    void shouldRunAChangedFileAgainOnlyWhenTheJobIsNotRunning() {
        apply("job", "'command':'x','cpus':100");
        assertThat(host.start()).isEmpty();
        apply("job", "'command':'x'");
        assertThat(host.start()).containsExactly("j");

        assertThat(put("job", "'command':'y'").status()).isEqualTo(409);
        host.runAll();
        assertThat(apply("job", "'command':'y'").path("warnings").toString()).contains("runs again");
        host.world().restart();

        assertThat(host.start()).containsExactly("j");
        assertThat(host.live().getFirst().info().command().value()).isEqualTo("y");
    }

    @Test
    void shouldRunTheSameFileAgainAfterItsJobWasRemoved() {
        apply("job", "'command':'x'");
        host.start();

        host.request("DELETE", "/j", "");
        assertThat(put("job", "'command':'x'").status()).isEqualTo(409);
        host.exit(host.live().getFirst(), 143);

        assertThat(apply("job", "'command':'x'").path("created").asBoolean()).isTrue();
        assertThat(host.start()).containsExactly("j");
    }

    @Test
    void shouldRefuseAChangeThatMakesJobsWaitForEachOther() {
        apply("job", "'command':'x'");
        apply("job", "'id':'next','command':'x','after':'j'");

        assertThat(put("job", "'command':'x','after':'next'").status()).isEqualTo(409);
    }

    @Test
    void shouldWaitBeforeARetry() {
        apply("job", "'command':'x','retries':1,'backoff':'1m'");
        host.start();

        host.exit(host.live().getFirst(), 1);

        assertThat(host.start()).isEmpty();
        host.world().advance(Duration.ofMinutes(1));
        assertThat(host.start()).containsExactly("j");
    }

    @Test
    void shouldContinueAFailedWorkflowAtTheCorrectedStep() {
        apply("workflow", PIPELINE.formatted("bad", "make"));
        assertThat(host.start()).containsExactly("j--a");
        host.exit(host.live().getFirst(), 0);
        host.start();
        var step = host.live().getFirst();
        assertThat(step.info().command().environment())
                .containsEntry("ALL", "x")
                .containsEntry("OWN", "b");
        host.exit(step, 1);

        apply("workflow", PIPELINE.formatted("good", "make"));
        host.world().restart();

        assertThat(host.start()).containsExactly("j--b");
        host.runAll();
        assertThat(apply("workflow", PIPELINE.formatted("good", "make"))
                        .path("changed")
                        .asBoolean())
                .isFalse();
        apply("workflow", PIPELINE.formatted("better", "make"));
        assertThat(host.start()).containsExactly("j--a");
    }

    @Test
    void shouldStoreADefinitionWithParametersAndOwnOnlyThat() {
        apply("workflow", PIPELINE.formatted("b", "a") + ",'source':'etl','parameters':{'DAY':null,'MODE':'fast'}");
        host.world().restart();
        assertThat(host.start()).isEmpty();

        assertThat(host.request("POST", "/_stored/j/runs", "{'parameters':{'DAY':'mon'}}")
                        .status())
                .isEqualTo(201);

        host.start();
        assertThat(host.live().getFirst().info().command().environment())
                .containsEntry("DAY", "mon")
                .containsEntry("MODE", "fast");
        assertThat(host.world()
                        .get(KIND + "?view=sources&source=etl")
                        .path("ids")
                        .toString())
                .isEqualTo("[\"j\"]");
        assertThat(host.world().request("DELETE", KIND + "/j", "").status()).isEqualTo(200);
        assertThat(host.get("/_stored").path("stored")).isEmpty();
    }

    @Test
    void shouldKeepTheOlderSyntaxFromChangingItsWork() {
        apply("workflow", PIPELINE.formatted("b", "a"));
        apply("job", "'id':'s','command':'x','parameters':{}");

        assertThat(host.request("PUT", "/j", "{'id':'j','steps':[{'name':'a','command':'x'}]}")
                        .status())
                .isEqualTo(409);
        assertThat(host.request("PUT", "/_stored/s", "{'id':'s','command':'y','parameters':[]}")
                        .status())
                .isEqualTo(409);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "job|'mem':'1GiB'|/command",
                "job|'command':'x','array':2,'matrix':{'A':[1]}|/array",
                "job|'command':'x','array':'9-1'|/array",
                "job|'command':'x','array':250000|/array",
                "job|'command':'x','array':0|/array",
                "job|'command':'x','array':'100'|/array",
                "workflow|'steps':{'a':{'command':'x','array':'100'}}|/steps/a/array",
                "job|'command':'x','tasks':['y']|/command",
                "job|'command':'x','array':3,'ports':1|/ports",
                "job|'command':'x','retries':100|/retries",
                "job|'command':'x','array':2,'backoff':'1s'|/backoff",
                "job|'command':['x'],'reuse':true|/reuse",
                "job|'command':'x','schedule':'@daily'|/schedule",
                "job|'command':'x','timeoutSeconds':5|/timeoutSeconds",
                "job|'command':'x','parameters':{'A':'1'},'env':{'A':'2'}|/parameters/A",
                "workflow|'steps':{}|/steps",
                "workflow|'steps':{'a':{'command':'x','after':'a'}}|/steps/a/after",
                "workflow|'steps':{'a':{}}|/steps/a/command"
            })
    void shouldNameTheInvalidField(String kind, String fields, String path) {
        var response = put(kind, fields);

        assertThat(response.status()).isEqualTo(422);
        assertThat(BatchHost.json(response).findValuesAsText("path")).contains(path);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldConvertRunningWorkWithoutRestartingIt(int seed) {
        var older = olderDefinition(new Random(seed));
        host.submit(older);
        host.start();
        var tasks = host.live().stream().map(BatchTask::id).toList();
        var shown = host.world().get(KIND + "/j?view=definition");
        assertThat(shown.path("lost")).as(older).isEmpty();
        assertThat(BatchHost.json(host.world().request("PUT", KIND + "?convert=true", older))
                        .path("definition"))
                .isEqualTo(shown.path("definition"));

        var response =
                host.world().request("PUT", KIND, shown.path("definition").toString());
        host.world().restart();

        assertThat(response.status()).as(older + response.body().toUtf8()).isEqualTo(200);
        assertThat(host.live())
                .isNotEmpty()
                .noneMatch(BatchTask::killWanted)
                .extracting(BatchTask::id)
                .isEqualTo(tasks);
        var stored = host.world().get(KIND + "/j?view=definition");
        assertThat(stored.path("converted").asBoolean()).isFalse();
        assertThat(stored.path("complete")).isEqualTo(shown.path("complete"));
    }

    static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    private static String olderDefinition(Random random) {
        var work = List.of(
                "'command':'x'",
                "'command':'x','array':3",
                "'command':'x','array':'7-7'",
                "'command':'x','array':'2-8:3'",
                "'tasks':['x','y']",
                "'command':'x','matrix':{'B':[1,2],'A':['u']}",
                "'command':'x','array':2,'gang':true");
        var fields = new StringBuilder(work.get(random.nextInt(work.size())));
        Stream.of(
                        "'image':'busybox'",
                        "'timeoutSeconds':90",
                        "'retry':{'attempts':3,'exitCodes':[4,2]}",
                        "'priority':-3",
                        "'networks':[{'name':'a','labels':{'k':'v'}},{'name':'b'}]",
                        "'concurrency':2",
                        "'outputs':['out']",
                        "'unreachableTimeoutSeconds':0",
                        "'retryUnreachable':true",
                        "'env':{'Z':'1','Y':'2'}",
                        "'mem':100.5",
                        "'constraints':[['hostname','UNLIKE','b']]",
                        "'torchVariables':false")
                .filter(any -> random.nextInt(3) == 0)
                .forEach(field -> fields.append(',').append(field));
        return random.nextBoolean()
                ? "{'id':'j','forgetAfterSeconds':600,%s}".formatted(fields)
                : "{'id':'j','steps':[{'name':'last','command':'z','afterAlways':['first'],'inputs':[]},{'name':'first',%s}]}"
                        .formatted(fields);
    }

    @Test
    void shouldCancelAJobWhoseLeaseIsNotRenewedAlsoAfterARestart() {
        apply("job", "'command':'x','lease':'30s'");
        host.start();
        host.world().restart();

        host.world().advance(Duration.ofSeconds(20));
        assertThat(host.world().request("POST", "/moorage/v1/batch/j/lease", "").status())
                .isEqualTo(200);
        host.world().advance(Duration.ofSeconds(20));
        assertThat(state()).isEqualTo("running");
        host.world().advance(Duration.ofSeconds(11));

        assertThat(state()).isNotEqualTo("running");
    }

    @Test
    void shouldLaunchACustomExecutor() {
        apply("job", "'command':'x','executor':'/opt/run'");

        host.start();
        assertThat(host.live().getFirst().info().executor().orElseThrow().custom())
                .isTrue();
        assertThat(put("job", "'id':'k','command':'x','executor':'/opt/run','outputs':'out'")
                        .status())
                .isEqualTo(422);
    }

    @Test
    void shouldRejectAListOfFilesInTheOlderSyntax() {
        var response = host.world().request("POST", "/moorage/v1/batch", "{'id':'j','command':'x','files':['a']}");

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("/files");
    }

    private String state() {
        return host.get("/j").path("state").asText();
    }

    private JsonNode apply(String kind, String fields) {
        var response = put(kind, fields);
        assertThat(response.status()).as(response.body().toUtf8()).isLessThan(300);
        return BatchHost.json(response);
    }

    private Response put(String kind, String fields) {
        return host.world()
                .request(
                        "PUT",
                        KIND,
                        "{'moorage':1,'kind':'%s',%s%s}"
                                .formatted(kind, fields.startsWith("'id'") ? "" : "'id':'j',", fields));
    }
}
