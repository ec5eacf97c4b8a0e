package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The list of the plugins on the master and the agents. */
@Tag("full")
@Tag("console")
@Tag("browser")
class PluginListTest extends PageTest {
    @BeforeAll
    static void startCluster() throws IOException {
        start(List.of());
    }

    @Test
    void shouldRestartAPlugin() {
        visit("/plugins");
        activate(button("Restart cron"));

        var response = page.waitForResponse("**/plugins/cron/restart", () -> activate(button("Restart plugin")));

        assertThat(response.headerValue("x-moor-sequence"))
                .as("the committed change")
                .isNotBlank();
        assertThat(page.getByTestId("outcome")).hasText("Restarting cron.");
        assertThat(row("cron")).containsText("running");
    }

    @Test
    void shouldFollowAnAgentsPlugins() throws IOException {
        visit("/plugins");

        var zip = Files.writeString(up.agentData().resolve("agent-plugins").resolve("cracked.zip"), "This is no zip.");
        assertThat(row("cracked")).containsText("failed");
        assertThat(row("cracked").getByTestId("reason")).containsText("not a readable zip");

        Files.delete(zip);
        assertThat(row("cracked")).hasCount(0);
    }

    @Test
    void shouldShowWhyAPluginDoesNotRun() throws Exception {
        // given
        visit("/plugins");
        assertThat(row("cron")).containsText("chronos");
        var zip = Files.writeString(
                Files.createDirectories(up.data().resolve("master/plugins")).resolve("torn.zip"), "This is no zip.");

        // when
        up.kill();
        up.startAgain();

        // then
        assertThat(row("torn.zip")).containsText("failed");
        assertThat(row("torn.zip").getByTestId("reason")).containsText("Cannot load plugin");
        assertThat(row("cron")).containsText("running");
        link("Overview").click();
        assertThat(page.getByLabel("Needs attention")).containsText("torn.zip");
        assertThat(page.getByLabel("Needs attention")).containsText("failed");
        Files.delete(zip);
    }
}
