package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.options.SelectOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Tag("console")
@Tag("browser")
@Tag("restic")
class NamedVolumePagesTest extends PageTest {
    private static final String VOLUME = "/moorage/v1/named-volumes/orders?role=shop/db";

    @BeforeAll
    static void startCluster(@TempDir Path store) throws IOException {
        startWithAllPlugins(List.of("--agents", "2", "--archive", store.toString()));
    }

    @Test
    void shouldSnapshotMoveRecoverAndDestroyAVolume() throws IOException {
        up.run("volume", "create", "orders", "--role", "shop/db", "--size", "8MiB", "--on", "A0");
        visit("/volumes");
        assertThat(row("orders")).containsText("None");
        screenshot("named-volumes");

        link("orders").click();
        button("Take snapshot").click();
        assertThat(page.getByTestId("outcome")).containsText("The snapshot was requested.");
        assertThat(row("Requested")).isVisible();

        button("Move").click();
        dialog().getByLabel("Agent").fill(MARKUP);
        button("Move volume").click();
        assertThat(dialog()).containsText(MARKUP);
        assertNoMarkupRendered();
        dialog().getByLabel("Agent").fill("");
        button("Move volume").click();
        assertThat(row("moved from agent")).isVisible();
        assertThat(pageStatus()).hasText("ready");

        button("Recover").click();
        dialog().getByLabel("Source").selectOption(new SelectOption().setIndex(1));
        dialog().getByLabel("Replace the current data").check();
        button("Recover volume").click();
        assertThat(row("recovers from snapshot")).isVisible();

        visit("/problems");
        link("Volume 'orders' of role 'shop/db' has a kept copy").click();
        assertThat(pageStatus()).hasText("ready");
        screenshot("named-volume");
        assertThat(page.locator("main")).containsText("Kept copies");
        var id = up.api().get(VOLUME).path("id").asText();
        button("Destroy").click();
        button("Destroy volume").click();
        assertThat(dialog()).containsText("the kept copy of volume 'orders'");
        button("Give up data").click();
        assertThat(button("Delete now")).isVisible();

        up.run("volume", "create", "orders", "--role", "shop/db", "--size", "8MiB");
        visit("/volumes/" + id);
        button("Restore").click();
        dialog().getByLabel("Name").fill("earlier");
        button("Restore volume").click();
        assertThat(heading("earlier")).isVisible();
        up.await(
                "the destroyed volume is back",
                () -> up.api()
                        .get(VOLUME.replace("orders", "earlier"))
                        .path("id")
                        .asText()
                        .equals(id));
    }
}
