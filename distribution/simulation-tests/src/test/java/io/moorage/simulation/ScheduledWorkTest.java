package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerStatus;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StartReport;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.TaskToken;
import io.moorage.api.Value;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules in the format {@code moorage: 1}, with the cron and batch frameworks on two test hosts. Time begins at midnight. */
class ScheduledWorkTest {
    private static final String KIND = "/moorage/v1/workloads/cron";
    private static final String SCHEDULER = "/v1/scheduler/";
    private static final String ARRAY = "'kind':'job','command':'x','array':2,";
    private static final String EACH_MINUTE = "'schedule':{'at':'R/2026-01-01T00:01:00Z/PT1M'%s}";
    private static final Requester TEAM = Requester.of(List.of(new Role("team")), LaunchPolicy.NONE);

    private final SchedulerHost cron = new SchedulerHost(new CronSchedulerFactory(), 1);
    private final SchedulerHost batch = new SchedulerHost(new BatchSchedulerFactory(), 2);
    private final List<Request> submissions = new ArrayList<>();
    private boolean losesResponses;
    private boolean tasksHang;

    @BeforeEach
    void connect() {
        batch.addAgent("b1", 10);
        cron.io().serveKinds(request -> {
            if (request.query().containsKey("revision")) {
                submissions.add(request);
            }
            return Optional.of(BatchRunner.send(batch, request, LaunchPolicy.NONE))
                    .filter(any -> !losesResponses);
        });
    }

    @Test
    void shouldRunAWorkflowInItsTimeZoneAndThenItsDependent() {
        apply(
                "'kind':'workflow','steps':{'a':{'command':'x'},'b':{'command':'y','after':'a'}},'schedule':{'at':'5 1 * * *','timeZone':'Europe/Berlin'}");
        apply("'id':'report','kind':'job','command':'z','schedule':{'after':'j'}");

        assertThat(after(290)).isEmpty();
        assertThat(after(20))
                .singleElement()
                .satisfies(task -> assertThat(minute(task)).isEqualTo(5));
        finish(TaskState.TASK_FINISHED);
        assertThat(after(5)).singleElement().matches(task -> task.info().name().startsWith("j-"));
        finish(TaskState.TASK_FINISHED);
        after(5);

        assertThat(history("outcome")).containsExactly("SUCCEEDED");
        assertThat(cron.get(KIND + "/j").path("notes").toString())
                .contains("2026-01-01T00:05:00.000Z  succeeded  batch job "
                        + history("batchJob").getFirst());
        assertThat(batch.get("/moorage/v1/batch/" + history("batchJob").getFirst())
                        .path("state")
                        .asText())
                .isEqualTo("succeeded");
        assertThat(after(1)).singleElement().matches(task -> task.info().name().startsWith("report-"));
    }

