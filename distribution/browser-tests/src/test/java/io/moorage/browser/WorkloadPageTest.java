package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generic workload page: kept data, the table of components, and the toast of a blocked change. */
@Tag("full")
@Tag("console")
class WorkloadPageTest extends DetailPageTest {
    private static final String ENGINES = "/moorage/v1/workloads/engine";

    @BeforeAll
    static void startUp() throws IOException {
        start(List.of(), "engines");
    }

    @Test
    void shouldListARemovedClusterUntilItIsDeletedAndKeepItsNamedVolume() throws IOException {
        engine("store", "'head':{'volume':8}");
        visit("/workloads/engine/store");
        assertThat(pageStatus()).hasText("ready");

        submit("Remove", "Remove workload");
        assertThat(row("store")).containsText("its data is kept");
        link("store").click();
        assertThat(button("Delete data")).isVisible();
        assertThat(button("Remove")).hasCount(0);

        button("Delete data").click();
        button("Delete workload and data").click();
        assertThat(heading("Engines")).isVisible();
        up.await("the engine is deleted", () -> up.api().get(ENGINES + "/store").isEmpty());
        assertThat(up.api().get("/moorage/v1/named-volumes").toString()).contains("store--head");
    }

    @Test
    void shouldOfferTheActionsAndVersionsThatAKindDeclares() throws IOException {
        engine("acting", "'part':{'scalable':true,'count':0}");
        engine("acting", "'part':{'scalable':true,'count':0,'env':{'MODE':'second'}}");
        visit("/workloads/engine/acting");
        assertThat(button("Resume")).hasCount(0);

        submit("Pause", "Pause workload");
        assertThat(pageStatus()).hasText("paused");
        assertThat(page.locator("table[aria-label='Recent actions']")).containsText("pause");
        submit("Resume", "Resume workload");

        tab("History").click();
        submit("Roll back to v1", "Roll back workload");
        assertThat(row("v3")).containsText("env");
    }

    @Test
    void shouldShowWhetherThePortsAreProtected() throws IOException {
        var definition =
                "{'id':'guarded','user':'nobody','protected':%s,'template':{'components':{'part':{'command':'true','scalable':true,'count':0}}}}";
        up.api().post(ENGINES, json(definition.formatted(true)));
        visit("/workloads/engine/guarded");
        assertThat(page.locator("main")).containsText("Protected. Connect with");

        up.api().post(ENGINES, json(definition.formatted(false)));
        assertThat(page.locator("main")).containsText("Open to everyone on the network");
    }

    @Test
    void shouldRestoreAndDeleteTheKeptVolumeOfAService() throws IOException {
        var list = "/moorage/v1/lists/volumes";
        up.services().create(json("""
                {'id':'/db','cmd':'exec sleep 3600',%s,
                 'container':{'volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':8}}]}}""".formatted(SMALL)));
        up.await(
                "the volume is in use",
                () -> up.api().get(list).at("/counts/in-use").asInt() == 1);
        var id = up.api().get(list).at("/items/0/id").asText();
        up.api().delete("/v2/apps/db");
        visit("/volumes");
        assertThat(row(id)).containsText("kept");

        submit("Restore " + id, "Restore volume");
        up.await(
                "it waits for the app",
                () -> up.api().get(list).at("/items/0/adoptable").asBoolean());

        submit("Delete " + id, "Delete data");
        up.await("the data is deleted", () -> volumes() == 0);
    }

    @Test
    void shouldSearchSortAndPageComponents() throws IOException {
        engine(
                "wide",
                IntStream.rangeClosed(1, 30)
                        .mapToObj(i -> "'part%d':{'scalable':true,'count':%d}".formatted(i, i == 7 ? 1 : 0))
                        .collect(Collectors.joining(",")));
        visit("/workloads/engine/wide");

        button("Sort by Component").click();
        assertThat(rows()).hasCount(25);
        button("Next page").click();
        assertThat(rows().first()).containsText("part26");
        button("Sort by Count").click();
        button("Sort by Count").click();
        assertThat(rows().first()).containsText("part7");
        page.getByLabel("Search components").fill("part29");
        page.reload();
        assertThat(rows()).hasCount(1);

        page.getByLabel("Count of part29").fill("1");
        button("Scale part29").click();
        up.await(
                "it is scaled",
                () -> up.api().get(ENGINES + "/wide").path("desired").asInt() == 2);
    }

    @Test
    void shouldDismissOrOverrideTheRejectionOfAChangeDuringADeployment() throws IOException {
        engine("stuck", "'part':{'scalable':true,'count':1}");
        page.route(
                "**/workloads/engine/stuck?force=false",
                route -> route.fulfill(new Route.FulfillOptions()
                        .setStatus(409)
                        .setBody(json("{'message':'A deployment is in progress.'}"))));
        visit("/workloads/engine/stuck");
        var toast = page.getByTestId("outcome");
        page.getByLabel("Count of part").fill("3");

        button("Scale part").click();
        assertThat(button("Override the deployment")).isFocused();
        button("Dismiss").click();
        assertThat(toast).isEmpty();
        assertThat(up.api().get(ENGINES + "/stuck").path("desired").asInt()).isOne();

        button("Scale part").click();
        button("Override the deployment").click();
        assertThat(toast).containsText("Scaling part to ");
        assertThat(up.api().get(ENGINES + "/stuck").path("desired").asInt()).isEqualTo(3);
    }

    private static void engine(String id, String components) throws IOException {
        up.api()
                .post(
                        ENGINES,
                        json("{'id':'%s','template':{%s,'command':'exec sleep 3600','components':{%s}}}"
                                .formatted(id, SMALL, components)));
    }

    private static int volumes() {
        return up.api()
                .get("/moorage/v1/state")
                .at("/agents/0/resourcesByKind")
                .findValues("persistence")
                .size();
    }

    private Locator rows() {
        return page.locator("table[aria-label=Components] tbody tr");
    }
}
