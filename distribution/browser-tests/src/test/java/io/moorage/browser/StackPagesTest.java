package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Configuration files, signals, services on every agent, kinds of containers, and stored and corrected workflows. */
@Tag("full")
@Tag("console")
class StackPagesTest extends DetailPageTest {
    @BeforeAll
    static void startUp() throws IOException {
        start(List.of());
    }

    @Test
    void shouldShowConfigurationFilesAndSignalATaskThatRunsOnEveryAgent() {
        visit("/create");
        type("""
                id: shipper
                everyAgent: yes
                cpus: 0.01
                mem: 16
                cmd: |
                  trap 'echo reloaded; cat etc/ship.conf' HUP
                  echo started
                  while true; do sleep 1 & wait; done
                env: {LEVEL: no}
                files:
                  etc/ship.conf: |
                    level {{LEVEL}}
                    %s
                  peers: {onChange: SIGHUP, text: "{{range /none}}{{.host}}{{end}}"}
                """.formatted(MARKUP));
        button("Review").click();
        screenshot("review");
        submit("Create");

        assertThat(page.locator(".page-header")).containsText("one instance on every matching agent");
        assertThat(button("Restart")).isVisible();
        assertThat(button("Scale")).hasCount(0);
        tab("Definition").click();
        assertThat(region("etc/ship.conf").locator("pre")).hasText("level {{LEVEL}}\n" + MARKUP);
        assertThat(region("peers")).containsText("on change: SIGHUP");
        screenshot("configuration-files");

        tab("Instances").click();
        link("Open task").click();
        assertThat(log()).containsText("started");
        activate(button("Signal"));
        page.keyboard().type("NOPE\n");
        assertThat(dialog()).containsText("The signal must be a name");
        page.getByLabel("Signal name or number").fill("HUP");
        screenshot("signal");
        submit("Send signal");

        assertThat(log()).containsText("level no");
        assertNoMarkupRendered();
    }

    @Test
    void shouldMarkInitContainersAndSidecars() throws IOException {
        var container = "{'name':'%s','kind':'%s','exec':{'command':{'shell':'%s'}},'resources':{" + SMALL + "}%s}";
        up.api()
                .post(
                        "/v2/pods",
                        json("{'id':'/shop','containers':[%s,%s,%s]}"
                                .formatted(
                                        container.formatted("prepare", "init", "echo preparing", ""),
                                        container.formatted(
                                                "app",
                                                "main",
                                                "echo serving; sleep 3600",
                                                ",'files':{'a':{'template':false,'text':'{{'}}"),
                                        container.formatted("agent", "sidecar", "sleep 3600", ""))));

        visit("/pods/%2Fshop");

        assertThat(row("prepare"))
                .hasText(Pattern.compile("prepare init.*finished.*app.*running.*agent sidecar.*running"));
        assertThat(log()).containsText("serving");
        screenshot("pod-containers");
        tab("Definition").click();
        assertThat(region("app: a")).containsText("not a template");
        assertThat(region("Summary"))
                .containsText(Pattern.compile("Container prepare.*init.*Container agent.*sidecar"));
    }

    @Test
    void shouldStoreRunAndCorrectAWorkflow() throws IOException {
        var workflow = """
                id: daily
                cpus: 0.01
                mem: 16
                parameters: [{name: DAY}, {name: FORMAT, default: 010}]
                steps:
                  - {name: load, command: 'echo "$DAY $FORMAT" > rows', outputs: [rows]}
                  - {name: render, after: [load], command: cta inputs/load/rows}
                """;
        visit("/create?kind=workflow");
        type(workflow);
        submit("Review", "Create");
        assertThat(page.locator(".page-header")).containsText("Stored workflow");

        link("Batch and workflows").click();
        activate(button("Run daily"));
        page.keyboard().type(MARKUP);
        assertThat(page.getByLabel("FORMAT")).hasValue("010");
        screenshot("run-stored");
        page.keyboard().press("Enter");
        assertThat(pageStatus()).hasText("failed");
        var run = page.locator("h1").innerText();
        var loadEnded = up.api().get("/moorage/v1/batch/" + run + "--load").get("endedAt");
        screenshot("failed-workflow");

        link("Correct steps").click();
        assertThat(region("Validation")).containsText("No changes to apply.");
        var definition =
                up.api().get("/moorage/v1/batch/" + run).get("definition").toString();
        type(definition.replace("> rows", ">> rows"));
        assertThat(region("Validation")).containsText("succeeded");
        type(definition.replace("cta ", "cat "));
        button("Review").click();
        assertThat(dialog()).containsText("Corrected steps: render.");
        screenshot("correction");
        submit("Apply changes");

        assertThat(pageStatus()).hasText("succeeded");
        assertThat(up.api().get("/moorage/v1/batch/" + run + "--load").get("endedAt"))
                .isNotNull()
                .isEqualTo(loadEnded);
        tab("Tasks").first().click();
        buttonIn(row("render 0"), "Logs").click();
        assertThat(log()).containsText(MARKUP + " 010");
        assertNoMarkupRendered();

        visit("/batches/daily");
        assertThat(link(run)).isVisible();
        submit("Remove", "Remove job");
        assertThat(link(run)).isVisible();
        assertThat(up.api().get("/moorage/v1/batch/_stored").toString()).doesNotContain("daily");
    }

    @Test
    void shouldNotOverwriteAnotherStoredWorkflow() throws IOException {
        var path = "/moorage/v1/batch/_stored/taken";
        var stored = "{'id':'taken','parameters':[],'array':1,'command':'%s','mem':%d}";
        up.api().put(path, json(stored.formatted("date", 32)));
        visit("/create?kind=stored");
        type(json(stored.formatted("id", 32)));
        assertThat(region("Validation")).containsText("a stored workflow has this ID");

        visit("/batches/taken/edit");
        assertThat(editor()).containsText("command: date");
        type(up.api().get(path).get("definition").toString().replace("date", "uptime"));
        button("Review").click();
        up.api().put(path, json(stored.formatted("date", 48)));
        submit("Apply changes");
        button("Merge with my edit").click();
        submit("Review", "Apply changes");

        assertThat(up.api().get(path).get("definition").toString()).contains("uptime", "\"mem\":48");
    }
}
