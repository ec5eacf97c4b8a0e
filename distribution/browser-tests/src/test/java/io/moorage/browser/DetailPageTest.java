package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import javax.net.ssl.SSLContext;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;

/** Steps that the tests of service, job and task pages share. */
@Tag("system")
@Tag("browser")
abstract class DetailPageTest extends PageTest {
    static final String SMALL = "'cpus':0.01,'mem':16";

    /** Turns single quotes into double quotes, and the word MARKUP into markup. */
    static String json(String text) {
        return text.replace('\'', '"').replace("MARKUP", MARKUP);
    }

    static String app(String id, String command, String moreFields) {
        return json("{'id':'/%s','cmd':'%s',%s%s}".formatted(id, command, SMALL, moreFields));
    }

    static void deploy(String id, String command, String moreFields) throws IOException {
        up.services().create(app(id, command, moreFields));
        awaitDeployed(id);
    }

    static void awaitDeployed(String id) {
        up.await(id + " is deployed", () -> {
            var status = up.api().get("/v2/status/" + id);
            return status.has("id") && !status.has("deployment");
        });
    }

    void signIn(String principal, String fields, String access) throws Exception {
        var request = json("{'principal':'%s','ttlSeconds':600%s}"
                .formatted(principal, fields.isEmpty() ? ",'admin':true" : fields));
        var token = asOwner("POST", "/moorage/v1/tokens", request).path("token").asText();
        visit("/cluster");
        page.getByTestId("token").fill(token);
        button("Sign in").click();
        assertThat(page.getByTestId("principal")).hasText("Signed in as " + principal);
        assertThat(page.getByTestId("access")).hasText(access);
    }

    static JsonNode asOwner(String method, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create((tls.isPresent() ? up.address() : up.url()) + path))
                .header("authorization", "Bearer " + ownerToken())
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        try (var client = HttpClient.newBuilder()
                .sslContext(tls.orElse(SSLContext.getDefault()))
                .build()) {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            Assertions.assertThat(response.statusCode()).as(response.body()).isLessThan(300);
            return new ObjectMapper().readTree(response.body().isEmpty() ? "{}" : response.body());
        }
    }

    Locator region(String name) {
        return page.getByRole(
                AriaRole.REGION, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator buttonIn(Locator parent, String text) {
        return parent.getByRole(AriaRole.BUTTON).getByText(text, new Locator.GetByTextOptions().setExact(true));
    }

    Locator editor() {
        return page.getByRole(
                AriaRole.TEXTBOX,
                new Page.GetByRoleOptions().setName("Definition").setExact(true));
    }

    Locator log() {
        return page.getByRole(AriaRole.LOG);
    }

    void type(String definition) {
        editor().press("ControlOrMeta+a");
        page.keyboard().insertText(definition);
    }

    /** Clicks a button, then submits the dialog that it opens. */
    void submit(String opener, String confirmation) {
        button(opener).click();
        submit(confirmation);
    }

    void submit(String confirmation) {
        button(confirmation).click();
        assertThat(dialog()).hasCount(0);
    }

    void scale(String kind, int count) {
        button("Scale").click();
        page.getByLabel("Number of instances").fill(String.valueOf(count));
        button("Scale " + kind).click();
    }

    /** Returns the uncompressed bytes per second that the page fetches while it polls one route ten more times. */
    double bytesPerSecond(String route) {
        var rate = page.evaluate("""
                route => new Promise(resolve => {
                  const start = performance.now(), seen = [];
                  new PerformanceObserver(list => {
                    seen.push(...list.getEntries());
                    if (seen.filter(entry => entry.name.includes(route)).length < 10) return;
                    resolve(1000 * seen.reduce((sum, entry) => sum + entry.decodedBodySize, 0) / (performance.now() - start));
                  }).observe({type: 'resource'});
                })""", route);
        return ((Number) rate).doubleValue();
    }
}
