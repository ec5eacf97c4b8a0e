package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The navigation, the numbers and the manual, as a user with a confined token sees them. */
@Tag("gate")
@Tag("browser")
class TenantConsoleTest extends DetailPageTest {
    private static final Path GUIDES = Path.of("../../core/ui/src/main/web/manual/guides.ts");
    private static final List<Path> DECLARED_GUIDES = List.of(
            Path.of("../../frameworks/pools/src/main/java/io/moorage/pools/PoolPage.java"),
            Path.of("../../frameworks/engines/src/main/java/io/moorage/engines/EngineKind.java"));
    private static final Pattern DECLARED_GUIDE = Pattern.compile("\\.guide\\(\"([^\"]+)");
    private static final Pattern MANUAL_ROUTE = Pattern.compile("(?<=['\"]#)/manual/[^'\"]+");
    private static final Pattern SECTION = Pattern.compile("id=\"section-([^\"]+)");

    @BeforeAll
    static void startUp(@TempDir Path directory) throws Exception {
        var policy = Files.writeString(
                directory.resolve("policy.json"),
                json("{'roles':{'red':{'default_user':'%1$s'},'blue':{'default_user':'%1$s'}}}")
                        .formatted(System.getProperty("user.name")));
        start(List.of("--authenticate", "--launch-policy", policy.toString()));
        asOwner("POST", "/v2/apps", json("{'id':'/web','role':'red','cmd':'sleep 3600','cpus':0.1,'mem':16}"));
        asOwner("POST", "/moorage/v1/batch", json("{'id':'fit','role':'blue',%s,'tasks':['false']}".formatted(SMALL)));
    }

    @Test
    void shouldListWhatATeamUsesAndKeepTheRestUnderMore() throws Exception {
        signIn("ann", ",'roles':['red']", "Role red");
        var used = "Overview, Problems, Usage, Manual, Services, Tasks";
        assertNavigation(used);

        activate(button("More"));
        assertNavigation(used + ", Events, Deployments, Cron jobs, Batch and workflows, All workloads, Roles, Shares,"
                + " Frameworks, Volumes, Secrets");
        link("Roles").click();
        button("More").click();
        assertNavigation(used + ", Roles");

        asOwner("PUT", "/moorage/v1/secrets/password?role=red", json("{'value':'x'}"));
        asOwner(
                "PUT",
                "/moorage/v1/batch/_stored/report",
                json("{'id':'report','role':'red','parameters':[],'tasks':['true']}"));
        link("Overview").click();
        page.reload();
        assertNavigation("Overview, Problems, Usage, Manual, Services, Batch and workflows, Tasks, Secrets");
    }

    @Test
    void shouldShowCpusWithTwoDecimalsInAColumn() throws Exception {
        signIn("ann", ",'roles':['red']", "Role red");

        link("Tasks").click();

        assertThat(row("/web").locator(".numeric")).containsText(new String[] {"0.10", "16 MiB"});
    }

    @Test
    void shouldNotShowAnotherTeamsRoleAsIdle() throws Exception {
        signIn("ann", ",'roles':['red']", "Role red");

        visit("/roles/blue");

        assertThat(page.locator("main")).containsText("this role is hidden");
    }

    @Test
    void shouldOpenTheGuideOfAProblemAtItsHeading() throws Exception {
        signIn("bob", ",'roles':['blue']", "Role blue");
        assertThat(region("Needs attention")).containsText("failed");
        screenshot("tenant-overview");

        link("How to fix this").click();

        assertThat(heading("A job failed")).isFocused();
        assertThat(heading("A job failed")).isInViewport();
        screenshot("tenant-guide");
    }

    @Test
    void shouldHaveThePageAndHeadingOfEveryLinkToTheManual() throws Exception {
        signIn("ann", ",'roles':['red']", "Role red");
        var links = new ArrayDeque<>(routesIn(Files.readString(GUIDES)));
        assertThat(links).isNotEmpty();
        links.add("/manual");
        for (var file : DECLARED_GUIDES) {
            var guide = DECLARED_GUIDE.matcher(Files.readString(file)).results().findFirst();
            links.add("/manual/" + guide.orElseThrow().group(1));
        }

        var targets = new HashSet<String>();
        while (!links.isEmpty()) {
            var link = links.remove();
            var route = link.replaceFirst("\\?.*", "");
            if (targets.add(route)) {
                var html = read(route);
                SECTION.matcher(html).results().forEach(id -> targets.add(route + "?section=" + id.group(1)));
                links.addAll(routesIn(html));
            }
            assertThat(link).matches(targets::contains, "names a heading");
        }

        assertThat(targets).contains("/manual/start/console");
    }

    @Test
    void shouldReportAPageThatTheManualLacks() throws Exception {
        signIn("ann", ",'roles':['red']", "Role red");

        visit("/manual/nowhere");

        assertThat(page.locator("main")).containsText("the manual has no such page");
    }

    /** Returns the HTML of a page of the manual, once its images have loaded. */
    private String read(String route) {
        var previous = page.querySelector("main h1");
        visit(route);
        page.waitForFunction("title => !title.isConnected", previous);
        Locator content = page.locator("main :is(article, [role=alert])");
        var html = content.innerHTML();
        assertThat(html).as(route).contains("<h1");
        content.locator("img").evaluateAll("images => Promise.all(images.map(image => image.decode()))");
        return html;
    }

    private static List<String> routesIn(String text) {
        return MANUAL_ROUTE.matcher(text).results().map(MatchResult::group).toList();
    }

    private void assertNavigation(String titles) {
        assertThat(page.locator("nav[aria-label=Pages] a .spacer")).hasText(titles.split(", ", -1));
    }
}
