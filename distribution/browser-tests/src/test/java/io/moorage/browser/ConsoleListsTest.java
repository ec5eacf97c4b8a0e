package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lists, navigation, themes and polling. */
@Tag("full")
@Tag("console")
@Tag("browser")
class ConsoleListsTest extends PageTest {
    @BeforeAll
    static void startCluster() throws IOException {
        start(List.of());
        for (int i = 10; i < 40; i++) {
            up.services().create("""
                    {"id": "/idle/s%d", "cmd": "true", "instances": 0, "mem": %d}""".formatted(i, i));
            up.api().put("/moorage/v1/secrets/key" + i + "?role=red", "{\"value\": \"hunter2\"}");
        }
        up.services().create("""
                {"id": "/huge", "cmd": "%s", "cpus": 9999, "mem": 8}""".formatted(MARKUP));
    }

    @Test
    void shouldKeepSearchOrderAndPageInTheUrl() {
        visit("/services");
        assertThat(names()).hasCount(25);

        page.keyboard().press("/");
        page.keyboard().type("idle/");
        assertThat(page.getByText("1–25 of 30")).isVisible();
        activate(button("Sort by Memory"));
        assertThat(names().first()).containsText("/idle/s39");
        activate(button("Next page"));
        page.reload();

        assertThat(names()).containsText(new String[] {"s14", "s13", "s12", "s11", "s10"});
        assertThat(page.url()).endsWith("#/services?q=idle%2F&sort=-mem&page=2");
        link("/idle/s10").click();
        assertThat(heading("/idle/s10")).isVisible();
        page.goBack();
        assertThat(page.getByText("26–30 of 30")).isVisible();
    }

    @Test
    void shouldFilterByStatusAndKind() {
        visit("/workloads?page=2");

        button("unschedulable 1").click();
        assertThat(names()).hasCount(1);
        assertThat(row("/huge")).isVisible();
        page.getByLabel("Filter by kind").selectOption("pod");
        button("Clear filters").click();

        assertThat(page.getByText("No workloads.")).isVisible();
        assertThat(page.url()).endsWith("#/workloads?kind=pod");
    }

    @Test
    void shouldSearchSortAndPageSecretsWithoutTheirValues() {
        visit("/secrets?page=99");
        assertThat(page.getByText("26–30 of 30")).isVisible();

        button("Sort by Name").click();
        assertThat(names().first()).hasText("key39");
        page.getByLabel("Search secrets").fill("RED y17");

        assertThat(names()).hasText(new String[] {"key17"});
        assertThat(page.content()).doesNotContain("hunter2");
    }

    @Test
    void shouldLeadFromAProblemToItsService() {
        for (var route : List.of("/cluster", "/problems", "/deployments", "/events?type=workload&q=huge")) {
            visit(route);

            page.locator("main a[href='#/services/%2Fhuge']").first().click();

            assertThat(heading("/huge")).isVisible();
        }
    }

    @Test
    void shouldShowMarkupInListsAsText() throws IOException {
        up.api().post("/v1/scheduler/iso8601", """
                {"name": "marked", "schedule": "0 0 1 1 *", "command": "%s"}""".formatted(MARKUP));
        up.api().post("/moorage/v1/batch", """
                {"id": "marked", "array": 1, "cpus": 0.1, "mem": 16, "command": "true # %s"}""".formatted(MARKUP));

        for (var title : List.of("Services", "Deployments", "Cron jobs", "Batch and workflows", "All workloads")) {
            visit("/cluster");
            link(title).click();
            assertThat(heading(title)).isVisible();
            assertThat(row(MARKUP).first()).isVisible();
            assertNoMarkupRendered();
        }
    }

    @Test
    void shouldReportBadAddresses() {
        visit("/nowhere/%");
        assertThat(heading("Page not found")).isVisible();

        for (var route : List.of("/agents/nonesuch", "/tasks?sort=nonesuch", "/workloads/nonesuch/x")) {
            visit(route);
            page.reload();
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("nonesuch");
        }
    }

    @Test
    void shouldSkipToTheContentAndSearchTheClusterByKeyboard() {
        visit("/cluster");
        page.keyboard().press("Tab");
        assertThat(link("Skip to content")).isFocused();
        page.keyboard().press("Enter");
        assertThat(page.locator("main")).isFocused();

        page.keyboard().press("Control+k");
        page.keyboard().type("idle/s2");
        assertThat(dialog()).containsText("/idle/s21");
        page.keyboard().press("ArrowDown");
        page.keyboard().press("ArrowDown");
        page.keyboard().press("Enter");

        assertThat(heading("/idle/s21")).isVisible();
        assertThat(page.locator("main")).isFocused();
    }

    @Test
    void shouldFollowTheSystemThemeUntilTheUserChoosesOne() {
        visit("/cluster");
        var root = page.locator("html");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        assertThat(root).hasCSS("color-scheme", "dark");

        activate(button("Use the light theme"));
        page.reload();
        assertThat(root).hasCSS("color-scheme", "light");

        activate(button("Use the system theme"));
        assertThat(root).hasCSS("color-scheme", "dark");
    }

    @Test
    void shouldPollOnlyWhatIsOnScreen() {
        page.clock().install();
        visit("/services");
        assertThat(names()).hasCount(25);
        link("Agents").click();
        assertThat(names()).hasCount(1);

        assertThat(pathsFetchedInAMinute(true)).isEmpty();
        assertThat(pathsFetchedInAMinute(false))
                .isEqualTo("access/rights lists/agents restore summary workloads"
                        + " workloads/batch workloads/cron workloads/pod workloads/service");
    }

    @Test
    void shouldKeepTheLastDataWhileTheMasterIsGone() throws Exception {
        // given
        visit("/roles/patient");
        assertThat(row("CPUs")).isVisible();

        // when
        up.kill();

        // then
        assertThat(page.getByTestId("outage")).isVisible();
        assertThat(row("CPUs")).isVisible();
        button("Edit quota").click();
        page.getByLabel("Limit of cpus").fill("77");
        button("Save quota").click();
        assertThat(dialog()).containsText("Cannot reach the master.");

        // when
        up.startAgain();

        // then
        assertThat(page.getByTestId("outage")).hasCount(0);
        button("Save quota").click();
        assertThat(row("0 of 77")).isVisible();
    }

    private String pathsFetchedInAMinute(boolean hidden) {
        page.evaluate("""
                hidden => {
                  const original = fetch;
                  window.paths = new Set();
                  window.fetch = (url, init) => (paths.add(url.match('/v1/([^?]*)')[1]), original(url, init));
                  Object.defineProperty(document, 'hidden', {value: hidden, configurable: true});
                  document.dispatchEvent(new Event('visibilitychange'));
                }""", hidden);
        page.clock().runFor(60_000);
        return (String) page.evaluate("() => [...paths].sort().join(' ')");
    }

    private Locator names() {
        return page.locator("tbody td:first-child");
    }
}
