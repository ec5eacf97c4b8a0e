package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ViewVerbTest {
    private static final String VIEW = "GET /moorage/v1/views/description";

    @TempDir
    private Path home;

    @Test
    void shouldPrintTheOutputAndTheWarningsBeforeAFailure() throws IOException {
        var result = describe(200, """
                {"output": "web\\u001b[2J\\n", "warnings": ["Late."], "failure": {"exitCode": 3, "what": "No.", "why": "Down.", "remedy": "Wait."}}""");

        assertThat(result.output()).isEqualTo("web\\u001B[2J\n");
        assertThat(result.errors()).containsSubsequence("warning: Late.", "moor: No.", "Down.", "Wait.");
        assertThat(result.exitCode()).isEqualTo(3);
    }

    @Test
    void shouldSayThatAMasterWithoutViewsNeedsAnUpgrade() throws IOException {
        var result = describe(404, "{}");

        assertThat(result.errors()).contains("is from an earlier release", "Upgrade the masters first");
        assertThat(result.exitCode()).isEqualTo(1);
    }

    @Test
    void shouldNotTakeAnotherServersPageForAnEmptyView() throws IOException {
        assertThat(describe(200, "<html>").errors()).contains("did not respond as a master does");
    }

    private Terminal.Result describe(int status, String body) throws IOException {
        try (var master = new FakeMaster()) {
            return Terminal.at(master.answer(VIEW, status, body), home).run("describe", "web");
        }
    }
}
