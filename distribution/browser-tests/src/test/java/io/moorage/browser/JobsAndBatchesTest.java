package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.moorage.testing.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What a user does with cron jobs and batches on the page, and that the server did it. */
@Tag("gate")
class JobsAndBatchesTest extends DetailPageTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    @BeforeAll
    static void startUp() throws IOException {
        start(SHARED);
    }

    private static final String YEARLY = "\"schedule\":\"0 0 1 1 *\",\"retries\":0,\"cpus\":0.05,\"mem\":16,\"disk\":1";
    private static final String EVERY_SECOND =
            "\"schedule\":\"R//PT1S\",\"retries\":0,\"concurrent\":true,\"cpus\":0.01,\"mem\":8,\"disk\":1";

    @Test
    void shouldRunAJobNowAndShowHowThatEnded() throws IOException {
        // given
        page.navigate(up.url() + "/#/jobs");
        createJob("asked", YEARLY + ",\"command\":\"echo hello from the job; exit 3\"");

        // when
        button("Run asked now").click();

        // then
        assertThat(page.getByTestId("outcome")).hasText("Started a run of asked.");
        up.await("a run has ended", () -> !history("asked").isEmpty());
        assertThat(history("asked").getFirst().at("/exit/code").asInt()).isEqualTo(3);

        // when
        link("asked").click();

        // then
        assertThat(heading("asked")).isVisible();
        assertThat(page.getByRole(AriaRole.CELL, new Page.GetByRoleOptions().setName("code 3")))
                .isVisible();
        assertThat(page.getByTestId("tail")).containsText("hello from the job");
        assertThat(region("Failure")).containsText("Last lines of stdout");
        assertThat(page.getByTestId("last-lines")).hasText("hello from the job");
        screenshot("failed-run");
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldRunAJobWithParametersAndBackfillIt() throws IOException {
        createJob("report", YEARLY + ",\"command\":\"echo mode $MODE\"");
        page.navigate(up.url() + "/#/jobs/report");

        page.getByText("Run with parameters").click();
        page.getByLabel("Environment variables").fill("MODE=full");
        button("Start run").click();
        assertThat(page.getByTestId("tail")).containsText("mode full");

        button("Backfill").click();
        page.getByLabel("First day").fill("2020-01-01");
        page.getByLabel("Last day").fill("2021-01-01");
        button("Start backfill").click();
        up.await("both slots ran", () -> history("report").size() == 3);
        assertThat(dues("report")).startsWith(Instant.parse("2021-01-01T00:00:00Z"));
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldSuspendAJobSoThatItsNextSlotsDoNotRun() throws IOException {
        // given a job of every second that runs
        createJob("frequent", EVERY_SECOND + ",\"command\":\"true\"");
        page.navigate(up.url() + "/#/jobs/frequent");
        assertThat(region("Next runs").getByRole(AriaRole.LISTITEM)).hasCount(5);
        up.await("it ran", () -> !history("frequent").isEmpty());

        // when
        button("Suspend").click();
        assertThat(page.getByText("No upcoming runs.")).isVisible();
        var suspended = Instant.now();
        assertThat(job("frequent").path("disabled").asBoolean()).isTrue();
        up.await("two of its slots pass", () -> Instant.now().isAfter(suspended.plusSeconds(3)));
        var resumed = Instant.now();
        button("Resume").click();

        // then none of them ran, and it is told
        assertThat(button("Suspend")).isVisible();
        up.await("it runs again", () -> dues("frequent").stream().anyMatch(resumed::isBefore));
        assertThat(dues("frequent")).noneMatch(due -> due.isAfter(suspended) && due.isBefore(resumed));
        assertThat(history("frequent"))
                .anyMatch(entry -> entry.path("missed").asText().equals("DISABLED")
                        && entry.path("count").asInt() >= 2);
        assertThat(page.getByText("The job was suspended.")).isVisible();

        // when it is removed
        button("Remove").click();
        button("Remove job").click();

        // then
        assertThat(heading("Cron jobs")).isVisible();
        assertThat(job("frequent").has("name")).isFalse();
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldShowGpusAndCustomResources() throws IOException {
        up.api().put("/moorage/v1/cluster-resources/fpga", "{\"total\":8}");
        var needs = ",\"gpus\":1,\"resources\":{\"fpga\":2}";
        up.services().create("{\"id\":\"needs\",\"cmd\":\"x\"" + needs + "}");
        up.api().post("/moorage/v1/batch", "{\"id\":\"needs\",\"tasks\":[\"x\"]" + needs + "}");
        createJob("needs", YEARLY + ",\"command\":\"x\"" + needs);

        for (var path : List.of("services/%2Fneeds", "jobs/needs", "batches/needs")) {
            page.navigate(up.url() + "/#/" + path + "?tab=definition");
            page.reload();
            assertThat(page.getByText("1 gpus, 2 fpga")).isVisible();
        }
        page.navigate(up.url() + "/#/roles");
        assertThat(page.getByLabel("Cluster resources")).containsText("fpga");
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldRunAJobAgainWhoseSlotsAreOver() throws IOException {
        // given a job whose only slot has passed
        createJob("once", EVERY_SECOND.replace("R//", "R1//") + ",\"command\":\"true\"");
        up.await("it ran", () -> !history("once").isEmpty());
        page.navigate(up.url() + "/#/jobs/once");
        assertThat(page.getByText("The schedule has ended")).isVisible();
        assertThat(button("Resume")).hasCount(0);

        // when
        button("Run now").click();

        // then
        up.await("it ran again", () -> history("once").size() == 2);
    }

    @Test
    void shouldRetryOnlyWhatFailedOfABatch(@TempDir Path folder) throws IOException {
        // given a batch of which two of four fail
        var mended = folder.resolve("mended");
        createBatch("halved", 4, "test -f %s || test $MOORAGE_INDEX -lt 2".formatted(mended));
        up.await("it is over", () -> batch("halved").path("state").asText().equals("failed"));
        page.navigate(up.url() + "/#/batches/halved");
        assertThat(region("Progress")).containsText("2 of 4 succeeded, 2 failed");
        assertThat(page.getByText("Task 3 exited with code 1")).isVisible();
        var before = taskIds("halved");

        // when
        Files.createFile(mended);
        button("Retry failed tasks").click();

        // then
        assertThat(region("Progress")).containsText("4 of 4 done Took");
        assertThat(region("Failure")).hasCount(0);
        assertThat(batch("halved").path("succeeded").asInt()).isEqualTo(4);
        var after = taskIds("halved");
        assertThat(after.subList(0, 2)).as("what had succeeded").isEqualTo(before.subList(0, 2));
        assertThat(after.subList(2, 4)).as("what had failed").doesNotContainAnyElementsOf(before);
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldRerunAWorkflowFromAStep() throws IOException {
        // given
        up.api().post("/moorage/v1/batch", """
                {"id":"flow","command":"true","cpus":0.05,"mem":16,"steps":[{"name":"build"},
                 {"name":"test","after":["build"],"matrix":{"JDK":[21]}},{"name":"alert","afterFailure":["test"]}]}""");
        page.navigate(up.url() + "/#/batches/flow");
        assertThat(row("if test fails")).containsText("skipped");
        var before = taskIds("flow");

        // when
        button("Rerun from test").click();
        button("Rerun steps").click();

        // then
        up.await(
                "the step has run again",
                () -> !taskIds("flow").equals(before) && batch("flow").has("endedAt"));
        assertThat(taskIds("flow").getFirst()).isEqualTo(before.getFirst());
        link("test").click();
        assertThat(row("JDK=21")).containsText("succeeded");
    }

    @Test
    void shouldNameAMissingOutputAndFollowItsRetry(@TempDir Path folder) throws IOException {
        // given
        var fixed = folder.resolve("fixed");
        up.api().post("/moorage/v1/batch", json("""
                {'id':'saving',%s,'steps':[{'name':'build','outputs':['dist'],
                 'command':'if test -f %s; then echo second; touch dist; else echo first; fi'}]}""".formatted(SMALL, fixed)));
        visit("/batches/saving");
        assertThat(region("Failure")).containsText("its outputs cannot be saved: 'dist' does not exist");
        tab("Tasks").click();
        row("build 0").getByText("Logs").click();
        assertThat(page.locator("#task-output")).containsText("first");

        // when
        Files.createFile(fixed);
        button("Retry build 0").click();

        // then
        assertThat(page.locator("#task-output")).containsText("second");
        assertThat(row("build 0").getByRole(AriaRole.CELL).nth(3)).hasText("2");
        var download =
                page.waitForDownload(() -> row("build 0").getByText("Download").click());
        assertThat(download.suggestedFilename()).endsWith("-outputs.tar");
    }

    @Test
    void shouldLeadWithTheErrorOfAFailedWorkflow() throws IOException {
        // given
        up.api().post("/moorage/v1/batch", json("""
                {'id':'broken',%s,'env':{'ERROR':'MARKUP'},'steps':[
                 {'name':'checkout','command':'echo cloning; echo $ERROR >&2; exit 2'},
                 {'name':'build','command':'true','after':['checkout']}]}""".formatted(SMALL)));

        // when
        visit("/batches/broken");

        // then
        assertThat(page.getByTestId("last-lines")).hasText(MARKUP);
        assertThat(region("Failure")).containsText("Step checkout: Task 0 exited with code 2");
        assertThat(region("Progress")).containsText("0 of 2 succeeded, 1 failed, 1 skipped");
        assertThat(row("if checkout succeeds")).containsText("skipped");
        assertNoMarkupRendered();
        screenshot("failed-workflow");

        // when
        link("Open failed task").click();

        // then
        assertThat(log()).hasText(MARKUP);
        screenshot("failed-task");
        button("stdout").click();
        assertThat(log()).hasText("cloning");
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldPageFilterAndExportPastTasks() throws IOException {
        // given one task more than a page has
        createBatch("many", 26, "test $MOORAGE_INDEX != 7");
        up.await(
                "all are recorded",
                () -> up.api()
                                .get("/moorage/v1/history/tasks?workload=many")
                                .path("tasks")
                                .size()
                        == 26);
        var rows = page.locator("table[aria-label='Past tasks'] tbody tr");
        visit("/batches/many?tab=past");
        assertThat(rows).hasCount(25);

        // when, then
        button("Older").click();
        assertThat(rows).hasCount(1);
        var csv = page.waitForDownload(() -> button("Export CSV").click()).path();
        assertThat(Files.readAllLines(csv)).hasSize(27);
        button("Newer").click();
        assertThat(rows).hasCount(25);
        page.getByLabel("Failed only").check();
        assertThat(rows).hasText(new Pattern[] {Pattern.compile("\\.7\\.\\d+failed")});
        visit("/tasks?tab=history&workload=many&since=2999-01-01");
        assertThat(page.getByText("No past task matches.")).isVisible();
        page.getByLabel("Period").selectOption("1h");
        assertThat(rows).hasCount(25);
        screenshot("task-history");
    }

    @Test
    void shouldCancelABatch() throws IOException {
        // given
        createBatch("endless", 3, "echo begun; sleep 3600");
        page.navigate(up.url() + "/#/batches");
        link("endless").click();
        assertThat(region("Progress")).containsText("0 of 3 done, 3 running");
        assertThat(page.getByRole(AriaRole.PROGRESSBAR)).hasAttribute("aria-valuenow", "0");
        button("running 3").click();
        buttonIn(row("Task 1"), "Logs").click();
        assertThat(page.getByTestId("tail")).containsText("begun");

        // when
        button("Cancel").click();
        assertThat(batch("endless").path("live").asInt())
                .as("before it is confirmed")
                .isEqualTo(3);
        button("Cancel job").click();

        // then
        up.await("it is gone", () -> !batch("endless").has("id"));
        assertThat(heading("Batch and workflows")).isVisible();
    }

    private static void createJob(String name, String rest) throws IOException {
        up.api().post("/v1/scheduler/iso8601", "{\"name\":\"%s\",%s}".formatted(name, rest));
    }

    private static void createBatch(String id, int tasks, String command) throws IOException {
        up.api()
                .post(
                        "/moorage/v1/batch",
                        "{\"id\":\"%s\",\"array\":%d,\"command\":\"%s\",\"cpus\":0.05,\"mem\":16}"
                                .formatted(id, tasks, command));
    }

    private static JsonNode job(String name) {
        return up.api().get("/v1/scheduler/job/" + name + "?embed=moorage.explain");
    }

    private static List<JsonNode> history(String name) {
        return elements(job(name).path("moorage.explain"), "history");
    }

    private static List<Instant> dues(String name) {
        return history(name).stream()
                .filter(entry -> entry.has("due"))
                .map(entry -> Instant.parse(entry.path("due").asText()))
                .toList();
    }

    private static JsonNode batch(String id) {
        return up.api().get("/moorage/v1/batch/" + id);
    }

    private static List<String> taskIds(String id) {
        return elements(up.api().get("/moorage/v1/batch/" + id + "/results"), "results").stream()
                .map(result -> result.path("taskId").asText())
                .toList();
    }

    private static List<JsonNode> elements(JsonNode object, String field) {
        return StreamSupport.stream(object.path(field).spliterator(), false).toList();
    }
}
