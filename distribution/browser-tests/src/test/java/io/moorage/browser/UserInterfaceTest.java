package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.moorage.testing.SharedCluster;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a user does with services on the page, and that the server did it. */
@Tag("system")
class UserInterfaceTest extends DetailPageTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    @BeforeAll
    static void startUp() throws IOException {
        start(SHARED);
    }

    @Test
    void shouldCreateAServiceFromJson() {
        // given
        page.navigate(up.url());
        page.getByRole(
                        AriaRole.LINK,
                        new Page.GetByRoleOptions().setName("Services").setExact(true))
                .click();
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Create a service"))
                .first()
                .click();

        // when
        type(sleeper("/created", 1));
        submit("Review", "Create");

        // then
        assertThat(heading("/created")).isVisible();
        assertThat(page.getByText("1 of 1 instance ready")).isVisible();
        assertThat(up.services().awaitRunning("/created", 1)).hasSize(1);
    }

    @Test
    void shouldShowWhyADefinitionIsRefused() {
        // given
        page.navigate(up.url() + "/#/create");

        // when
        type("{ \"id\": ");

        // then
        assertThat(region("Validation")).containsText("Invalid JSON");

        // when
        type("{\"id\": \"/refused\", \"cmd\": \"sleep 1\", \"instances\": -1}");

        // then
        assertThat(region("Validation")).containsText("/instances");
        assertThat(up.services().has("/refused")).isFalse();
    }

    @Test
    void shouldScaleAService() throws IOException {
        // given
        openService("/scaled", sleeper("/scaled", 1));
        up.services().awaitRunning("/scaled", 1);

        // when
        scale("service", 3);

        // then
        assertThat(page.getByText("3 of 3 instances ready")).isVisible();
        assertThat(up.services().awaitRunning("/scaled", 3)).hasSize(3);
    }

    @Test
    void shouldPausePromoteAndRollBackADeployment() throws IOException {
        // given
        openService("/canary", sleeper("/canary", 2));
        up.services().awaitRunning("/canary", 2);
        var command = up.services().app("/canary").get("cmd");
        up.api()
                .put(
                        "/v2/apps/canary",
                        "{\"cmd\": \"sleep 7200\", \"upgradeStrategy\": {\"canaries\": 1, \"minHealthySeconds\": 0}}");
        assertThat(region("Deployment")).containsText("1 of 1 canaries available");
        assertThat(page.getByText("awaiting promotion")).hasCount(2);
        screenshot("canary");

        // when
        button("Pause").click();
        button("Resume").click();
        button("Promote").click();
        assertThat(region("Deployment")).hasCount(0);
        button("Roll back").click();
        button("Roll back service").click();

        // then
        up.await(
                "the first command is restored",
                () -> command.equals(up.services().app("/canary").get("cmd")));
    }

    @Test
    void shouldShowThatChangesGoIntoTheRing() throws IOException {
        // given
        page.navigate(up.url());
        var ring = page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("Change feed"));
        assertThat(ring).containsText("up to date");
        var before = ring.textContent();

        // when
        up.services().create(sleeper("/in-the-ring", 1));

        // then
        assertThat(ring).not().hasText(before);
        assertThat(ring).containsText("up to date, 0 followers");
        assertThat(up.services().awaitRunning("/in-the-ring", 1)).hasSize(1);
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldRestartAService() throws IOException {
        // given
        openService("/restarted", sleeper("/restarted", 1));
        var before = up.services().awaitRunning("/restarted", 1).first();
        assertThat(page.getByRole(AriaRole.CELL).getByText("running")).isVisible();

        // when
        submit("Restart", "Restart service");

        // then
        assertThat(button("Kill " + before)).hasCount(0);
        assertThat(page.getByText("1 of 1 instance ready")).isVisible();
        assertThat(up.services().awaitRunning("/restarted", 1)).doesNotContain(before);
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldKillATask() throws IOException {
        // given
        openService("/killed", sleeper("/killed", 1));
        var before = up.services().awaitRunning("/killed", 1).first();

        // when
        button("Kill " + before).click();
        assertThat(up.services().awaitRunning("/killed", 1))
                .as("before it is confirmed")
                .contains(before);
        button("Kill task").click();

        // then
        assertThat(button("Kill " + before)).hasCount(0);
        up.await(
                "another task runs",
                () -> !up.services().awaitRunning("/killed", 1).contains(before));
    }

    @Test
    void shouldExplainWhyAServiceWaits() throws IOException {
        // given
        openService("/too-big", sleeper("/too-big", 1).replace("\"mem\": 16", "\"mem\": 100000000"));

        // when
        button("Explain /too-big").click();

        // then
        var why = dialog();
        assertThat(why).containsText("agent-too-small");
        assertThat(why).containsText("To fix: request at most");
        submit("Close");

        // when
        button("Remove").click();
        button("Remove service").click();

        // then
        up.await("the app is gone", () -> !up.services().has("/too-big"));
    }

    @Test
    void shouldRemoveAService() throws IOException {
        // given
        openService("/removed", sleeper("/removed", 1));
        up.services().awaitRunning("/removed", 1);

        // when
        button("Remove").focus();
        page.keyboard().press("Enter");
        assertThat(page.getByRole(AriaRole.DIALOG)).isVisible();
        page.keyboard().press("Escape");

        // then
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(up.services().has("/removed")).isTrue();

        // when
        page.keyboard().press("Enter");
        page.keyboard().press("Tab");
        page.keyboard().press("Enter");

        // then
        assertThat(heading("Services")).isVisible();
        up.await("the app is gone", () -> !up.services().has("/removed"));
    }

    @Test
    void shouldShowALineOfOutputWhenItIsWritten() throws IOException {
        // given
        openService("/talking", """
                {"id": "/talking", "cpus": 0.05, "mem": 32, "cmd": "echo first; while ! test -f go; do sleep 0.05; done; echo second; sleep 3600"}
                """);
        var tail = page.getByTestId("tail");
        assertThat(tail).containsText("first");
        assertThat(button("stderr").first()).isVisible();
        assertThat(tail).not().containsText("second");

        // when
        Files.createFile(
                up.sandbox(up.services().awaitRunning("/talking", 1).first()).resolve("go"));

        // then
        assertThat(tail).containsText("second");
        tab("Files").click();
        assertThat(button("go")).isVisible();
    }

    @Test
    void shouldShowMarkupOfATaskAsText() throws IOException {
        // given
        var markup = "<img src=x onerror='window.struck=1'><script>window.struck=1</script>";
        openService("/hostile", """
                {"id": "/hostile", "cpus": 0.05, "mem": 32, "cmd": "echo \\"$EVIL\\"; sleep 3600",
                 "env": {"EVIL": "%1$s"}, "labels": {"%1$s": "%1$s"}}
                """.formatted(markup));

        // when
        assertThat(page.getByTestId("tail")).hasText(markup);
        tab("Definition").click();
        assertThat(region("Summary")).containsText("EVIL=" + markup);
        assertThat(region("Summary")).containsText(markup + "=" + markup);
        tab("Instances").click();
        link("Open task").click();
        assertThat(tab("Terminal")).isVisible();
        assertThat(page.getByText(markup).first()).isVisible();

        // then
        assertThat(page.locator("main img, main script")).hasCount(0);
        assertThat(page.evaluate("() => window.struck")).isNull();
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldSayWhyAServiceWaitsWithAmounts() throws IOException {
        // given
        openService(
                "/too-many-cpus",
                "{\"id\": \"/too-many-cpus\", \"cmd\": \"sleep 3600\", \"cpus\": 100000, \"mem\": 64}");

        // when
        var why = page.getByTestId("why");

        // then
        assertThat(why).containsText("100000");
        assertThat(why).containsText("cpus");

        // when
        scale("service", 0);
        assertThat(dialog()).containsText("A deployment is in progress");
        page.getByLabel("Override the deployment").check();
        submit("Scale service");

        // then
        assertThat(why).hasCount(0);
        up.await(
                "it wants none",
                () -> up.services().app("/too-many-cpus").path("instances").asInt() == 0);
    }

    @Test
    @Tag("full")
    @Tag("console")
    void shouldShowHowTasksEndedAndWhatTheyLeft() throws IOException {
        // given
        openService("/failed", """
                {"id": "/failed", "cpus": 0.05, "mem": 16, "cmd": "echo my last words; exit 3", "backoffSeconds": 1800, "maxLaunchDelaySeconds": 3600}
                """);
        assertThat(page.getByTestId("why")).containsText("exited with code 3");
        assertThat(page.getByTestId("why")).containsText("The next attempt is in 2");

        // when
        tab("Recent exits").click();
        buttonIn(row("exited with code 3"), "Logs").click();

        // then
        assertThat(page.getByTestId("tail")).containsText("my last words");

        // when
        button("Remove").click();
        button("Remove service").click();

        // then
        up.await("the app is gone", () -> !up.services().has("/failed"));
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldSayThatTheConnectionIsLostAndComeBack() throws Exception {
        // given
        openService("/lasting", sleeper("/lasting", 1));
        var before = up.services().awaitRunning("/lasting", 1);
        assertThat(page.getByTestId("connection")).hasText("live");

        // when
        up.kill();

        // then
        assertThat(page.getByTestId("connection")).containsText("connection lost");

        // when
        up.startAgain();

        // then
        assertThat(page.getByTestId("connection")).hasText("live");
        assertThat(page.getByText("1 of 1 instance ready")).isVisible();
        assertThat(up.services().awaitRunning("/lasting", 1)).isEqualTo(before);
    }

    private static String sleeper(String id, int instances) {
        return "{\"id\": \"%s\", \"cmd\": \"sleep 3600\", \"cpus\": 0.05, \"mem\": 16, \"instances\": %d}"
                .formatted(id, instances);
    }

    private void openService(String id, String definition) throws IOException {
        up.services().create(definition);
        page.navigate(up.url() + "/#/services/" + URLEncoder.encode(id, StandardCharsets.UTF_8));
        assertThat(heading(id)).isVisible();
    }
}
