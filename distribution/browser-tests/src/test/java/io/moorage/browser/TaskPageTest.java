package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Logs, files, events and the terminal of a task. */
@Tag("full")
@Tag("console")
class TaskPageTest extends DetailPageTest {
    @BeforeAll
    static void startUp() throws IOException {
        start(List.of());
    }

    @Test
    void shouldColorAndSearchALog() throws IOException {
        var sandbox = openTask("colors", "echo warning >&2");
        append(
                sandbox,
                "\033[31mred\nstill\033[0m plain\n\033]8;;https://example.com\007" + MARKUP + "\033[2K\n10%\r99%\r\n");

        assertThat(lines()).hasText(new String[] {"red", "still plain", MARKUP, "99%"});
        assertThat(color("still")).isEqualTo(color("red")).isNotEqualTo(color("plain"));
        assertNoMarkupRendered();

        page.getByLabel("Search loaded lines").fill("STILL");
        page.reload();
        assertThat(lines()).hasText(new String[] {"still plain"});
        assertThat(log().locator("mark")).hasText("still");

        page.getByLabel("Search loaded lines").clear();
        page.getByLabel("Wrap").uncheck();
        assertThat(log()).hasCSS("white-space", "pre");
        button("stderr").click();
        assertThat(log()).hasText("warning");
        button("both").click();
        assertThat(page.getByTestId("tail")).containsText(new String[] {"still plain", "warning"});
    }

    @Test
    void shouldShowTimesAndSearchAllTasks() throws IOException {
        var sandbox = openTask("timed", "echo first error >&2; seq 1001");
        var time = "^\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d .*";
        assertThat(lines().last()).hasText("1001");

        page.getByLabel("Timestamps").check();
        assertThat(lines().last()).hasText(Pattern.compile(time + "1001$"));
        append(sandbox, MARKUP + " \033[31mERROR\033[0m\n");
        assertThat(lines().last()).hasText(Pattern.compile(time + "ERROR$"));

        screenshot("log-times");

        visit("/services/%2Ftimed");
        tab("Search output").click();
        var matches = page.getByLabel("Matches").locator("div");
        search("error");
        assertThat(matches).containsText(new String[] {"stderr first error", MARKUP + " ERROR"});
        assertNoMarkupRendered();
        screenshot("log-search");
        search("^\\d+$");
        button("Continue").click();
        assertThat(matches).hasCount(1);
        assertThat(matches).hasText(Pattern.compile(time + "stdout 1001$"));
        search("(");
        assertThat(page.locator("main")).containsText("missing closing )");
    }

    private void search(String pattern) {
        page.getByLabel("Regular expression").fill(pattern);
        button("Search all tasks").click();
    }

    @Test
    void shouldLoadEarlierLinesWithinALimitAndDownloadAll() throws IOException {
        var sandbox = openTask("long", "seq 100000");
        assertThat(lines().last()).hasText("100000");

        for (int round = 0; round < 2; round++) {
            var first = lines().first().textContent();
            button("Load earlier").click();
            assertThat(lines().first()).not().hasText(first);
        }

        var shown = lines().allTextContents().stream().map(Integer::valueOf).toList();
        assertThat(shown)
                .hasSizeBetween(4000, 5000)
                .isEqualTo(IntStream.rangeClosed(shown.getFirst(), shown.getLast())
                        .boxed()
                        .toList());
        assertThat(page.waitForDownload(() -> button("Download").click()).path())
                .hasSameBinaryContentAs(sandbox.resolve("stdout"));

        page.getByLabel("Follow").check();
        assertThat(lines().last()).hasText("100000");
        log().press("PageUp");
        assertThat(page.getByLabel("Follow")).not().isChecked();
    }