    @Test
    void shouldKeepTheImageOfAnArraysFirstSuccessfulRunUntilItsWorkChanges() {
        var work = ARRAY + "'retries':0,'image':'app:1',";
        apply(work + EACH_MINUTE.formatted(""));
        after(5);

        assertThat(runWith('a', TaskState.TASK_FAILED)).containsExactly("app:1", "app:1");
        assertThat(runWith('b', TaskState.TASK_FINISHED)).containsExactly("app:1", "app:1");
        after(5);
        cron.restart();
        apply(work + EACH_MINUTE.formatted(",'missedRuns':'skip'"));
        assertThat(runWith('c', TaskState.TASK_FINISHED)).containsOnly("app:1@" + digest('b'));

        // A run of the earlier version ends after the change.
        after(60);
        apply(work + "'concurrency':1," + EACH_MINUTE.formatted(""));
        end('c', TaskState.TASK_FINISHED);
        assertThat(runWith('d', TaskState.TASK_FINISHED)).containsExactly("app:1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldConfineTheRunsOnlyOfAScheduleThatWasNewOnAClusterWithTls(boolean confined) {
        var work = "'kind':'workflow','steps':{'a':{'command':'x'},'b':{'command':'%s'}}," + EACH_MINUTE.formatted("");
        cron.actAs(confining(confined));
        apply(work.formatted("old"));
        after(5);
        cron.restart();
        cron.actAs(confining(!confined));
        apply(work.formatted("new"));

        assertThat(after(60))
                .hasSize(2)
                .extracting(task -> task.info().command().user())
                .containsOnly(Optional.of(RoleUser.DEFAULT).filter(user -> confined));
    }

    @Test
    void shouldGiveEachRunItsRoutesWhileItLasts() {
        apply("'kind':'job','command':'x','port':80,'routes':'report.example.org'," + EACH_MINUTE.formatted(""));

        assertThat(after(70)).hasSize(1);
        assertThat(batch.routes().values())
                .singleElement()
                .satisfies(run -> assertThat(
                                run.ports().getFirst().routes().getFirst().host())
                        .isEqualTo("report.example.org"));
        finish(TaskState.TASK_FINISHED);
        after(5);

        assertThat(batch.routes()).isEmpty();
    }

    private static Requester confining(boolean confines) {
        return new Requester(
                Optional.empty(), List.of(), LaunchPolicy.NONE, UserAcl.ANY.confiningDefaultRole(confines));
    }

    @Test
    void shouldKeepTheImageOfEachStepExceptForAForcedPull() {
        apply("'kind':'workflow','image':'app:1','steps':{'a':{'command':'x'},'b':{'command':'x','image':'other:1'},"
                + "'c':{'command':'x','image':{'name':'app:1','pull':'always'}}}," + EACH_MINUTE.formatted(""));
        after(5);

        assertThat(runWith('a', TaskState.TASK_FINISHED)).containsExactlyInAnyOrder("app:1", "other:1", "app:1");
        assertThat(runWith('b', TaskState.TASK_FINISHED))
                .containsExactlyInAnyOrder("app:1@" + digest('a'), "other:1@" + digest('a'), "app:1");
    }

    @Test
    void shouldSkipSlotsWhileARunWaitsForResourcesAndSayWhy() {
        apply(ARRAY + "'cpus':100," + EACH_MINUTE.formatted(""));

        after(200);

        assertThat(submissions).hasSize(1);
        assertThat(history("missed")).containsOnly("CONCURRENT");
        assertThat(status().path("sentences").toString()).contains("is the batch job 'j-", "cpus");
    }

    @Test
    void shouldRunAgainAfterSomebodyRemovedTheActiveBatchJob() {
        apply(ARRAY + EACH_MINUTE.formatted(""));
        after(65);

        batch.request(
                "DELETE",
                "/moorage/v1/batch/" + status().at("/running/0/batchJob").asText(),
                "");
        finish(TaskState.TASK_KILLED);

        assertThat(after(5)).isEmpty();
        assertThat(history("message")).containsExactly("Its batch job was removed.");
        assertThat(after(55))
                .hasSize(2)
                .allSatisfy(task -> assertThat(minute(task)).isEqualTo(2));
    }

    @Test
    void shouldStartAReplacementOnlyWhenTheOldTasksHaveExited() {
        apply(ARRAY + EACH_MINUTE.formatted(",'overlap':'replace'"));
        after(65);

        tasksHang = true;
        assertThat(after(65)).hasSize(2).allMatch(SimTask::killWanted);
        finish(TaskState.TASK_KILLED);

        assertThat(after(5))
                .hasSize(2)
                .allSatisfy(task -> assertThat(minute(task)).isEqualTo(2));
        assertThat(history("message")).containsExactly("Replaced by a newer run.");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldRunEachSlotOnceDespiteFailoversAndLostResponses(int seed) {
        var random = new Random(seed);
        apply(ARRAY
                + "'schedule':{'at':'R8/2026-01-01T00:01:00Z/PT1M','overlap':'%s'}"
                        .formatted(seed % 2 == 0 ? "queue" : "allow"));

        for (int round = 0; round < 300; round++) {
            losesResponses = round < 250 && random.nextInt(3) == 0;
            after(3);
            switch (random.nextInt(6)) {
                case 0 -> cron.restart();
                case 1 -> batch.restart();
                default -> finish(TaskState.TASK_FINISHED);
            }
        }

        assertThat(batch.tasks().stream()
                        .collect(Collectors.groupingBy(ScheduledWorkTest::minute, Collectors.counting())))
                .hasSize(8)
                .allSatisfy((minute, tasks) -> assertThat(tasks).isEqualTo(2));
        assertThat(history("outcome")).hasSize(8).containsOnly("SUCCEEDED");
        assertThat(batch.get("/moorage/v1/batch").path("jobs")).hasSize(5);
    }

    @Test
    void shouldBackfillASuspendedWorkflowOneSlotAtATime() {
        apply("'kind':'workflow','steps':{'a':{'command':'x'}}," + EACH_MINUTE.formatted(""));
        var shown = (ObjectNode) cron.get(SCHEDULER + "job/j");
        assertThat(cron.requestExactly(
                                "POST",
                                SCHEDULER + "iso8601",
                                shown.put("disabled", true).toString())
                        .status())
                .isEqualTo(204);
        assertThat(after(200)).isEmpty();

        cron.request("POST", SCHEDULER + "backfill/j", "{'from':'2026-01-01T00:01Z','to':'2026-01-01T00:02Z'}");

        assertThat(after(5)).extracting(ScheduledWorkTest::minute).containsExactly(1L);
        finish(TaskState.TASK_FAILED);
        assertThat(after(5)).extracting(ScheduledWorkTest::minute).containsExactly(2L);
        assertThat(history("outcome")).containsExactly("FAILED");
        assertThat(cron.requestExactly(
                                "POST",
                                SCHEDULER + "iso8601",
                                shown.put("retries", 3).toString())
                        .status())
                .isEqualTo(409);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'kind':'workflow','steps':{'a':{'command':'x','outputs':'o'}}",
                "'kind':'job','image':'i','outputs':'o','env':{'A':{'secret':'s'}},'files':{'f':'text'}"
            })
    void shouldBeSuspendedByTheConsoleAndStaySuspendedByItsFile(String work) {
        var file = work + ",'schedule':'0 3 * * *'";
        apply(file);
        var shown = cron.get(SCHEDULER + "definition/j");
        var body = ((ObjectNode) shown.get("definition")).put("disabled", true).put("kind", "cron");

        var response = cron.requestExactly(
                "POST",
                SCHEDULER + "definition?revision=" + shown.path("revision").asText(),
                body.toString());

        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(204);
        assertThat(cron.get(KIND + "/j?view=definition")
                        .at("/definition/schedule/suspended")
                        .asBoolean())
                .isTrue();
        assertThat(apply(file).path("warnings").toString()).contains("stays suspended");
    }

    @Test
    void shouldReportInvalidWorkAndAMissingFrameworkAtSubmission() {
        var cycle = put("'kind':'workflow','steps':{'a':{'command':'x','after':'a'}},'schedule':'@daily'");
        assertThat(cycle.status()).isEqualTo(422);
        assertThat(cycle.body().toUtf8()).contains("/steps/a/after", "cycle");

        losesResponses = true;
        assertThat(put(ARRAY + "'schedule':'@daily'").body().toUtf8()).contains("needs the batch framework");
        assertThat(cron.get(SCHEDULER + "jobs")).isEmpty();
    }

    @Test
    void shouldRecordARunThatTheBatchFrameworkRejects() {
        apply(ARRAY + EACH_MINUTE.formatted(""));
        cron.io()
                .serveKinds(request ->
                        Optional.of(new Response(403, Map.of(), Blob.utf8("{\"message\":\"Not allowed.\"}"))));

        after(65);

        assertThat(history("message")).containsExactly("The batch framework rejected the run: Not allowed.");
    }

    @Test
    void shouldGiveAConfinedTokenNoRightsBySchedulingWork() {
        cron.actAs(TEAM);
        var privileged = "'image':{'name':'i','privileged':true},'schedule':'* * * * *'";
        assertThat(put("'kind':'job'," + privileged).status()).isEqualTo(403);
        assertThat(put(ARRAY + privileged).status()).isEqualTo(403);
        assertThat(
                        put("'kind':'workflow','steps':{'a':{'command':'x'},'b':{'command':'x','user':'root'}},'schedule':'@daily'")
                                .status())
                .isEqualTo(403);
        apply(ARRAY + EACH_MINUTE.formatted(""));

        cron.actAs(Requester.UNRESTRICTED);
        apply(ARRAY + "'cpus':1," + EACH_MINUTE.formatted(""));
        cron.restart();

        assertThat(after(65))
                .hasSize(2)
                .allSatisfy(
                        task -> assertThat(task.info().command().user()).isEqualTo(TEAM.defaultUser(new Role("team"))));
    }

    /** An operator's job has no user, so it runs as the agent's. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'command':'x'             | 'command':'x','retries':2                        | false
            'command':'x'             | 'command':'x','port':80,'health':{'command':'y'} | true
            'command':'x'             | 'command':'x','executor':'/y'                    | true
            'image':'i','tasks':['x'] | 'image':'i'                                      | true
            """)
    void shouldAdmitAnOperatorsJobAgainIfATeamChangesWhatItRuns(String before, String changed, boolean hasUser) {
        var file = "'kind':'job','role':'team',%s," + EACH_MINUTE.formatted("");
        apply(file.formatted(before));

        cron.actAs(TEAM);
        apply(file.formatted(changed));

        assertThat(after(65)).hasSize(1);
        assertThat(submissions.getFirst().body().toUtf8().contains("\"user\":")).isEqualTo(hasUser);
    }

    @Test
    void shouldTakeParametersOnlyFromATokenWithTheAuthorsRights() {
        apply(ARRAY + "'role':'team','schedule':'0 12 * * *'");
        var input = "{'parameters':{'DAY':'mon'}}";

        cron.actAs(TEAM);
        assertThat(cron.request("POST", SCHEDULER + "run/j", input).status()).isEqualTo(403);
        cron.actAs(Requester.UNRESTRICTED);
        cron.request("POST", SCHEDULER + "run/j", input);

        assertThat(after(1))
                .hasSize(2)
                .allSatisfy(
                        task -> assertThat(task.info().command().environment()).containsEntry("DAY", "mon"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"R1//PT1H", "R2//PT1M", "R//PT1H", "R1/2026-01-01T00:00:30Z/PT1H"})
    void shouldChangeNothingForAnUnchangedFile(String schedule) {
        var file = ARRAY + "'env':{'B':'1','A':'2'},'schedule':'%s'".formatted(schedule);
        apply(file);
        for (int round = 0; round < 4; round++) {
            after(40);
            finish(TaskState.TASK_FINISHED);
        }
        cron.restart();

        assertThat(apply(file).path("changed").asBoolean()).isFalse();
        assertThat(apply(file + ",'cpus':1").path("changed").asBoolean()).isTrue();
        assertThat(after(5)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'command':'echo'                 | echo a b
            'command':'echo','ports':1       | echo a b
            'command':['echo','x']           | echo,x,a,b
            'image':'i'                      | a,b
            """)
    void shouldRunEverySingleTaskAsABatchJobWithItsArgumentsAndVariables(String fields, String expected) {
        batch.addAgent(
                "b2", Resources.of(1, 1024, 1024).with(Resources.PORTS, Value.Ranges.of(31_000, 31_009)), Map.of());
        cron.addAgent("c1", 1);
        cron.actAs(TEAM);
        apply("'id':'_a.b','kind':'job','schedule':'0 12 * * *'," + fields);

        var started = cron.request("POST", SCHEDULER + "run/_a.b", "{'arguments':'a b','parameters':{'DAY':'mon'}}");

        assertThat(started.status()).as(started.body().toUtf8()).isBetween(200, 204);
        var command = after(2).getFirst().info().command();
        assertThat(command.shell() ? command.value() : String.join(",", command.arguments()))
                .isEqualTo(expected);
        assertThat(command.environment())
                .containsAllEntriesOf(Map.of("DAY", "mon", "MOORAGE_JOB", "_a.b", "CHRONOS_JOB_NAME", "_a.b"))
                .containsKey("MOORAGE_RUN_TIME");
        assertThat(command.user()).isEqualTo(TEAM.defaultUser(new Role("team")));
        assertThat(cron.tasks()).isEmpty();
    }

    @Test
    void shouldChargeASingleTaskNoAttemptForADrainAndRetryItsTimeout() {
        apply("'kind':'job','command':'x','timeout':'10s','retries':1,'schedule':'R1//PT1H'");
        var agent = after(1).getFirst().info().agentId();
        var other = batch.addAgent("b2", 1);

        batch.drainAgent(agent);
        after(2);
        tasksHang = true;
        after(10);

        assertThat(batch.tasksOn(other))
                .singleElement()
                .matches(SimTask::killWanted)
                .satisfies(
                        task -> assertThat(task.info().command().environment()).containsEntry("MOORAGE_TRY", "1"));
        finish(TaskState.TASK_KILLED);
        assertThat(after(1).getFirst().info().command().environment()).containsEntry("MOORAGE_TRY", "2");
        assertThat(submissions).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"10m,LOST", "never,"})
    void shouldGiveUpASingleTaskAfterTheStatedTime(String lostAfter, @Nullable String outcome) {
        apply("'kind':'job','command':'x','lostAfter':'%s','schedule':'R1//PT1H'".formatted(lostAfter));

        batch.agentDown(after(2).getFirst().info().agentId());
        after(660);

        assertThat(history("outcome")).isEqualTo(Stream.ofNullable(outcome).toList());
    }

    @Test
    void shouldKeepTheTaskHostAndExitCodeOfEachRunOfASingleTask() {
        apply("'kind':'job','command':'x','retries':1,'backoff':'1s','schedule':'R1//PT1H'");
        var first = after(3).getFirst().info();
        assertThat(status().at("/running/0/host").asText()).isEqualTo("b1.host");
        batch.update(first.taskId(), TaskState.TASK_FAILED);
        var second = after(10).getFirst().info();
        batch.restart();

        batch.update(second.taskId(), TaskState.TASK_FAILED, Optional.empty(), Optional.of(new ExitStatus.Exited(3)));
        after(5);
        cron.restart();

        var run = status().at("/history/0");
        assertThat(Stream.of("/taskId", "/agentId", "/host", "/attempt", "/exit/code", "/outcome"))
                .map(field -> run.at(field).asText())
                .containsExactly(second.taskId().value(), second.agentId().value(), "b1.host", "1", "3", "FAILED");
        assertThat(cron.get(KIND + "/j").path("notes").toString()).contains("failed, code 3  on b1.host, batch job j-");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {"'retries':0 | 0", "'array':2 | 1"})
    void shouldListAFinishedRunOnlyIfItHasSeveralTasks(String field, int listed) {
        var jobs = "/moorage/v1/workloads/batch";
        apply("'kind':'job','command':'x',%s,'schedule':'R1//PT1H'".formatted(field));
        after(3);
        assertThat(batch.get(jobs).path("workloads")).hasSize(1);

        finish(TaskState.TASK_FINISHED);
        after(5);

        assertThat(batch.get(jobs).path("workloads")).hasSize(listed);
        assertThat(batch.get(jobs + "?view=output&command=ps").at("/output/jobs"))
                .hasSize(listed);
        assertThat(batch.get(jobs + "/" + history("batchJob").getFirst()).path("state"))
                .hasToString("\"SUCCEEDED\"");
    }

    @Test
    void shouldRemoveTheFinishedRunsOfASingleTaskWithTheirSchedule() {
        apply("'kind':'job','command':'x','schedule':'R1//PT1H'");
        after(3);
        finish(TaskState.TASK_FINISHED);
        after(5);
        var run = "/moorage/v1/batch/" + history("batchJob").getFirst();
        assertThat(batch.request("GET", run, "").status()).isEqualTo(200);

        cron.request("DELETE", KIND + "/j", "");
        after(5);

        assertThat(batch.request("GET", run, "").status()).isEqualTo(404);
    }

    @Test
    void shouldRecordThatASingleTaskTimedOut() {
        apply("'kind':'job','command':'x','timeout':'10s','schedule':'R1//PT1H'");

        after(30);

        assertThat(history("outcome")).containsExactly("TIMED_OUT");
    }

    @Test
    void shouldNotifyOfARunThatCannotBePlacedAndNameTheTaskOfOneThatFailed() {
        cron.grantNotifications("https://hooks.example");
        apply("'kind':'job','command':'x','cpus':20,'notify':'https://hooks.example/a','schedule':'R1//PT1H'");

        var waiting = notifications(1_000);
        assertThat(cron.get(KIND + "?view=rows&id=j").at("/workloads/0/status").asText())
                .isEqualTo("unschedulable");
        assertThat(waiting).contains("waiting", "cpus");

        batch.addAgent("large", 20);
        var task = after(10).getFirst().info().taskId();
        finish(TaskState.TASK_FAILED);
        assertThat(notifications(70)).contains("moor logs " + task.value());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveAWaitingRunTheCorrectedWork(boolean failover) {
        apply("'kind':'job','command':'x','cpus':100,'schedule':'R1//PT1H'");
        assertThat(after(10)).isEmpty();

        apply("'kind':'job','command':'y','cpus':1,'schedule':'R1//PT1H'");
        if (failover) {
            cron.restart();
        }

        assertThat(after(5).getFirst().info().command().value()).isEqualTo("y");
        assertThat(batch.tasks()).hasSize(1);
    }

    @Test
    void shouldNotMixTwoVersionsInTheRunOfAWorkflow() {
        var work = "'kind':'workflow','schedule':'R1//PT1H','steps':{'a':{'command':'x'},'b':{'after':'a',%s}}";
        apply(work.formatted("'command':'old','cpus':20"));
        after(5);
        finish(TaskState.TASK_FINISHED);
        assertThat(after(10)).isEmpty();

        apply(work.formatted("'command':'new','cpus':1"));

        assertThat(after(10)).isEmpty();
        batch.addAgent("large", 20);
        assertThat(after(10).getFirst().info().command().value()).isEqualTo("old");
    }

    @Test
    void shouldRunWhereTheNamedVolumeIsAndReportItsLoss() {
        cron.addAgent("b2", 4);
        var other = batch.addAgent("b2", 4);
        for (var host : List.of(cron, batch)) {
            host.volumes().create(Role.DEFAULT, "orders", 1, other);
        }
        cron.grantNotifications("https://hooks.example");
        for (var name : List.of("missing", "orders")) {
            apply(
                    "'id':'%1$s','kind':'job','command':'x','notify':'https://hooks.example/a','schedule':'R/2026-01-01T00:00:01Z/P1D','volumes':{'data':{'name':'%1$s'}}"
                            .formatted(name));
        }
        cron.restart();

        assertThat(after(5)).hasSize(1).isEqualTo(batch.tasksOn(other));
        assertThat(cron.get("/moorage/v1/explain/work/cron/missing").toString())
                .contains("Volume 'missing' does not exist");

        batch.agentDown(other);
        var remaining = cron.addAgent("b1", 10);
        for (var host : List.of(cron, batch)) {
            host.volumes().set("orders", ClusterVolume.State.READY, remaining);
            host.volumes().report("orders", "RECOVERED", "One hour old.");
        }
        after(4);
        assertThat(batch.tasksOn(remaining)).hasSize(1);
        assertThat(cron.io().receiveNotifications(200))
                .singleElement()
                .asString()
                .contains("One hour old.");
    }

    @Test
    void shouldRetryAnAttemptFromBeforeAConversionInBatchAfterItsBackoff() {
        cron.addAgent("c1", 1);
        cron.request("POST", SCHEDULER + "iso8601", "{'name':'j','command':'x','schedule':'R1//P1D','retries':2}");
        after(1);
        var converted = cron.get(KIND + "/j?view=definition").path("definition");
        assertThat(cron.requestExactly("PUT", KIND, converted.toString()).status())
                .isEqualTo(200);

        cron.update(cron.live().getFirst().info().taskId(), TaskState.TASK_FAILED);
        cron.restart();

        assertThat(after(50)).isEmpty();
        assertThat(after(20)).hasSize(1);
        assertThat(submissions.getFirst().body().toUtf8()).contains("\"count\":1");
    }

    @Test
    void shouldSubmitARunAsAdmittedAndWithItsSubmitter() {
        cron.actAs(new Requester(
                Optional.of("ann"), TEAM.roles(), LaunchPolicy.NONE, UserAcl.ANY.withSubmitter(Optional.of("ann"))));
        apply("'kind':'job','command':'x','token':'read'," + EACH_MINUTE.formatted(""));
        cron.restart();

        assertThat(TaskToken.submitterOf(after(65).getFirst().info())).contains("ann");
        assertThat(submissions.getFirst().headers()).containsKey(IoCall.CallKind.ADMITTED_HEADER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'schedule':'* * * * *','scheduleTimeZone':'Asia/Tokyo','owner':'me','highPriority':true",
                "'schedule':'R//PT1M','epsilon':'PT5M','maxCompletionTime':900",
                "'schedule':'R9/2026-01-01T00:00:00Z/PT1M','retries':0,'retryUnreachable':true,'container':{'image':'i'},'outputs':{'paths':['o']}"
            })
    void shouldConvertOlderJobsWithoutLosingOrRepeatingARun(String fields) {
        cron.addAgent("c1", 1);
        var older = "{'name':'j','command':'x',%s}".formatted(fields);
        cron.request("POST", SCHEDULER + "iso8601", older);
        cron.request(
                "POST", SCHEDULER + "dependency", "{'name':'child','command':'y','parents':['j'],'softError':true}");
        after(5);
        cron.update(cron.live("j").getFirst().info().taskId(), TaskState.TASK_FINISHED);
        after(60);
        var tasks = List.copyOf(cron.live());

        var file = SchedulerHost.json(cron.request("PUT", KIND + "?convert=true", older));
        for (var converted : List.of(file, cron.get(KIND + "/child?view=definition"))) {
            assertThat(converted.path("lost")).isEmpty();
            assertThat(cron.requestExactly(
                                    "PUT", KIND, converted.path("definition").toString())
                            .status())
                    .isEqualTo(200);
        }
        cron.restart();
        after(5);

        assertThat(cron.live()).hasSize(2).containsExactlyElementsOf(tasks);
        assertThat(history("outcome")).containsExactly("SUCCEEDED");
        assertThat(cron.get(SCHEDULER + "job/j").path("successCount").asInt()).isEqualTo(1);
        assertThat(SchedulerHost.json(cron.requestExactly(
                                "PUT", KIND, file.path("definition").toString()))
                        .path("changed")
                        .asBoolean())
                .isFalse();
        cron.live().stream()
                .map(task -> task.info().taskId())
                .toList()
                .reversed()
                .forEach(id -> cron.update(id, TaskState.TASK_FINISHED));
        after(5);
        assertThat(cron.live("j")).isEmpty();
    }

    @Test
    void shouldNameWhatItCannotConvert() {
        var response = cron.request(
                "PUT",
                KIND + "?convert=true",
                "{'name':'j','command':'x','async':true,'webhook':{'url':'http://hooks.invalid/'}}");

        assertThat(SchedulerHost.json(response).path("lost").toString()).contains("'async'", "'webhook'");
    }

    /** Lets seconds pass, and returns the batch framework's tasks. */
    private List<SimTask> after(int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (var host : List.of(cron, batch)) {
                host.advance(Duration.ofSeconds(1));
                host.offer();
                if (!tasksHang) {
                    host.progress();
                }
            }
        }
        return List.copyOf(batch.live());
    }

