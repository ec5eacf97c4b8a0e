package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("console")
class AlertsAndRebalancePagesTest extends DetailPageTest {
    private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();
    private static final String POOL =
            "{'id':'burst','provider':'local','max':2,'idleSeconds':5,'rebalance':%s,'types':[{'name':'small','resources':{'cpus':2,'mem':256},'pricePerHour':1}]}";
    private static HttpServer receiver;

    @BeforeAll
    static void startUp() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            RECEIVED.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        startWithAllPlugins(List.of(
                "--resources",
                "cpus:2;mem:256",
                "--alert-webhook",
                "http://127.0.0.1:%d/hook".formatted(receiver.getAddress().getPort())));
    }

    @AfterAll
    static void stopReceiver() {
        receiver.stop(0);
    }

    @Test
    void shouldSendATestAlert() {
        visit("/problems");
        assertThat(page.locator("main")).containsText("Alerts go to 127.0.0.1");
        page.getByLabel("Send a test alert").click();
        up.await("the alert arrives", () -> RECEIVED.toString().contains("this is a test alert"));
        screenshot("alerts");
    }

    @Test
    void shouldMoveOneServiceOnRequestAndTheOtherForThePool() {
        up.api().post("/moorage/v1/workloads/pool", json(POOL.formatted(false)));
        var apps = List.of("first", "second", "web", "api");
        for (var app : apps) {
            up.services().create(json("{'id':'%s','cmd':'exec sleep 900','cpus':1,'mem':16}".formatted(app)));
            up.services().awaitRunning(app, 1);
        }
        remove("first");

        visit("/services");
        page.locator("button:text-is('Rebalance')").click();
        var plan = page.locator("table[aria-label='Plan']");
        assertThat(plan).containsText("It runs on a rented machine.");
        assertThat(plan).containsText("(stays)");
        screenshot("rebalance");
        page.getByText("Move instances").click();
        assertThat(page.locator("main")).containsText("Instances that are moving: 1");
        up.await(
                "the move ends",
                () -> !up.api().require("/v2/rebalance").path("active").asBoolean());

        remove("second");
        up.api().post("/moorage/v1/workloads/pool", json(POOL.formatted(true)));
        up.await(
                "the machine is returned",
                () -> up.api()
                        .require("/moorage/v1/pools/machines")
                        .path("machines")
                        .isEmpty());
        assertThat(up.api().get("/v2/tasks").path("tasks")).hasSize(2);
    }

    private static void remove(String app) {
        up.api().delete("/v2/apps/" + app);
        up.await("its task has ended", () -> up.api().require("/v2/deployments").isEmpty());
    }
}
