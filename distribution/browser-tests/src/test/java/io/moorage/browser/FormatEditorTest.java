package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The editor with definitions in the format {@code moorage: 1}. */
@Tag("full")
@Tag("console")
class FormatEditorTest extends DetailPageTest {
    @BeforeAll
    static void startUp() throws IOException {
        start(List.of(), "engines");
    }

    @Test
    void shouldCreateAServiceAndMergeAnEditWithAConcurrentChange() throws Exception {
        var text = """
        moorage: 1
        kind: service
        id: shop/web
        source: shop
        command: sleep 3600
        instances: 0
        port: 8080
        routes: [shop.example.org]
        env: {VERSION: 1.10, MODE: 010}
        """;
        visit("/create");
        type(text);
        submit("Review", "Create");
        assertThat(region("Addresses")).containsText("shop.example.org");
        tab("Definition").click();
        assertThat(region("Summary")).containsText("VERSION=1.10");
        screenshot("native-service");

        link("Edit").click();
        assertThat(region("Validation")).containsText("No changes to apply.");
        assertThat(editor()).containsText("port: 8080");
        assertThat(editor()).not().containsText("stopTimeout");
        type(text.replace("sleep 3600", "sleep 7200"));
        button("Review").click();
        asOwner(
                "PUT",
                "/moorage/v1/workloads/service",
                complete("service", "shop%2Fweb").put("mem", "48MiB").toString());
        submit("Apply changes");
        assertThat(page.getByLabel("Concurrent changes")).containsText("48MiB");
        button("Merge with my edit").click();
        submit("Review", "Apply changes");

        var stored = complete("service", "shop%2Fweb");
        assertThat(stored.path("command").asText()).isEqualTo("sleep 7200");
        assertThat(stored.path("mem").asText()).isEqualTo("48MiB");
        assertThat(stored.at("/env/MODE").asText()).isEqualTo("010");

        tab("Definition").click();
        link("Clone").click();
        assertThat(editor()).containsText("shop/web-copy");
        assertThat(editor()).not().containsText("source");
    }

    @Test
    void shouldShowErrorsAtTheirFields() {
        visit("/create?kind=workflow");
        type("""
        moorage: 1
        kind: workflow
        id: wrong
        steps:
          build:
            command: make
            mem: 256
            comand: x
        """);
        assertThat(page.locator(".editor-problem")).containsText(new String[] {
            "Line 7, /steps/build/mem Must be a size", "Line 8, /steps/build/comand Unknown field"
        });
        screenshot("native-editor");

        type("moorage: 1\nkind: servce\nid: a\n");
        assertThat(page.locator(".editor-problem")).containsText("Line 2, /kind");
        assertThat(button("Review")).isDisabled();
    }

    @Test
    void shouldCompleteAndExplainTheFieldsOfTheKind() {
        visit("/create?kind=batch");
        page.getByLabel("Find a field").fill("retries.exit");
        assertThat(page.getByLabel("Field reference")).containsText("Only these exit codes");

        type("moorage: 1\nkind: job\nid: a\nretries:\n  ");
        page.keyboard().type("exi");
        screenshot("native-completion");
        page.getByRole(AriaRole.OPTION)
                .filter(new Locator.FilterOptions().setHasText("exitCodes"))
                .click();

        assertThat(editor()).containsText("exitCodes:");
    }

    @Test
    void shouldSuspendAScheduledWorkflowAndNotCreateItTwice() {
        var text = "moorage: 1\nkind: workflow\nid: yearly\nschedule: 0 3 1 7 *\nsteps: {load: {command: date}}\n";
        visit("/create?kind=workflow");
        type(text);
        submit("Review", "Create");
        assertThat(region("Overview")).containsText("Step load");

        button("Suspend").click();
        assertThat(button("Resume")).isVisible();
        assertThat(complete("cron", "yearly").at("/schedule/suspended").asBoolean())
                .isTrue();

        visit("/create");
        type(text);
        assertThat(page.locator(".editor-problem")).containsText("Line 3, /id");
    }

    @Test
    void shouldConvertAnOlderServiceOnlyOnRequest() throws IOException {
        deploy("older", "sleep 3600", "");
        visit("/services/%2Folder/edit");
        assertThat(editor()).containsText("cmd: sleep 3600");

        type("moorage: 1\nkind: service\nid: older\ncommand: sleep 7200\ninstances: 0\n");
        submit("Review", "Apply changes");

        link("Edit").click();
        assertThat(editor()).containsText("moorage: 1");
        type(app("older", "sleep 1", ""));
        assertThat(region("Validation")).containsText("Keep that line");
    }

    @Test
    void shouldCreateAndEditAnEngine() {
        visit("/engines");
        link("Create an engine").click();
        assertThat(button("Review")).isEnabled();
        var text =
                "moorage: 1\nkind: engine\nid: own\ncomponents: {main: {instances: 0}}\ntemplate: {components: {main: {command: sleep 3600, scalable: true}}}\n";
        type(text);
        submit("Review", "Create");

        link("Edit").click();
        type(text + "mem: 48MiB\n");
        submit("Review", "Apply changes");

        assertThat(complete("engine", "own").toString()).contains("48MiB");
    }

    private static ObjectNode complete(String kind, String id) {
        return up.api()
                .get("/moorage/v1/workloads/%s/%s?view=definition".formatted(kind, id))
                .withObjectProperty("complete");
    }
}
