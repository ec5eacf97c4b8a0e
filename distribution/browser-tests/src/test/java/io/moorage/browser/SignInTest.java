package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page of a master that asks who looks. */
@Tag("gate")
@Tag("browser")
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
        var token = ownerToken();
        page.navigate(up.url());
        assertThat(heading("Authentication required")).isVisible();

        // when
        signIn("moor1.nobody.s");

        // then
        assertThat(page.getByText("The token is invalid")).isVisible();
        assertThat(heading("Authentication required")).isVisible();

        // when
        signIn(token);

        // then
        assertThat(page.getByTestId("connection")).hasText("live");
        assertThat(heading("Authentication required")).not().isVisible();
        assertThat(page.getByTestId("principal")).hasText(Pattern.compile("Signed in as \\S+"));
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

    @Test
    void shouldShowATenantOnlyItsOwnApps() throws IOException {
        var token = new ObjectMapper()
                .readTree(post(
                        "/moorage/v1/tokens", Map.of("principal", "ann", "ttlSeconds", 600, "roles", List.of("pink"))))
                .path("token")
                .asText();
        for (var role : List.of("pink", "blue")) {
            post("/v2/apps", Map.of("id", role + "-app", "role", role, "cmd", "true", "cpus", 999));
        }
        page.navigate(URI.create(up.url()).resolve("/#/services").toString());

        signIn(token);

        assertThat(page.locator("body")).containsText("pink-app");
        assertThat(page.locator("body")).not().containsText("blue-app");
        page.getByText("pink-app").first().click();
        var explanation = page.waitForResponse(
                response -> response.url().contains("/explain/frameworks/"),
                () -> button("Explain /pink-app").click());
        Assertions.assertThat(explanation.status()).isEqualTo(200);

        var frameworkId = URI.create(explanation.url()).getPath().replaceFirst(".*/", "");
        visit("/frameworks/" + frameworkId);
        var ofFramework = page.waitForResponse(
                response -> response.url().endsWith("/explain/frameworks/" + frameworkId),
                () -> button("Explain " + frameworkId).click());
        Assertions.assertThat(ofFramework.text()).contains("pink").doesNotContain("blue");
    }

    @Test
    void shouldNotAskTheNextUserToConfirm() throws IOException {
        // given
        var token = new ObjectMapper()
                .readTree(post("/moorage/v1/tokens", Map.of("principal", "eve", "ttlSeconds", 600, "admin", true)))
                .path("token")
                .asText();
        post("/v2/apps", Map.of("id", "doomed", "cmd", "true", "cpus", 999));
        page.navigate(URI.create(up.url()).resolve("/#/services").toString());
        signIn(token);
        page.getByText("doomed").first().click();
        button("Remove").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).isVisible();

        // when
        post("/moorage/v1/revocations", Map.of("principal", "eve"));
        signIn(ownerToken());

        // then
        assertThat(button("Remove")).isVisible();
        assertThat(page.getByRole(AriaRole.DIALOG)).not().isVisible();
    }

    private String post(String path, Map<String, Object> body) throws IOException {
        var response = page.request()
                .post(
                        URI.create(up.url()).resolve(path).toString(),
                        RequestOptions.create()
                                .setHeader("authorization", "Bearer " + ownerToken())
                                .setData(body));
        Assertions.assertThat(response.ok()).as(response.text()).isTrue();
        return response.text();
    }
}
