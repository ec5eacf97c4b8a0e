package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The page of a master that asks who looks. */
class SignInTest extends PageTest {
    @BeforeAll
    static void startUp() throws IOException {
        start(List.of("--authenticate"));
    }

    private void signIn(String token) {
        page.getByTestId("token").fill(token);
        button("Sign in").click();
    }

    @Test
    void shouldAskForATokenAndKeepItToItself() throws IOException {
        // given
        var token = up.token();
        page.navigate(up.url());
        assertThat(heading("Authentication required")).isVisible();

        // when
        signIn("moor1.nobody.s");

        // then
        assertThat(heading("Authentication required")).isVisible();

        // when
        signIn(token);

        // then
        assertThat(page.getByTestId("connection")).hasText("live");
        assertThat(heading("Authentication required")).not().isVisible();
        Assertions.assertThat(page.url()).doesNotContain(token);
        Assertions.assertThat(page.context().cookies()).isEmpty();

        // when
        page.reload();

        // then
        assertThat(page.getByTestId("connection")).hasText("live");

        // when
        button("Sign out").click();

        // then
        assertThat(heading("Authentication required")).isVisible();
    }
}
