package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console offers each user only the pages and actions that the master allows. */
@Tag("full")
@Tag("console")
class RightsPageTest extends DetailPageTest {
    private static final String ACLS = json("""
            {'use_plugins':[{'principals':{'values':['carl']},'plugins':{'values':['cron']}},
                            {'principals':{'values':['carl']},'plugins':{'type':'NONE'}}],
             'access_sandboxes':[{'principals':{'values':['carl']},'users':{'type':'NONE'}}],
             'drain_agents':[{'principals':{'values':['carl']},'agents':{'type':'NONE'}}],
             'view_roles':[{'principals':{'values':['carl','dora']},'roles':{'type':'NONE'}}],
             'view_tasks':[{'principals':{'values':['dora']},'users':{'type':'NONE'}}]}""");

    private static final String POLICY =
            json("{'roles':{'red':{'default_user':'%1$s','exec':false},'blue':{'default_user':'%1$s'}}}")
                    .formatted(System.getProperty("user.name"));

    @BeforeAll
    static void startUp(@TempDir Path directory) throws Exception {
        var policy = Files.writeString(directory.resolve("policy.json"), POLICY);
        startWithAllPlugins(List.of(
                "--authenticate",
                "--acls",
                ACLS,
                "--launch-policy",
                policy.toString(),
                "--archive",
                directory.resolve("archive").toString()));
        for (var role : List.of("red", "blue")) {
            asOwner("POST", "/v2/apps", app(role, "sleep 3600", ",'role':'%s'".formatted(role)));
            up.await(role + " runs", () -> task(role).has("id"));
        }
        asOwner("POST", "/v1/scheduler/iso8601", json("{'name':'nightly','schedule':'0 3 1 1 *','command':'true'}"));
        asOwner("PUT", "/moorage/v1/batch/_stored/report", json("{'id':'report','parameters':[],'tasks':['true']}"));
    }

    @Test
    void shouldOfferAnOperatorEverything() throws Exception {
        signIn("olga", "", "Operator");

        assertActions("/services/%2Fblue", "Edit", "Scale", "Restart", "Kill", "Roll back", "Remove");
        assertActions(agentRoute(), "Deactivate", "Drain");
        assertActions("/roles/red", "Edit quota", "Edit weight", "Edit priority");
        assertActions(taskRoute("blue"), "Signal", "Kill");
        assertTabs("Logs", "Files", "Events", "Usage", "Terminal");
        visit("/plugins");
        assertThat(button("Restart cron")).isVisible();
    }

    @Test
    void shouldOfferAReadOnlyTokenNoChange() throws Exception {
        signIn("rita", ",'readOnly':true", "Read-only");

        for (var route : List.of("/services", "/jobs", "/batches", "/roles", "/plugins")) {
            visit(route);
            assertThat(page.locator("main tbody tr").first()).isVisible();
            assertThat(page.locator("main .page-header .button, main .page-header button, main td button"))
                    .hasCount(0);
        }
        for (var route : List.of("/jobs/nightly", "/batches/report", "/roles/red", agentRoute(), taskRoute("blue"))) {
            assertActions(route);
        }
        assertTabs("Logs", "Files", "Events", "Usage");
        assertActions("/services/%2Fblue");
        assertThat(page.locator("td button")).hasText(new String[] {"Logs"});
        tab("Definition").click();
        assertThat(page.getByLabel("Current definition")).containsText("cmd: sleep 3600");
        assertThat(link("Clone")).hasCount(0);
        visit("/services/%2Fblue/edit");
        assertThat(page.locator("main")).containsText("You may not create or change");
    }

    @Test
    void shouldOfferATeamItsOwnWorkAndNoTerminalThatThePolicyDenies() throws Exception {
        signIn("ann", ",'roles':['red','blue']", "Roles red, blue");
        assertThat(link("Services")).isVisible();
        button("More").click();
        assertThat(link("Roles")).isVisible();
        assertThat(link("Agents").or(link("Plugins"))).hasCount(0);

        assertActions(agentRoute());
        assertThat(region("Resource usage")).hasCount(0);
        assertActions("/roles/red%2Fci", "Edit quota", "Edit weight");
        assertActions("/roles/red");
        assertActions(taskRoute("blue"), "Signal", "Kill");
        assertTabs("Logs", "Files", "Events", "Usage", "Terminal");
        assertActions(taskRoute("red"), "Signal", "Kill");
        assertTabs("Logs", "Files", "Events", "Usage");
        screenshot("team-task");

        visit("/create");
        type("id: made\nrole: red\ninstances: 0\ncmd: |\n  echo no\n");
        submit("Review", "Create");
        assertThat(heading("/made")).isVisible();

        activate(button("Sign out"));
        assertThat(heading("Authentication required")).isVisible();
    }

