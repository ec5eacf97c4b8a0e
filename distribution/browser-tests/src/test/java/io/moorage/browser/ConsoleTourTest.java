package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Visits every page and tab of a busy cluster, and saves a screenshot of each to {@code target/screenshots}. */
@Tag("full")
@Tag("console")
@Tag("browser")
class ConsoleTourTest extends PageTest {
    private static final List<String> DARK = List.of("cluster", "service", "workflow", "task", "service-edit");

    private static final String SCROLLS_SIDEWAYS =
            "() => [...document.querySelectorAll('html, .table')].some(box => box.scrollWidth > box.clientWidth)";

    /** The views in which the sample work leaves, or may leave, a table or plot empty. */
    private static final Set<String> SPARSE = Set.of(
            "agent-executors",
            "agent-evictions",
            "role-evictions",
            "usage-recent-evictions",
            "engine-events",
            "plugins",
            "pool-machines",
            "pool-events",
            "rules-launch-policy",
            "rules-reserved-ids",
            "rules-acls",
            "rules-principals",
            "rules-tokens",
            "rules-single-sign-on-groups",
            "shares",
            "service-recent-exits",
            "autoscaled-recent-exits",
            "pod-recent-exits",
            "service-past-tasks",
            "autoscaled-past-tasks",
            "pod-past-tasks",
            "engine-past-tasks",
            "waiting",
            "crashing",
            "job-usage",
            "stored-events",
            "step-events",
            "job-events",
            "workflow-usage",
            "step-usage");

    private final List<String> errors = new ArrayList<>();
    private final Set<String> reads = new TreeSet<>();

    @BeforeAll
    static void startUp() throws Exception {
        startWithAllPlugins(List.of(
                "--agents", "2", "--resources", "cpus:8;mem:8192", "--prices", "cpus=0.04,mem=0.005,currency=USD"));
        new SampleWork(up).submit();
        up.api().put("/moorage/v1/workloads/application", """
                {"moorage": 1, "kind": "application", "id": "blog", "parts": [
                  {"moorage": 1, "kind": "service", "id": "blog", "command": "sleep 3600", "cpus": 0.01, "mem": "16MiB"}]}""");
        up.api().post("/moorage/v1/workloads/pool", """
                {"id": "spare", "provider": "local", "max": 1,
                 "types": [{"name": "small", "resources": {"cpus": 0.01, "mem": 1}, "pricePerHour": 0.05}]}""");
    }

    @Test
    @Timeout(600)
    void shouldShowContentWithoutErrorsOnEveryPageAndTab() throws Exception {
        recordErrorsAndReads();
        var pages = pages();

        pages.forEach((name, route) -> {
            open(route);
            captureTabs(name, page.locator("main"));
        });
        for (var entry : Map.of("waiting", "%2Fml%2Finference", "crashing", "%2Fshop%2Fmailer")
                .entrySet()) {
            open("/services/" + entry.getValue());
            capture(entry.getKey());
        }
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        for (var name : DARK) {
            open(pages.get(name));
            capture("dark-" + name);
        }

        assertThat(errors).isEmpty();
        assertReadsMatchTheOpenApiDocument();
    }

