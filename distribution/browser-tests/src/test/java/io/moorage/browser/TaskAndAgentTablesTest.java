package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The list of tasks with its pager, and an agent's executors and reservations. */
@Tag("full")
@Tag("console")
class TaskAndAgentTablesTest extends DetailPageTest {
    private static String agentId;
    private static String hostname;

    @BeforeAll
    static void startUp() throws IOException {
        start(List.of());
        up.await(
                "the agent registers",
                () -> up.api().get("/moorage/v1/agents").at("/agents/0").has("id"));
        var agent = up.api().get("/moorage/v1/agents").at("/agents/0");
        agentId = agent.path("id").asText();
        hostname = agent.path("hostname").asText();
    }

    @Test
    void shouldDescribeATaskAndLinkToItsPages() throws IOException {
        deploy("web", "sleep 3600", "");
        visit("/tasks?q=web");

        assertThat(rows()).hasCount(1);
        assertThat(rows().locator("td"))
                .containsText(new String[] {"web", "running", "/web", hostname, "0.01", "16 MiB"});
        link("/web").click();
        assertThat(heading("/web")).isVisible();
        page.goBack();
        link(hostname).click();
        assertThat(heading(hostname)).isVisible();
        page.goBack();
        row("/web").getByRole(AriaRole.LINK).first().click();
        assertThat(page.locator("main"))
                .containsText(up.services().awaitRunning("/web", 1).first());
    }

    @Test
    void shouldPageThroughTasksInBothDirections() throws IOException {
        up.api().post("/moorage/v1/batch", json("{'id':'many','command':'true','array':60," + SMALL + "}"));
        up.await(
                "the job has finished",
                () -> up.api().get("/moorage/v1/batch/many").has("endedAt"));
        visit("/tasks?q=many&status=finished&sort=id");
        assertPage("1–25 of 60", 0);
        assertThat(button("Previous page")).isDisabled();

        button("Last page").click();
        assertPage("51–60 of 60", 50);
        button("Previous page").click();
        assertPage("26–50 of 60", 25);
        button("Next page").click();
        assertPage("51–60 of 60", 50);
        button("First page").click();
        assertPage("1–25 of 60", 0);
        assertThat(button("First page")).isDisabled();
    }

    private void assertPage(String range, int offset) {
        var first = up.api()
                .get("/moorage/v1/lists/tasks?q=many&status=finished&sort=id&offset=" + offset)
                .at("/items/0/id");
        assertThat(page.locator(".pager")).containsText(range);
        assertThat(rows().getByRole(AriaRole.LINK).first()).hasAttribute("title", first.asText());
    }

    @Test
    void shouldShowTheDiskAccount() {
        visit("/agents/" + agentId);

        assertThat(page.locator("main")).containsText("Data disk");
        assertThat(page.locator("main")).containsText("Kept (no --manage-disk)");
    }

    @Test
    void shouldListAnExecutorUntilItExits() throws IOException {
        visit("/agents/" + agentId);
        tab("Executors").click();
        assertThat(page.getByText("No executors.")).isVisible();

        up.services().create(app("custom", "3600", ",'executor':'/bin/sleep'"));
        assertThat(rows()).containsText("custom.instance-");
        assertThat(tab("Executors")).hasText("Executors1");
        assertThat(rows().getByRole(AriaRole.LINK))
                .hasAttribute(
                        "href",
                        "#/frameworks/"
                                + up.api().get("/v2/info").path("frameworkId").asText());

        up.api().delete("/v2/apps/custom?force=true");
        assertThat(page.getByText("No executors.")).isVisible();
    }

    @Test
    void shouldListReservationsAndVolumes() throws IOException {
        var path = "/moorage/v1/agents/" + agentId;
        var reserved = "'type':'SCALAR','scalar':{'value':64},'reservations':[{'type':'DYNAMIC','role':'db'}]";
        visit("/agents/" + agentId);
        tab("Reservations").click();
        assertThat(page.getByText("No reservations or volumes.")).isVisible();

        up.api()
                .post(
                        path + "/reserve",
                        json("{'resources':[{'name':'mem',%1$s},{'name':'disk',%1$s}]}".formatted(reserved)));
        up.api().post(path + "/volumes/create", json("""
                {'volumes':[{'name':'disk',%s,
                 'disk':{'persistence':{'id':'orders'},'volume':{'container_path':'data','mode':'RW'}}}]}""".formatted(reserved)));

        assertThat(row("orders").locator("td")).hasText(new String[] {"db", "dynamic", "Disk", "orders", "64 MiB"});
        assertThat(row("Memory").locator("td")).hasText(new String[] {"db", "dynamic", "Memory", "", "64 MiB"});
        up.api().post(path + "/unreserve", json("{'resources':[{'name':'mem',%s}]}".formatted(reserved)));
        assertThat(rows()).hasCount(1);
    }

    private Locator rows() {
        return page.locator("main tbody tr");
    }
}
