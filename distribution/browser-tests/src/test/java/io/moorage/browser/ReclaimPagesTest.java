package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.UsageKey;
import io.moorage.master.usage.UsageOwner;
import io.moorage.master.usage.UsageSums;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.Resolution;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Revocable work, evictions and savings in the console and the CLI. */
@Tag("full")
@Tag("console")
@Tag("browser")
class ReclaimPagesTest extends PageTest {
    private static final String ROLE = "<b>&shop";
    private static final Resolution STEP = Resolution.TEN_MINUTES;

    @BeforeAll
    static void startUp() throws IOException {
        start(List.of("--resources", "cpus:4;mem:2048", "--prices", "cpus=0.5,currency=USD"));
    }

    @Test
    void shouldShowRevocableWorkApartAndItsEviction() throws Exception {
        try (var api = new OpenApiClient(up)) {
            api.call("POST", "/workloads/service", "{'id':'/web','cmd':'sleep 999','cpus':3,'mem':64}");
            visit("/tasks?status=running");
            assertThat(row("/web")).isVisible();
            api.call("PUT", "/quota/lab", "{'limits':{'cpus':1}}");
            api.call(
                    "POST",
                    "/batch",
                    "{'id':'sweep','array':1,'role':'lab','command':'sleep 999','cpus':1,'mem':64,'revocable':true}");
            assertThat(row("sweep")).containsText("revocable");
            visit("/cluster");
            assertThat(page.locator(".stat:has-text('CPUs allocated')")).containsText("75%");
            assertThat(page.locator(".stat:has-text('CPUs allocated')")).containsText("1 revocable");
            screenshot("reclaim-overview");
            visit("/agents");
            assertThat(row("active")).containsText("1 revocable");
            screenshot("reclaim-agents");
            link("Reclaimed").click();
            assertThat(heading("Reclaiming unused resources")).isVisible();
            assertThat(moor("top", "agents")).contains("REVOCABLE", "request 3.00", "revocable tasks hold 1.00");

            api.call("PUT", "/quota/lab", "{'limits':{'cpus':0.5}}");
            visit("/roles/lab");
            tab("Evictions").click();
            assertThat(row("sweep")).containsText("limit");
            screenshot("reclaim-evictions");
            assertThat(moor("top", "evictions")).containsPattern("sweep.* lab .*limit");
            api.get("/usage/evictions");
            api.get("/usage/top?by=agent");
            assertThat(api.violations).isEmpty();
        }
    }

    @Test
    void shouldCompareThePoolWithSeparateClusters() throws Exception {
        visit("/usage/savings?to=1h");
        assertThat(page.locator("main")).containsText("No usage is recorded for this period.");
        assertThat(moor("usage", "savings", "--until", "1h")).contains("No usage is recorded");
        up.kill();
        writeHistory();
        up.startAgain();

        visit("/usage?to=1h");
        assertThat(page.locator(".chart-revocable")).hasCount(2);
        screenshot("reclaim-usage");
        link("Savings").click();
        assertThat(page.locator(".stat:has-text('CPUs saved')")).containsText("20 33.3%");
        assertThat(page.locator(".stat:has-text('By reclaim')")).containsText("10 16.7%");
        assertThat(row(ROLE)).containsText("400.00");
        assertNoMarkupRendered();
        screenshot("savings");
        button("Prices").click();
        page.locator("dialog input[name=cpus]").fill("2");
        button("Apply").click();
        assertThat(page.locator(".stat:has-text('Money saved')")).containsText("800.00");
        assertThat(moor("usage", "savings", "--until", "1h"))
                .contains("33% fewer CPUs", ROLE, "over 10")
                .containsPattern("by reclaim +10\\.00 .* 100\\.00");
    }

    /** Ten hours in which the shop requests 40 CPUs and batch work 10, and ten in which each requests 20. */
    private static void writeHistory() throws IOException {
        var store = new UsageStore(up.data().resolve("master/usage"));
        long start = STEP.start(Instant.now().minus(Duration.ofHours(22)).toEpochMilli());
        for (int i = 0; i < 120; i++) {
            boolean day = i < 60;
            var shop = usage(day ? 40 : 20, false);
            var lab = usage(day ? 10 : 20, true);
            var sums = new UsageSums();
            sums.add(new UsageKey(new UsageOwner(ROLE, "", List.of()), "service", "/shop", ""), shop);
            sums.add(new UsageKey(new UsageOwner("lab", "", List.of()), "batch", "nightly", ""), lab);
            sums.add(
                    "agent",
                    new AgentUsage(
                            forOneStep(48), shop.plus(lab), forOneStep(day ? 24 : 12), forOneStep(day ? 10 : 12)));
            store.write(
                    new Block(STEP, start + i * STEP.millis(), start + (i + 1) * STEP.millis(), STEP.millis()), sums);
        }
    }

    private static Usage usage(double cpus, boolean revocable) {
        var held = forOneStep(cpus);
        var none = Quantities.NONE;
        return new Usage(held, held, held.times(revocable ? 0.9 : 0.3), 600, 600, none, none, revocable ? held : none);
    }

    private static Quantities forOneStep(double cpus) {
        return new Quantities(cpus, cpus * 1024, 0, 0).times(600);
    }

    private static String moor(String... arguments) throws IOException {
        var line = Stream.concat(Stream.of(arguments), Stream.of("--master=" + up.address()));
        var command =
                new MoorProcess(Files.createTempDirectory(up.home(), "command"), "moor", line.toArray(String[]::new));
        assertThat(command.exitCode()).as(command::output).isZero();
        return command.output();
    }
}