    @Test
    void shouldShowATeamItsArchivedTaskAfterARestartWithoutTheSandbox() throws Exception {
        // given
        asOwner("POST", "/moorage/v1/batch", json("""
                {'id':'train','role':'red',%s,'steps':[{'name':'fit','outputs':['model'],
                 'command':'echo weights > model; echo epoch; echo diverged >&2; exit 4'}]}""".formatted(SMALL)));
        var history = "/moorage/v1/history/tasks?workload=train";
        up.await(
                "it is archived",
                () -> asOwner("GET", history, "")
                        .at("/tasks/0/archive")
                        .asText()
                        .equals("stored"));
        var taskId = asOwner("GET", history, "").at("/tasks/0/id").asText();
        var sandbox = up.sandbox(taskId);
        asOwner("DELETE", "/moorage/v1/batch/train", "");
        up.kill();
        Files.move(sandbox, up.home().resolve("deleted-sandbox"));
        up.startAgain();
        up.await("the services run", () -> task("red").has("id") && task("blue").has("id"));

        // when
        signIn("ann", ",'roles':['red']", "Role red");
        link("Tasks").click();
        tab("History").click();
        page.getByLabel("Workload ID").fill("train");
        link(taskId).click();

        // then
        assertThat(pageStatus()).hasText("failed");
        assertThat(page.getByTestId("task-record")).containsText("exit code 4");
        assertThat(page.getByTestId("task-record")).containsText("0.01 cpus, 16 MiB memory");
        assertThat(page.getByTestId("task-record")).containsText("Stored");
        assertThat(log()).hasText("diverged");
        screenshot("archived-task");
        assertThat(page.waitForDownload(() -> button("Download outputs").click())
                        .path())
                .content()
                .contains("model", "weights");
        tab("Files").click();
        assertThat(page.waitForDownload(() -> button("Download model").click()).path())
                .hasContent("weights");

        // when another team looks for it
        button("Sign out").click();
        assertThat(heading("Authentication required")).isVisible();
        signIn("bob", ",'roles':['blue']", "Role blue");
        visit("/tasks?tab=history&workload=train");

        // then
        assertThat(page.getByText("No past task matches.")).isVisible();
    }

    @Test
    void shouldFollowTheAcls() throws Exception {
        signIn("carl", "", "Limited by ACLs");

        assertThat(link("Services")).isVisible();
        assertThat(link("Roles")).hasCount(0);
        assertActions("/services/%2Fblue");
        assertThat(row("blue").first()).isVisible();
        assertThat(page.locator("td button")).hasCount(0);
        assertActions("/jobs/nightly", "Run now", "Run with parameters", "Backfill", "Edit", "Suspend", "Remove");
        assertActions(agentRoute(), "Deactivate");
        assertActions(taskRoute("blue"));
        assertTabs("Events", "Usage");
    }

    @Test
    void shouldLeaveOutThePagesThatAUserMayNotView() throws Exception {
        signIn("dora", "", "Limited by ACLs");

        assertThat(page.locator("nav[aria-label=Pages] a .spacer")).hasText(new String[] {
            "Overview",
            "Problems",
            "Events",
            "Usage",
            "Manual",
            "All workloads",
            "Tasks",
            "Agents",
            "Frameworks",
            "Plugins"
        });
    }

    /** Waits for the rights and the content first, because a page that is still loading has no actions either. */
    private void assertActions(String route, String... actions) {
        page.navigate("about:blank");
        var ofSubject = route.startsWith("/roles/") || route.startsWith("/tasks/");
        page.waitForResponse(
                        response -> response.url().contains(ofSubject ? "/access/rights?" : "/access/rights"),
                        () -> visit(route))
                .finished();
        assertThat(page.getByTestId("access")).isVisible();
        assertThat(page.getByRole(AriaRole.TABLIST).first()).isVisible();
        assertThat(page.locator(".page-header :is(button, .button)")).hasText(actions);
    }

    private void assertTabs(String... titles) {
        assertThat(page.getByRole(AriaRole.TAB)).hasText(titles);
    }

    private static JsonNode task(String role) throws Exception {
        return asOwner("GET", "/moorage/v1/lists/tasks?status=running&role=" + role, "")
                .at("/items/0");
    }

    private static String taskRoute(String role) throws Exception {
        var task = task(role);
        return "/tasks/%s/%s"
                .formatted(task.path("frameworkId").asText(), task.path("id").asText());
    }

    private static String agentRoute() throws Exception {
        return "/agents/" + task("blue").path("agentId").asText();
    }
}
