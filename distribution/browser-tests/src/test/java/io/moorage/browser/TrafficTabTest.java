package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The charts and the table of a service's requests. The test plays the proxy. */
@Tag("full")
@Tag("console")
class TrafficTabTest extends DetailPageTest {
    private static final String PROXY = "/v2/discovery/proxies/p";

    private int sequence;

    @BeforeAll
    static void startUp() throws IOException {
        start(List.of());
    }

    @Test
    void shouldChartEachReleaseAndSayWhatIsNotCounted() throws IOException {
        deploy("web", "sleep 3600", ",'labels':{'HAPROXY_0_VHOST':'shop.test'}");
        var current = Instant.parse(up.services().app("/web").path("version").asText());
        up.api().put(PROXY, json("{'httpPort':80,'traefik':true}"));
        visit("/services/%2Fweb");
        tab("Traffic").click();
        assertThat(page.getByRole(AriaRole.TABPANEL)).hasText("Requests through Traefik are not counted.");

        up.api().put(PROXY, json("{'httpPort':80,'reportsTraffic':true}"));
        up.await("the charts have three steps", () -> {
            up.api().get("/v2/discovery?proxy=p"); // The registration expires without polls.
            report(current.minusSeconds(3_600), 30, 0, 20_000);
            report(current, 10, 1, 250_000);
            var traffic = up.api().get("/moorage/v1/traffic?workload=service:web&series=true");
            return traffic.at("/items/0/releases/0/series/requests")
                            .valueStream()
                            .filter(count -> count.asInt() > 0)
                            .count()
                    >= 3;
        });
        page.reload();

        assertThat(chart("Requests/s").locator("canvas")).isVisible();
        assertThat(chart("Errors").getByRole(AriaRole.BUTTON)).containsText(new String[] {"(current) 10.0%", " 0.0%"});
        assertThat(chart("Latency (p95)").getByRole(AriaRole.BUTTON))
                .containsText(new String[] {"(current) 250 ms", " 20 ms"});
        assertThat(row("(current)")).containsText("(10.0%)");
        screenshot("traffic");
        up.api().delete(PROXY);
    }

    private void report(Instant release, int requests, int errors, int micros) throws IOException {
        var sample = "{'id':'/web','release':'%s','requests':%d,'errors':%d,'latencyMicros':[[%d,%d]]}"
                .formatted(release, requests, errors, micros, requests);
        var report = "{'services':[],'traffic':[{'sequence':%d,'samples':[%s]}]}".formatted(++sequence, sample);
        up.api().put(PROXY + "/load", json(report));
    }

    private Locator chart(String title) {
        return page.getByRole(AriaRole.FIGURE, new Page.GetByRoleOptions().setName(title));
    }
}
