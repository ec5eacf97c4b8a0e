package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages of node pools, with a machine of the provider {@code local}. */
@Tag("full")
@Tag("console")
class NodePoolPagesTest extends DetailPageTest {
    private static final String POOL = "/moorage/v1/workloads/pool/burst";
    private static final String DEFINITION = """
            kind: pool
            id: burst
            provider: local
            types:
            - {name: small, resources: {cpus: 2, mem: 256}, pricePerHour: 36}
            max: %s
            """;

    @BeforeAll
    static void startUp() throws IOException {
        startWithAllPlugins(List.of("--resources", "cpus:1;mem:256"));
    }

    @Test
    void shouldCreateEditAndRemoveAPoolAndShowItsMachineAndCost() throws Exception {
        visit("/cluster");
        link("Node pools").click();
        link("Create a node pool").click();
        type(DEFINITION.formatted("many"));
        assertThat(page.locator(".editor-problem")).containsText("Line 6");
        type(DEFINITION.formatted(1));
        submit("Review", "Create");
        assertThat(page.locator("main")).containsText("No machines.");

        up.api().post("/moorage/v1/batch", json("{'id':'big','tasks':['sleep 600'],'cpus':2,'mem':16,'role':'lab'}"));
        up.await(
                "the task runs",
                () -> up.api().get("/moorage/v1/pools/machines").toString().contains("BUSY"));
        assertThat(row("small")).containsText("busy");
        screenshot("node-pool");

        link("Edit").click();
        type(DEFINITION.formatted(2));
        submit("Review", "Apply changes");
        assertThat(up.api().get(POOL).at("/definition/max").asInt()).isEqualTo(2);

        up.api().post("/moorage/v1/batch", json("{'id':'huge','tasks':['true'],'cpus':3,'mem':16}"));
        visit("/batches/huge");
        assertThat(page.getByTestId("why")).containsText("machine type");

        link("Usage").click();
        assertThat(page.locator("table[aria-label='Rented machines']")).containsText("lab");
        try (var api = new OpenApiClient(up)) {
            api.get("/pools/machines");
            api.get("/pools/costs");
            assertThat(api.violations).isEmpty();
        }

        visit("/create?kind=pool");
        assertThat(page.locator(".editor-problem")).containsText("already exists");

        visit("/pools/burst");
        submit("Remove", "Remove node pool");
        up.await(
                "the machine drains",
                () -> up.api().get("/moorage/v1/pools/machines").toString().contains("DRAINING"));
        // The job could otherwise use the drain's five minutes.
        up.api().delete("/moorage/v1/batch/big");
        up.await("the pool is removed", () -> up.api().get(POOL).isEmpty());
        assertThat(up.api().get("/moorage/v1/pools/machines").path("machines")).isEmpty();
    }
}
