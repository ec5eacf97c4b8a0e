package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The usage plots of each page. Every workload has another amount of memory, so a plot of the wrong scope fails. */
@Tag("full")
@Tag("console")
class PlotsTest extends DetailPageTest {
    private static final String HAS_COLORED_PIXELS = """
            canvas => canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data
              .some((red, i, bytes) => i % 4 === 0 && Math.abs(red - bytes[i + 2]) > 100)""";

    @BeforeAll
    static void startUp() throws IOException {
        start(List.of("--agents", "2"), "engines");
        up.services()
                .create(json("{'id':'/web','role':'shop','cmd':'sleep 3600','cpus':0.01,'mem':20,'instances':2,"
                        + "'constraints':[['hostname','UNIQUE']]}"));
        up.api().post("/moorage/v1/workloads/engine", json("""
                {'id':'tiny','role':'shop','template':{'cpus':0.01,'mem':50,
                 'components':{'head':{'command':'exec sleep 3600'}}}}"""));
        up.api().post("/moorage/v1/batch", json("""
                {'id':'ci','command':'sleep 3600','cpus':0.01,
                 'steps':[{'name':'lint','mem':30},{'name':'test','mem':70}]}"""));
        up.await(
                "all tasks run",
                () -> up.api()
                                .get("/moorage/v1/lists/tasks?status=running")
                                .path("total")
                                .asInt()
                        == 5);
    }

    @Test
    void shouldPlotTheClusterAndARole() {
        visit("/cluster");
        button("15 min").click();
        assertPlots(190);
        visit("/roles/shop?period=15m");
        assertPlots(90);
    }

    @Test
    void shouldPlotEachAgent() {
        for (var agent : up.api().get("/moorage/v1/lists/agents").path("items")) {
            visit("/agents/" + agent.path("id").asText() + "?period=15m");
            assertPlots(agent.at("/allocated/mem").asInt());
        }
    }

    @Test
    void shouldPlotAServiceAndAnEngineCluster() {
        visit("/services/%2Fweb?tab=usage&period=15m");
        assertPlots(40);
        visit("/workloads/engine/tiny?period=15m");
        assertPlots(50);
    }

    @Test
    void shouldPlotAWorkflowAndOneStep() {
        visit("/batches/ci?period=15m");
        tab("Usage").click();
        assertPlots(100);
        visit("/batches/ci--lint?period=15m");
        assertThat(heading("ci--lint")).isVisible();
        tab("Usage").click();
        assertPlots(30);
    }

    @Test
    void shouldPlotATask() {
        visit("/tasks?q=tiny");
        row("tiny").getByRole(AriaRole.LINK).first().click();
        tab("Usage").click();
        assertPlots(50);
    }

    private void assertPlots(int allocatedMib) {
        var memory = page.getByRole(AriaRole.FIGURE, new Page.GetByRoleOptions().setName("Memory"));
        assertThat(memory.locator(".chart-allocated")).hasText("Allocated " + allocatedMib + " MiB");
        assertThat(memory.locator(".chart-used")).hasText(Pattern.compile("Used \\d"));
        for (var title : List.of("CPUs", "Memory")) {
            var canvas = page.getByLabel(title + " over time").locator("canvas");
            page.waitForFunction(HAS_COLORED_PIXELS, canvas.elementHandle());
        }
    }
}
