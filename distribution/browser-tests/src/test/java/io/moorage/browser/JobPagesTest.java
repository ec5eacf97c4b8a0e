package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Editing, diagrams and single tasks of jobs. {@link JobsAndBatchesTest} covers the basic actions. */
@Tag("full")
@Tag("console")
class JobPagesTest extends DetailPageTest {
    @BeforeAll
    static void startUp() throws IOException {
        start(List.of());
    }

    @Test
    void shouldEditACronJobAndFollowItsGraph() throws IOException {
        up.api().post("/v1/scheduler/iso8601", cron("extract", "true"));
        up.api()
                .post(
                        "/v1/scheduler/dependency",
                        json("{'name':'constructor','parents':['extract'],'command':'exit 1','retries':0," + SMALL
                                + "}"));
        visit("/jobs/extract");
        button("Run now").click();
        assertThat(region("Timeline").getByTitle("succeeded: ")).isVisible();

        link("Edit").click();
        type(cron("extract", "true").replace("16", "\"much\""));
        assertThat(page.locator(".cm-lintRange-error")).hasText("\"much\"");
        type(cron("extract", "true # MARKUP"));
        assertThat(region("Next runs").getByRole(AriaRole.LISTITEM)).hasCount(5);
        submit("Review", "Apply changes");
        assertThat(region("Overview")).containsText(MARKUP);
        assertThat(region("Overview")).containsText("1 succeeded");
        assertNoMarkupRendered();

        tab("Dependencies").click();
        link("constructor failed").press("Enter");
        assertThat(heading("constructor")).isVisible();
    }

    @Test
    void shouldKillARunAndCancelABackfill() throws IOException {
        up.api().post("/v1/scheduler/iso8601", cron("slow", "sleep 3600"));
        visit("/jobs/slow");
        button("Run now").click();
        buttonIn(row("running"), "Kill").click();
        submit("Kill task");
        assertThat(row("killed")).hasCount(1);

        button("Backfill").click();
        page.getByLabel("First day").fill("2010-01-01");
        page.getByLabel("Last day").fill("2020-01-01");
        submit("Start backfill");
        assertThat(row("running")).hasCount(1);
        button("Cancel backfill").click();
        assertThat(button("Cancel backfill")).hasCount(0);
        submit("Cancel runs", "Cancel all runs");

        assertThat(row("running")).hasCount(0);
        assertThat(up.api()
                        .get("/v1/scheduler/job/slow?embed=moorage.explain")
                        .at("/moorage.explain/history")
                        .findValuesAsText("outcome"))
                .containsExactly("KILLED", "KILLED");
    }

    @Test
    void shouldKillAndRetryOneTaskOfABatch() throws IOException {
        batch("'id':'grid','command':'sleep 3600','matrix':{'NAME':['plain','MARKUP']}");
        batch("'id':'report','command':'true','array':1,'after':['grid']");
        visit("/batches/grid");

        buttonIn(row(MARKUP), "Kill").click();
        submit("Kill task");
        assertThat(row(MARKUP)).containsText("Task 1 was killed.");
        button("Retry Task 1").click();
        assertThat(region("Progress")).containsText("0 of 2 done, 2 running");
        assertNoMarkupRendered();

        tab("Timeline").click();
        assertThat(region("Timeline")).containsText(Pattern.compile("grid\\.\\w+\\.1\\."));
        tab("Dependencies").click();
        link("report waiting 0/1").click();
        assertThat(page.getByTestId("why")).containsText("Waiting for job 'grid'");
    }

    @Test
    void shouldDrawAWorkflowAndSubmitAnEditedCopy() throws IOException {
        batch(
                "'id':'ci','command':'true','steps':[{'name':'build'},{'name':'test','after':['build']},{'name':'alert','afterFailure':['test']}]");
        visit("/batches/ci");
        assertThat(link("alert skipped 0/1")).isVisible();
        assertThat(link("build succeeded 1/1").boundingBox().x)
                .isLessThan(link("test succeeded 1/1").boundingBox().x);
        tab("Timeline").click();
        assertThat(region("Timeline").getByTitle("succeeded: ")).hasCount(2);

        link("Edit a copy").click();
        type(json("{'id':'ci2','steps':[{'name':'a','command':'true','cpus':-1}]}"));
        assertThat(page.locator(".cm-lintRange-error")).hasText("-1");
        type(json("{'id':'ci2','steps':[{'name':'a','command':'true'," + SMALL + "}]}"));
        submit("Review", "Create");
        submit("Remove", "Remove job");

        up.await(
                "the copy is gone", () -> !up.api().get("/moorage/v1/batch/ci2").has("id"));
    }

    @Test
    void shouldPageALargeRunningBatchWithLittleTraffic() throws IOException {
        batch("'id':'large','command':'sleep 0.5','array':100000,'concurrency':4");
        visit("/batches/large");

        button("Sort by Task").click();
        assertThat(row("Task 0")).containsText("succeeded");
        assertThat(bytesPerSecond("/large?")).isBetween(1.0, 50_000.0);
        button("Last page").click();
        page.reload();
        assertThat(row("Task 99999")).isVisible();
        page.getByLabel("Search tasks").fill("54321");
        assertThat(page.locator("tbody tr")).hasCount(1);

        submit("Cancel", "Cancel job");
        up.await(
                "the job is gone",
                () -> !up.api().get("/moorage/v1/batch/large").has("id"));
    }

    private static String cron(String name, String command) {
        return json("{'name':'%s','command':'%s','schedule':'0 0 1 1 *','disk':1,%s}".formatted(name, command, SMALL));
    }

    private static void batch(String fields) throws IOException {
        up.api().post("/moorage/v1/batch", json("{" + fields + "," + SMALL + "}"));
    }
}
