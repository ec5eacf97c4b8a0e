package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deployments, history, autoscaling and pods. {@link UserInterfaceTest} covers the basic actions. */
@Tag("full")
@Tag("console")
class ServicePageTest extends DetailPageTest {
    @BeforeAll
    static void startUp() throws IOException {
        start(List.of());
    }

    @Test
    void shouldNameTheFailingCheckAndRollBackFromTheHistory() throws IOException {
        deploy("web", "sleep 3600", ",'instances':2");
        var good = up.services().app("/web").path("version").asText();
        up.api()
                .put(
                        "/v2/apps/web",
                        json("{'healthChecks':[{'protocol':'COMMAND','command':{'value':'false # MARKUP'}}]}"));
        visit("/services/%2Fweb");

        assertThat(page.getByTestId("why")).containsText("not passing the health check (COMMAND false # " + MARKUP);
        assertThat(region("Deployment")).containsText("New instances 2 starting");
        assertThat(region("Deployment")).containsText("Old instances 2 running");
        page.getByLabel("Search instances").fill("old");
        page.reload();
        assertThat(page.locator("tbody tr")).hasCount(2);

        tab("History").click();
        buttonIn(row("healthChecks"), "Changes").click();
        assertThat(dialog().locator(".changes")).containsText("+ healthChecks");
        assertNoMarkupRendered();
        page.getByLabel("Compare with")
                .selectOption(up.services().app("/web").path("version").asText());
        assertThat(dialog()).containsText("sleep 3600");
        submit("Close");
        submit("Roll back to " + good, "Roll back service");

        assertThat(region("Deployment")).hasCount(0);
        assertThat(up.services().app("/web").path("healthChecks")).isEmpty();
    }

    @Test
    void shouldRetryACrashingServiceAndReplaceItsDeploymentWithAFix() throws IOException {
        up.services()
                .create(app("crash", "exit 3", ",'backoffSeconds':250,'upgradeStrategy':{'minHealthySeconds':30}"));
        visit("/services/%2Fcrash?tab=exits");

        button("Retry now").click();
        assertThat(row("exited with code 3")).hasCount(2);

        link("Edit").click();
        type(app("crash", "sleep 3600", ""));
        submit("Review", "Apply changes");
        assertThat(page.getByText("1 of 1 instance ready")).isVisible();
        assertThat(region("Failure")).hasCount(0);
    }

    @Test
    void shouldListAutoscalingDecisions() throws IOException {
        deploy(
                "idle",
                "sleep 3600",
                ",'instances':2,'autoscale':{'maxInstances':3,'cpuPercent':90,'stabilizationSeconds':0}");
        visit("/services/%2Fidle");

        tab("Autoscaling").click();

        assertThat(page.getByText("1 to 3 instances")).isVisible();
        assertThat(row("2 → 1")).isVisible();
    }

    @Test
    void shouldShowTheAddressesForTasksAndOtherClients() throws IOException {
        up.services()
                .create(
                        app(
                                "shop/front",
                                "sleep 3600",
                                ",'instances':0,'role':'shop/web','visibleTo':['billing'],"
                                        + "'portDefinitions':[{'port':10080,'name':'http','labels':{'VIP_0':'front:80'}},{'port':10081}],"
                                        + "'labels':{'HAPROXY_0_VHOST':'shop.test','HAPROXY_0_BACKEND_NETWORK_ALLOWED_ACL':'::1'}"));
        var proxy = "/v2/discovery/proxies/p";
        up.api().put(proxy, json("{'httpPort':80,'addressLists':true,'servicePorts':[[10000,10080]]}"));

        visit("/services/%2Fshop%2Ffront");

        assertThat(region("Addresses").locator("dd")).hasText(new String[] {
            "front.shop.moorage",
            "80 or 10080 (http); 10081",
            "Roles shop, billing",
            "http://shop.test",
            "10080",
            "shop.test",
            "::1"
        });
        screenshot("addresses");
        up.api().delete(proxy);
    }

