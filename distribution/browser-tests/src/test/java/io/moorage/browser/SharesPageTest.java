package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Shares page while a workflow's step waits for a job with a time limit. */
@Tag("full")
@Tag("console")
@Tag("browser")
class SharesPageTest extends PageTest {
    private static final String ROLE = "<b>&eng";

    @BeforeAll
    static void startUp() throws IOException {
        start(List.of("--resources", "cpus:4;mem:4096"));
    }

    @Test
    void shouldFollowAHoldUntilItsWorkRuns() throws Exception {
        submit("{'id':'old','array':1,'role':'%s','cpus':3,'mem':32,'timeoutSeconds':3600,'command':'sleep 3600'}"
                .formatted(ROLE));
        visit("/shares");
        assertThat(table("Shares")).containsText("75.0%");

        submit("{'id':'train','role':'ml','cpus':4,'mem':32,'command':'sleep 3600','steps':[{'name':'fit'}]}");

        assertThat(table("Waiting work")).containsText("expected to start by");
        assertThat(table("Waiting work")).containsText("task 'old' of framework 'batch' in role '%s'".formatted(ROLE));
        assertThat(table("Holds")).containsText("train--fit");
        assertThat(page.locator(".chart canvas")).isVisible();
        assertThat(page.locator(".chart-legend")).containsText(ROLE);
        assertThat(page.locator("main b")).hasCount(0);
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/screenshots/shares-hold.png")));

        for (var id : List.of("train", "train--fit")) {
            visit("/batches/" + id);
            assertThat(heading(id)).isVisible();
            assertThat(page.getByTestId("why")).containsText("The master is holding 4 cpus");
        }

        visit("/batches/old");
        button("Cancel").click();
        button("Cancel job").click();
        assertThat(heading("Batch and workflows")).isVisible();
        visit("/shares");
        assertThat(page.locator("main")).containsText("No resources are held.");
        assertThat(button("ml 100%")).isVisible();
    }

    private static void submit(String definition) throws IOException {
        up.api().post("/moorage/v1/batch", definition.replace('\'', '"'));
    }

    private Locator table(String name) {
        return page.locator("table[aria-label='%s']".formatted(name));
    }
}
