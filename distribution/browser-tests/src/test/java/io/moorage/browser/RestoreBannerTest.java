package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("console")
class RestoreBannerTest extends PageTest {
    @BeforeAll
    static void startCluster() throws IOException {
        start(List.of());
    }

    @Test
    void shouldShowTheBannerUntilTheRestoreIsConfirmed() throws Exception {
        // given
        up.restoreFromBackup();
        page.navigate(up.url());
        assertThat(page.getByTestId("restore-hold")).containsText("moor restore --status");

        // when
        up.confirmRestore();

        // then
        assertThat(page.getByTestId("restore-hold")).hasCount(0);
    }
}