    private void recordErrorsAndReads() {
        page.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                errors.add("%s: %s (%s)".formatted(page.url(), message.text(), message.location()));
            }
        });
        var api = up.url() + OpenApiClient.ROOT;
        page.onRequest(request -> {
            if (request.method().equals("GET") && request.url().startsWith(api)) {
                reads.add(request.url().substring(api.length()));
            }
        });
    }

    /** Returns the routes by name: those of the navigation, then one page of each other type. */
    private Map<String, String> pages() {
        visit("/cluster");
        assertThat(link("Notes")).isVisible();
        var pages = new LinkedHashMap<String, String>();
        for (var link : page.locator("nav[aria-label=Pages] a").all()) {
            var route = link.getAttribute("href").substring(1);
            pages.put(route.substring(1).replace('/', '-'), route);
        }
        var task = up.api()
                .get("/moorage/v1/lists/tasks?q=training.head&status=running")
                .at("/items/0");
        var frameworkId = task.path("frameworkId").asText();
        pages.put("savings", "/usage/savings");
        pages.put("service", "/services/%2Fshop%2Fweb");
        pages.put("autoscaled", "/services/%2Fshop%2Fsearch");
        pages.put("pod", "/pods/%2Fshop%2Fcache");
        pages.put("job", "/jobs/transform");
        pages.put("batch", "/batches/thumbnails");
        pages.put("workflow", "/batches/release");
        pages.put("stored", "/batches/daily");
        pages.put("step", "/batches/release--test");
        pages.put("engine", "/workloads/engine/training");
        pages.put("pool", "/pools/spare");
        pages.put("task", "/tasks/" + frameworkId + "/" + task.path("id").asText());
        pages.put("agent", "/agents/" + task.path("agentId").asText());
        pages.put("role", "/roles/shop");
        pages.put("framework", "/frameworks/" + frameworkId);
        pages.put("service-edit", "/services/%2Fshop%2Fweb/edit");
        pages.put("pod-edit", "/pods/%2Fshop%2Fcache/edit");
        pages.put("job-edit", "/jobs/extract/edit");
        pages.put("clone", "/create?kind=service&from=%2Fshop%2Fsearch");
        for (var kind : List.of("service", "pod", "cron", "batch", "workflow", "stored", "pool")) {
            pages.put("create-" + kind, "/create?kind=" + kind);
        }
        pages.put("not-found", "/nowhere");
        return pages;
    }

    /** Loads the page afresh, so that no check can pass on the previous page. */
    private void open(String route) {
        page.navigate("about:blank");
        visit(route);
        assertThat(page.locator("main h1")).isVisible();
    }

    /** Captures each tab inside the container, including nested tabs, or the page itself if there are none. */
    private void captureTabs(String name, Locator container) {
        awaitLoaded();
        var list = container.getByRole(AriaRole.TABLIST).first();
        if (list.count() == 0) {
            capture(name);
            return;
        }
        for (var tab : list.getByRole(AriaRole.TAB).all()) {
            var title = tab.textContent().replaceAll("[\\d,]+$", "");
            tab.click();
            var panel = container
                    .locator("[role=tabpanel][aria-label='%s']".formatted(title))
                    .first();
            assertThat(panel).containsText(Pattern.compile("\\w"));
            captureTabs(name + "-" + title.toLowerCase(Locale.ROOT).replace(' ', '-'), panel);
        }
    }

    private void awaitLoaded() {
        assertThat(page.locator("main").locator(".loading, [aria-busy=true]")).hasCount(0);
        assertThat(page.getByText(Pattern.compile("Loading…|Checking the definition…")))
                .hasCount(0);
    }

    private void capture(String name) {
        awaitLoaded();
        var main = page.locator("main");
        if (!SPARSE.contains(name)) {
            main.locator(".empty").allTextContents().forEach(text -> errors.add(name + " is empty: " + text));
        }
        assertThat(main).not().containsText(Pattern.compile("undefined|NaN|\\[object "));
        if (page.evaluate(SCROLLS_SIDEWAYS).equals(true)) {
            errors.add(name + " has content that is cut off at the right");
        }
        page.screenshot(
                new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of("target/screenshots", name + ".png")));
    }

    private void assertReadsMatchTheOpenApiDocument() throws Exception {
        try (var api = new OpenApiClient(up)) {
            for (var target : reads) {
                if (OpenApiClient.returnsJson(api.operation("GET", target.replaceFirst("\\?.*", "")))) {
                    api.get(target);
                }
            }
            assertThat(api.succeeded).hasSizeGreaterThan(15);
            assertThat(api.violations).isEmpty();
        }
    }
}
