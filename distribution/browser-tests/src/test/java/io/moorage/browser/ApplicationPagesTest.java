package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The life of an application in the console, and the same view in the command line. */
@Timeout(480)
class ApplicationPagesTest extends PageTest {
    private static final String ROUTE = "/moorage/v1/workloads/application";
    private static final List<String> NOTIFICATIONS = new CopyOnWriteArrayList<>();
    private static final Map<String, Integer> PRINTED = new HashMap<>();
    private static HttpServer webhook;

    @BeforeAll
    static void startCluster(@TempDir Path directory) throws IOException {
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                NOTIFICATIONS.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        webhook.start();
        var policy = Files.writeString(directory.resolve("policy.json"), """
                {"notify": {"*": ["http://127.0.0.1:%d"]}}""".formatted(
                        webhook.getAddress().getPort()));
        startWithAllPlugins(List.of("--launch-policy", policy.toString()));
    }

    /** The console opens on the overview only without applications. */
    @AfterEach
    void removeBlog() throws IOException {
        if (up.api().has(ROUTE + "/blog")) {
            moor("rm", "application:blog");
        }
    }

    @AfterAll
    static void stopWebhook() {
        webhook.stop(0);
    }

    @Test
    void shouldPromoteRollBackAndRemoveAnApplication() throws IOException {
        page.navigate(up.url());
        assertThat(heading("Overview")).isVisible();
        release("shop", "echo one; sleep 3600", 1);
        release("shop/staging", "echo two; sleep 3600", 1);

        page.reload();
        assertThat(heading("Applications")).isVisible();
        assertThat(row("shop/staging")).containsText(Pattern.compile("ready.*r1.*commit <img.*/web-staging"));
        screenshot("applications");
        link("shop/staging").click();
        button("Promote").click();
        field("Target").selectOption("shop");
        button("Promote release").click();
        assertThat(heading("shop")).isVisible();
        awaitEnd("shop", 2);

        release("shop", "echo Traceback >&2; exit 3", 3);
        assertThat(page.locator("main")).containsText("Release 3 was rolled back");
        assertThat(link("/web")).isVisible();
        screenshot("application");
        tab("Releases").click();
        assertThat(row("r2")).containsText(Pattern.compile("current.*from shop/staging.*succeeded"));
        screenshot("application-releases");
        button("Changes in r2").click();
        assertThat(dialog()).containsText("echo two");
        page.keyboard().press("Escape");
        tab("Logs").click();
        assertNoMarkupRendered();
        checkCommands();
        up.await("the webhook is called", () -> NOTIFICATIONS.toString().contains("Release 3 was rolled back"));

        button("Roll back").click();
        field("Release").selectOption("r1");
        button("Roll back application").click();
        assertThat(awaitEnd("shop", 4).path("origin").asText()).isEqualTo("release 1");

        button("Remove").click();
        assertThat(dialog()).containsText("3 parts");
        button("Remove application").click();
        up.await("the application is gone", () -> !up.api().has(ROUTE + "/shop"));
        assertThat(moor("rm", "application:shop/staging")).contains("The named volume 'files' stays");
        assertThat(moor("ps")).doesNotContain("web-staging");
    }

    private static void checkCommands() throws IOException {
        assertThat(moor("ps")).containsPattern("shop +r2 \\(r3 rolled back\\) +ready +3/3");
        assertThat(moor("ps", "application:shop")).contains("batch:migrate").doesNotContain("staging");
        assertThat(moor("describe", "application:shop"))
                .contains("from shop/staging", "environment shop/staging: ready")
                .doesNotContain("Definition:");
        assertThat(moor("logs", "application:shop"))
                .containsPattern("web\\S+ \\| two")
                .containsPattern("migrate\\S+ \\| migrated")
                .doesNotContain("staging");
        assertThat(moor("logs", "application:shop", "--since", "1h")).contains("| one", "| two");
        assertThat(moor("logs", "application:shop", "--grep", "Traceback|migrated"))
                .contains("| Traceback", "| migrated")
                .doesNotContain("staging");
        assertThat(moor("logs", "application:shop", "--previous", "--all-streams"))
                .containsPattern("web\\S+ \\| ");
        assertThat(moor("events", "application:shop"))
                .contains("rolled back release 3", "'/web'")
                .doesNotContain("staging");
        assertThat(moor("top", "--workload", "application:shop"))
                .contains("web.")
                .doesNotContain("staging");
        assertThat(moor("usage", "--workload", "application:shop"))
                .contains("/web")
                .doesNotContain("staging");
        assertThat(up.api().require("/moorage/v1/lists/problems").toString()).contains("Release 3 was rolled back");
    }

    @Test
    void shouldDeployADirectory(@TempDir Path directory) throws IOException {
        var deploy = Files.createDirectory(directory.resolve("d".repeat(120)));
        Files.writeString(deploy.resolve("job.yaml"), """
                moorage: 1
                kind: job
                id: hello
                command: echo ${var.WORD}
                mem: 16MiB
                """);

        visit("/applications");
        button("Deploy").click();
        field("Files").setInputFiles(directory);
        field("Name").fill("blog");
        field("Path").fill(deploy.getFileName().toString());
        field("Variables").fill("WORD=greetings");
        screenshot("application-deploy");
        button("Deploy files").click();

        assertThat(page.locator("main")).containsText(Pattern.compile("blog.*Parts.*Releases"));
        var release = awaitEnd("blog", 1);
        assertThat(release.path("phase").asText()).as(release.toString()).isEqualTo("SUCCEEDED");
        assertThat(moor("logs", "application:blog")).contains("greetings");
    }

    /** Returns the output of this run alone. The cluster appends it to that of the command's earlier runs. */
    private static String moor(String... arguments) throws IOException {
        var all = up.run(arguments);
        return all.substring(Objects.requireNonNullElse(PRINTED.put(arguments[0], all.length()), 0));
    }

    private Locator field(String label) {
        return dialog().getByLabel(Pattern.compile("^" + label));
    }

    private static void release(String id, String command, int number) {
        var notify = "\"notify\": {\"url\": \"http://127.0.0.1:%d/\"},"
                .formatted(webhook.getAddress().getPort());
        up.api().put(ROUTE, """
                {"moorage": 1, "kind": "application", "id": "%s", "commit": "%s", %s "parts": [
                  {"moorage": 1, "kind": "job", "id": "migrate", "command": "echo migrated", "cpus": 0.01, "mem": "16MiB",
                   "volumes": {"files": {"name": "files", "size": "16MiB"}}},
                  {"moorage": 1, "kind": "job", "id": "nightly", "schedule": "0 3 1 1 *", "command": "true", "mem": "16MiB"},
                  {"moorage": 1, "kind": "service", "id": "web", "command": "%s", "cpus": 0.01, "mem": "16MiB"}]}
                """.formatted(
                        id, MARKUP.substring(0, MARKUP.indexOf("<script")), id.contains("/") ? "" : notify, command));
        awaitEnd(id, number);
    }

    private static JsonNode awaitEnd(String id, int number) {
        return up.awaitPresent(
                "release %d of %s has ended".formatted(number, id),
                () -> up.api()
                        .get(ROUTE + "/" + id)
                        .at("/status/releases")
                        .valueStream()
                        .filter(release -> release.path("number").asInt() == number && release.hasNonNull("endedAt"))
                        .findFirst());
    }
}