    @Test
    void shouldKeepUpWithAFastWriterWithLittleTraffic() throws IOException {
        var sandbox = openTask("flood", "until test -f stop; do seq -f %080g 1000; sleep 0.2; done; echo finished");

        assertThat(page.getByTestId("log-status")).containsText("skipped ahead");
        assertThat(bytesPerSecond("/file?")).isBetween(1.0, 50_000.0);

        Files.createFile(sandbox.resolve("stop"));
        assertThat(lines().last()).hasText("finished");
    }

    @Test
    void shouldFollowALogThroughAnOutageWithoutGapsOrRepeats() throws Exception {
        var sandbox = openTask("lasting", "echo before");
        assertThat(log()).hasText("before");

        up.kill();
        assertThat(page.getByTestId("log-status")).containsText("Cannot reach the master");
        assertThat(log()).hasText("before");
        append(sandbox, "during\n");
        up.startAgain();
        append(sandbox, "after\n");

        assertThat(lines()).hasText(new String[] {"before", "during", "after"});
    }

    @Test
    void shouldBrowseFilesAndKeepThemAfterAKill() throws IOException {
        var name = "<img src=x onerror=alert(1)> #&.txt";
        var file =
                Files.createDirectory(openTask("files", "true").resolve("out")).resolve(name);
        Files.writeString(file, MARKUP);

        submit("Kill", "Kill task");
        tab("Events").click();
        assertThat(page.locator("tbody tr").first()).containsText("killed");
        assertThat(row("running").first().locator("time")).isVisible();

        tab("Files").click();
        button("out/").click();
        assertThat(page.waitForDownload(() -> button("Download " + name).click())
                        .path())
                .hasContent(MARKUP);
        button(name).click();
        assertThat(log()).hasText(MARKUP);
        assertNoMarkupRendered();
        Files.writeString(file, "short");
        assertThat(log()).hasText("short");
        button("Sandbox").click();
        assertThat(button("stdout")).isVisible();
    }

    @Test
    void shouldRunAShellAndReleaseTheFocus() throws IOException {
        var sandbox = openTask("shell", "true");
        Files.writeString(sandbox.resolve("colored"), "\033[38;2;1;200;3m" + MARKUP + "\033[0m\n");
        var status = page.getByTestId("terminal-status");
        var screen = page.locator(".xterm-rows");
        tab("Terminal").click();
        button("Connect").click();
        assertThat(status).hasText("Connected.");

        page.keyboard().type("stty size > wide; seq 200000; cat colored\n");
        assertThat(screen).containsText(MARKUP);
        assertNoMarkupRendered();
        page.keyboard().type("while stty size | cmp -s wide; do sleep 0.1; done; exit 7\n");
        page.setViewportSize(1000, 900);
        assertThat(status).hasText("The command exited with code 7.");

        page.getByLabel("Command").fill("echo $$ > pid; echo waiting; exec sleep 3600");
        button("Connect").click();
        assertThat(screen).containsText("waiting");
        page.keyboard().press("Shift+Tab");
        assertThat(button("Disconnect")).isFocused();
        page.keyboard().press("Enter");

        long pid = Long.parseLong(Files.readString(sandbox.resolve("pid")).strip());
        up.await("the command is killed", () -> ProcessHandle.of(pid).isEmpty());
    }

    /** Opens the page of a new task, and returns its sandbox. */
    private Path openTask(String id, String command) throws IOException {
        deploy(id, command + "; sleep 3600", ",'cpus':0.2,'mem':64");
        visit("/services/%2F" + id);
        link("Open task").click();
        assertThat(tab("Terminal")).isVisible();
        return up.sandbox(up.services().awaitRunning("/" + id, 1).first());
    }

    private Locator lines() {
        return log().locator("div");
    }

    private Object color(String text) {
        return log().getByText(text, new Locator.GetByTextOptions().setExact(true))
                .evaluate("span => getComputedStyle(span).color");
    }

    private static void append(Path sandbox, String text) throws IOException {
        Files.writeString(sandbox.resolve("stdout"), text, StandardOpenOption.APPEND);
    }
}
