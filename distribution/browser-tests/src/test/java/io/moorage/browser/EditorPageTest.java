package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validation, review and conflicts in the definition editor. */
@Tag("full")
@Tag("console")
class EditorPageTest extends DetailPageTest {
    @BeforeAll
    static void startUp() throws IOException {
        start(List.of());
    }

    @Test
    void shouldLocateProblemsAndReleaseTheFocus() {
        visit("/create");

        type("{\n\"id\": }");
        assertThat(region("Validation")).containsText("Line 2 Invalid JSON");

        type(app("checked", "x", ",'healthChecks':[{'intervalSeconds':'often'}]"));
        region("Validation").getByText("/healthChecks(0)/intervalSeconds").click();
        assertThat(editor()).isFocused();
        assertThat(page.locator(".cm-lintRange-error")).hasText("\"often\"");
        assertThat(button("Review")).isDisabled();

        type(app("checked", "x", ",'MARKUP':512"));
        assertThat(region("Validation")).containsText(MARKUP + " This field will not be stored");
        assertNoMarkupRendered();

        tabTo(button("Cancel"));
        page.keyboard().press("Enter");
        submit("Discard changes");
        assertThat(heading("Services")).isVisible();
        assertThat(up.services().has("/checked")).isFalse();
    }

    @Test
    void shouldCancelAnEditAndConfirmOnlyIfThereAreChanges() throws IOException {
        deploy("kept", "sleep 3600", "");
        visit("/services/%2Fkept/edit");
        button("Cancel").click();
        assertThat(heading("/kept")).isVisible();

        link("Edit").click();
        type(app("kept", "sleep 77", ""));
        submit("Cancel", "Go back");
        assertThat(editor()).containsText("sleep 77");
        submit("Cancel", "Discard changes");

        link("Edit").click();
        assertThat(editor()).containsText("sleep 3600");
        assertThat(up.services().app("/kept").path("cmd").asText()).isEqualTo("sleep 3600");
    }

    @ParameterizedTest
    @CsvSource({
        "Service,/hello,Instances",
        "Pod,/hello-pod,Instances",
        "Cron job,nightly,Runs",
        "Batch job,sweep,Tasks",
        "Workflow,pipeline,Steps",
        "Stored workflow,report,Runs"
    })
    void shouldCreateEachKindFromItsTemplateAndCloneIt(String kind, String id, String firstTab) {
        visit("/create");
        button(kind).click();
        submit("Review", "Create");
        assertThat(heading(id)).isVisible();

        tab("Definition").click();
        link("Clone").click();
        assertThat(button("Review")).isEnabled();
        assertThat(page.locator(".editor-problem")).hasCount(0);
        submit("Review", "Create");

        assertThat(heading(id + "-copy")).isVisible();
        assertThat(tab(firstTab)).isVisible();
    }

    @Test
    void shouldNotOverwriteAChangeThatArrivesDuringTheReview() throws IOException {
        edit("shared");
        button("Review").click();
        assertThat(dialog().locator(".changes")).containsText("~ cmd: \"sleep 3600\" -> \"sleep 7200\"");
        up.api().put("/v2/apps/shared", json("{'labels':{'owner':'MARKUP'}}"));

        submit("Apply changes");

        assertThat(page.getByLabel("Concurrent changes")).containsText("owner");
        assertNoMarkupRendered();
        assertThat(up.services().app("/shared").path("cmd").asText()).isEqualTo("sleep 3600");

        awaitDeployed("shared");
        button("Merge with my edit").click();
        submit("Review", "Apply changes");

        assertThat(up.services().app("/shared").path("cmd").asText()).isEqualTo("sleep 7200");
        assertThat(up.services().app("/shared").at("/labels/owner").asText()).isEqualTo(MARKUP);
    }

    @Test
    void shouldDiscardAnEditOrRecreateARemovedService() throws IOException {
        edit("removed");
        up.api().put("/v2/apps/removed", json("{'cmd':'sleep 5000'}"));
        editor().press("Enter");
        button("Discard my edit").click();
        assertThat(editor()).containsText("sleep 5000");
        assertThat(region("Validation")).containsText("No changes to apply.");

        up.api().delete("/v2/apps/removed");
        up.await(
                "it is removed",
                () -> !up.api().get("/v2/deployments").toString().contains("/removed"));
        type(app("removed", "sleep 9000", ""));
        button("Create it again").click();
        submit("Review", "Create");

        assertThat(up.services().app("/removed").path("cmd").asText()).isEqualTo("sleep 9000");
    }

    @Test
    void shouldKeepAnUnsavedEditAcrossNavigationAndAnOutage() throws Exception {
        edit("lasting");
        link("Back to /lasting").click();
        link("Edit").click();
        assertThat(editor()).containsText("sleep 7200");

        up.kill();
        editor().press("Enter");
        assertThat(region("Validation")).containsText("Your edit is kept");
        up.startAgain();
        submit("Review", "Apply changes");

        assertThat(up.services().app("/lasting").path("cmd").asText()).isEqualTo("sleep 7200");
    }

    /** Deploys a service and changes its command in the editor, without applying that. */
    private void edit(String id) throws IOException {
        deploy(id, "sleep 3600", "");
        visit("/services/%2F" + id);
        link("Edit").click();
        type(up.api().get("/v2/definition/" + id).get("definition").toString().replace("sleep 3600", "sleep 7200"));
    }
}