    /** Lets seconds pass, and returns the notifications that arrive meanwhile. */
    private String notifications(int seconds) {
        var received = new ArrayList<JsonNode>();
        for (int second = 0; second < seconds; second++) {
            after(1);
            received.addAll(cron.io().receiveNotifications(200));
        }
        return received.toString();
    }

    /** Runs the next slot, and returns the images of its tasks. */
    private List<String> runWith(char digit, TaskState state) {
        var images = after(60).stream()
                .map(task -> task.info().container().orElseThrow().image())
                .toList();
        end(digit, state);
        return images;
    }

    /** Ends the tasks. Those that ask their agent to resolve a tag first report a digest. */
    private void end(char digit, TaskState state) {
        var container = new ContainerStatus(new ContainerId("c"), "", 1)
                .withStart(new StartReport(Optional.of(digest(digit)), new TreeMap<>()));
        for (var task : List.copyOf(batch.live())) {
            if (TaskSettings.of(task.info()).imageResolution().isPresent()) {
                batch.send(new TaskStatus(
                        task.info().taskId(),
                        TaskState.TASK_RUNNING,
                        StatusSource.EXECUTOR,
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        batch.now(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(container),
                        Optional.empty()));
            }
        }
        finish(state);
    }

    private static String digest(char digit) {
        return "sha256:" + String.valueOf(digit).repeat(64);
    }

    private void finish(TaskState state) {
        List.copyOf(batch.live()).forEach(task -> batch.update(task.info().taskId(), state));
    }

    private static long minute(SimTask task) {
        return Long.parseLong(task.info().command().environment().get("MOORAGE_RUN_TIME")) / 60_000 % 1440;
    }

    private JsonNode status() {
        return cron.get(SCHEDULER + "job/j?embed=moorage.explain").path("moorage.explain");
    }

    private List<String> history(String field) {
        return status().path("history").findValuesAsText(field);
    }

    private JsonNode apply(String fields) {
        var response = put(fields);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        return SchedulerHost.json(response);
    }

    private Response put(String fields) {
        return cron.request(
                "PUT", KIND, "{'moorage':1,%s%s}".formatted(fields.startsWith("'id'") ? "" : "'id':'j',", fields));
    }
}
