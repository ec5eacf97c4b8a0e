package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generic workload pages and a plugin's own tab, on a master that requires a token. */
@Tag("full")
@Tag("console")
@Tag("browser")
class PluginPagesTest extends PageTest {
    private MasterClient client;

    @BeforeAll
    static void startUp() throws IOException {
        start(List.of("--authenticate"));
    }

    @BeforeEach
    void signIn() throws IOException {
        client = new MasterClient(MasterAddress.parse(up.url(), "the test"), "the test").bearing(ownerToken());
        page.navigate(up.url());
        page.getByTestId("token").fill(ownerToken());
        button("Sign in").click();
    }

    @Test
    void shouldScaleAndRemoveAWorkload() {
        var app = Json.object()
                .put("id", "/team/web")
                .put("cmd", "echo started; sleep 600")
                .put("cpus", 0.1)
                .put("mem", 32);
        client.post("/moorage/v1/workloads/service", Optional.of(app)).orFail("Cannot create the app.", "");
        visit("/workloads/service/%2Fteam%2Fweb");
        assertThat(pageStatus()).hasText("ready");

        button("Scale").click();
        page.getByLabel("Number of instances").fill("2");
        button("Scale service").click();
        assertThat(page.locator("main")).containsText("2 of 2");
        assertThat(page.getByTestId("tail")).containsText("started");
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/workload.png")));

        button("Remove").click();
        button("Remove service").click();
        up.await("the app is removed", () -> client.get("/v2/apps/team/web").notFound());
    }

    @Test
    void shouldManageTheKindOfAnInstalledPlugin() throws Exception {
        try (var zips = Files.newDirectoryStream(Path.of("../../plugins/example-crew/target"), "*.zip")) {
            install(Files.copy(
                    zips.iterator().next(),
                    Files.createDirectories(up.data().resolve("master/plugins")).resolve("crew.zip")));
        }
        var crews = "/moorage/v1/workloads/crew";
        up.await("the kind is served", () -> client.get(crews).ok());
        var crew = Json.object().put("id", "demo").put("head", "sleep 600").put("worker", "sleep 600");
        client.post(crews, Optional.of(crew)).orFail("Cannot create the crew.", "");
        page.locator("nav").getByText("All workloads").click();
        link("demo").click();
        assertThat(pageStatus()).hasText("ready");

        page.getByLabel("Count of worker").fill("2");
        button("Scale worker").click();
        assertThat(page.locator("main")).containsText("2 of 2");
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/crew.png")));

        button("Remove").click();
        button("Remove workload").click();
        up.await("the crew is removed", () -> client.get(crews + "/demo").notFound());
    }

    @Test
    void shouldLetAPluginPageUseOnlyItsOwnRoutes() throws Exception {
        install(NotePluginZip.write(up.data().resolve("master/plugins")));
        page.locator("nav").getByText("Notes").click();
        var frame = page.frameLocator("iframe");

        assertThat(frame.locator("#storage")).hasText("SecurityError");
        assertThat(frame.locator("#foreign")).containsText("may only request /note");
        assertThat(frame.locator("#stream")).containsText("hello");
        frame.locator("button").click();
        up.await("the note is saved", () -> client.get("/note/text").text().equals("[7]"));
        Assertions.assertThat(client.header("/note", "content-security-policy").orElseThrow())
                .startsWith("sandbox ");
    }

    private void install(Path file) throws Exception {
        var installed = client.post("/moorage/v1/plugins", Optional.of(NotePluginZip.installRequest(file)));
        Assertions.assertThat(installed.ok()).as(installed.text()).isTrue();
    }
}