    @Test
    void shouldShowTheCauseInRedOnlyWhileNoInstanceIsReady() throws IOException {
        deploy("partly", "sleep 3600", "");
        up.api().put("/v2/apps/partly", json("{'cpus':999}"));
        up.services().create(app("down", "sleep 3600", ",'constraints':[['hostname','IS','absent']]"));

        visit("/services/%2Fdown");
        assertThat(page.locator(".notice.tone-bad").getByTestId("why")).isVisible();
        visit("/services/%2Fpartly");
        assertThat(page.locator(".notice.tone-warn").getByTestId("why")).isVisible();
    }

    @Test
    void shouldLinkOnlyHttpPortsAndShowTheLogsOfAllInstances() throws IOException {
        deploy(
                "pair",
                "echo out; echo err >&2; sleep 3600",
                ",'instances':2,'portDefinitions':[{'name':'sql'},{'name':'http'}]");
        var ports = up.services().app("/pair").at("/tasks/0/ports");
        visit("/services/%2Fpair");

        assertThat(page.locator("a[href$=':%s']".formatted(ports.get(1)))).isVisible();
        assertThat(page.locator("a[href$=':%s']".formatted(ports.get(0)))).hasCount(0);
        button("Show all instances").click();
        button("both").click();
        assertThat(page.getByTestId("tail")).hasText(new String[] {"out", "err", "out", "err"});
        screenshot("combined-logs");

        visit("/services/%2Fpair?view=files&file=absent");
        assertThat(page.locator(".notice").getByTestId("log-status")).containsText("absent");
        assertThat(page.getByTestId("tail")).isHidden();
        screenshot("unreadable-log");
    }

    @Test
    void shouldLeadWithTheCrashedInstanceBesideAHealthyOne() throws IOException {
        deploy("release", "echo healthy; sleep 3600", "");
        up.api()
                .put(
                        "/v2/apps/release",
                        app(
                                "release",
                                "echo starting; echo Traceback >&2; exit 1",
                                ",'backoffSeconds':1800,"
                                        + "'healthChecks':[{'protocol':'COMMAND','command':{'value':'false'}}]"));

        visit("/services/%2Frelease");

        assertThat(page.getByTestId("last-lines")).hasText("Traceback");
        assertThat(log()).hasText("Traceback");
        screenshot("crashing-service");
        buttonIn(row("old"), "Logs").click();
        assertThat(log()).hasText("healthy");
        tab("Past tasks").click();
        assertThat(row("failed").first()).containsText("/release");
    }

    @Test
    void shouldOperateAPod() throws IOException {
        var container = "{'name':'%1$s','exec':{'command':{'shell':'echo %1$s v1; sleep 3600'}},'resources':{%2$s}}";
        var pod = json("{'id':'/duo','containers':[%s,%s]}"
                .formatted(container.formatted("one", SMALL), container.formatted("two", SMALL)));
        up.api().post("/v2/pods", pod);
        awaitDeployed("duo");
        visit("/pods/%2Fduo");
        buttonIn(row("two"), "Logs").last().click();
        assertThat(log()).hasText("two v1");

        var first = podTask();
        submit("Kill " + first, "Kill task");
        assertThat(button("Kill " + first)).hasCount(0);
        assertThat(page.getByText("1 of 1 instance ready")).isVisible();
        var second = podTask();
        submit("Restart", "Restart pod");
        awaitDeployed("duo");
        assertThat(podTask()).isNotIn(first, second);

        link("Edit").click();
        type(pod.replace("v1", "v2"));
        submit("Review", "Apply changes");
        assertThat(log()).hasText("one v2");
        submit("Roll back", "Roll back pod");
        assertThat(log()).hasText("one v1");

        awaitDeployed("duo");
        scale("pod", 2);
        assertThat(page.getByText("2 of 2 instances ready")).isVisible();
        submit("Remove", "Remove pod");
        up.await("the pod is gone", () -> !up.api().get("/v2/pods/duo").has("id"));
    }

    private static String podTask() {
        var pod = "/moorage/v1/workloads/pod/duo";
        up.await(
                "the pod has one instance",
                () -> up.api().get(pod).path("tasks").size() == 2);
        return up.api().get(pod).at("/tasks/0/id").asText();
    }
}
