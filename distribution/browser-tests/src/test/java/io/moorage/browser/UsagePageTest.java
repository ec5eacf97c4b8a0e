package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.UsageKey;
import io.moorage.master.usage.UsageOwner;
import io.moorage.master.usage.UsageSums;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every action of the usage page, on 20 hours of generated history and a running app. */
@Tag("full")
@Tag("console")
@Tag("browser")
class UsagePageTest extends PageTest {
    private static final String WORKLOAD = "=1+1 <img src=x onerror=alert(1)>";
    private static final String ROLE = "<b>&eng";

    @BeforeAll
    static void startWithPrices() throws IOException {
        start(List.of("--prices", "cpus=0.5,currency=USD"));
    }

    @Test
    void shouldPerformEveryAction() throws Exception {
        page.navigate(up.url() + "/#/usage");
        assertThat(page.locator(".stats")).containsText("Cost (USD)");

        // The open page recovers when the master returns.
        up.kill();
        writeHistory();
        up.startAgain();
        up.services().create("{\"id\":\"/live\",\"cmd\":\"sleep 999\",\"cpus\":0.1,\"mem\":32}");
        assertThat(rows().first()).containsText(WORKLOAD);
        assertThat(rows().first()).containsText("320.00");
        assertThat(page.locator("main")).containsText("that no master recorded");
        assertThat(page.locator(".chart canvas")).hasCount(2);
        screenshot("usage");

        searchSortAndExport();
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        changePrices();
        page.getByLabel("Reports").getByText("Oversized requests").click();
        assertThat(rows().first()).containsText("32.00 → 10.00");
        screenshot("usage-oversized");
        narrowAndReadThePlot();
        changePeriod();
    }

    private void searchSortAndExport() throws IOException {
        up.await(
                "the app is recorded",
                () -> up.api()
                                .get("/moorage/v1/usage/report?workload=/live")
                                .path("total")
                                .asInt()
                        == 1);
        button("Next page").click();
        assertThat(rows().last()).containsText("/live");
        button("Sort by Workload").click();
        assertThat(rows().first()).containsText("/live");
        page.getByLabel("Search workloads").fill("<img");
        page.reload();
        assertThat(rows()).hasCount(1);
        var download = page.waitForDownload(() -> button("Export CSV").click());
        assertThat(Files.readString(download.path())).hasLineCount(2).contains("\"'" + WORKLOAD + "\",20,640,");
        assertThat(page.locator("main img, main b")).hasCount(0);
    }

    private void changePrices() {
        button("Prices").click();
        field("cpus").fill("<b>2");
        button("Apply").click();
        assertThat(page.locator("dialog")).containsText("Invalid price 'cpus=<b>2'");
        screenshot("usage-prices");
        field("cpus").fill("0,05");
        button("Apply").click();
        assertThat(page.locator("dialog")).containsText("without a comma");
        field("cpus").fill("2");
        button("Apply").click();
        assertThat(rows().first()).containsText("1,280.00");
    }

    private void narrowAndReadThePlot() {
        page.getByLabel("Reports").getByText("Roles").click();
        rows().getByText(ROLE).click();
        assertThat(heading("Usage of role " + ROLE)).isVisible();
        assertThat(rows()).hasCount(1);
        rows().getByText(WORKLOAD).click();
        assertThat(heading("Usage of " + WORKLOAD)).isVisible();

        var plot = page.getByLabel("CPUs over time");
        assertThat(page.locator(".chart-capacity")).hasCount(0);
        plot.press("Home");
        assertThat(button("Used 6")).isVisible();
        plot.press("ArrowRight");
        assertThat(button("Used 6.2")).isVisible();
        plot.blur();
        plot.hover();
        assertThat(button("Allocated 32")).isVisible();
        var allocated = page.locator(".chart-allocated").first();
        allocated.click();
        assertThat(allocated).hasAttribute("aria-pressed", "false");
        page.getByLabel("Back to All usage").click();
    }

    private void changePeriod() {
        button("Dates").click();
        field("first").fill("2020-03-05");
        field("last").fill("2020-03-01");
        button("Apply").click();
        assertThat(page.locator("dialog")).containsText("must start before it ends");
        field("last").fill("2020-03-31");
        button("Apply").click();
        assertThat(page.locator("main")).containsText("No tasks ran in this period.");
        button("Dates").click();
        assertThat(field("first")).hasValue("2020-03-05");
        assertThat(field("last")).hasValue("2020-03-31");
        button("Go back").click();
        button("15 min").click();
        assertThat(rows()).hasCount(1);
        assertThat(rows()).containsText("/live");
        screenshot("usage-recent");
    }

    private static void writeHistory() throws IOException {
        var store = new UsageStore(up.data().resolve("master/plugins").resolveSibling("usage"));
        var step = Resolution.TEN_MINUTES;
        long start = step.start(Instant.now().minus(Duration.ofHours(21)).toEpochMilli());
        for (int i = 0; i < 120; i++) {
            var sums = new UsageSums();
            add(sums, ROLE, WORKLOAD, 32, 6 + 2 * Math.sin(i / 10.0));
            for (int app = 1; app <= 26; app++) {
                add(sums, "shop", "/shop/web-" + app, 1, app / 40.0 * (1 + Math.sin(i / 19.0) / 2));
            }
            sums.add("agent", new AgentUsage(new Quantities(80, 98_304, 0, 0).times(600), Usage.NONE));
            store.write(
                    new Block(step, start + i * step.millis(), start + (i + 1) * step.millis(), step.millis()), sums);
        }
    }

    private static void add(UsageSums sums, String role, String workload, double cpus, double usedCpus) {
        var size = new Quantities(cpus, cpus * 1024, 0, 0);
        var used = new Quantities(usedCpus, cpus * 300 + usedCpus * 200, 0, 0);
        sums.add(
                new UsageKey(new UsageOwner(role, "", List.of()), "service", workload, ""),
                new Usage(size.times(600), size.times(600), used.times(600), 600, 600, used, size));
    }

    private Locator rows() {
        return page.locator("main tbody tr");
    }

    private Locator field(String name) {
        return page.locator("dialog input[name=%s]".formatted(name));
    }
}
