package io.moorage.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeCommandsTest {
    private static final String KEPT = """
            {"id":"%s","role":"red","plugin":"service","workload":"/g/db","status":"kept","detachedAt":"%s"}""";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
        master.answer(
                "GET /moorage/v1/lists/volumes",
                200,
                "{\"total\":2,\"items\":[%s,%s]}"
                        .formatted(
                                KEPT.formatted("new.0", "2020-01-02T00:00:00Z"),
                                KEPT.formatted("old.0", "2020-01-01T00:00:00Z")));
        master.answer("POST /moorage/v1/volumes/restore", 200, "{}");
    }

    @AfterEach
    void end() {
        master.close();
    }

    @Test
    void shouldRestoreTheLatestRemovalAndShowItsAge() throws IOException {
        assertThat(terminal.run("volume", "restore", "g/db", "-o", "json")
                        .json()
                        .path("volumes"))
                .hasToString("[\"new.0\"]");
        assertThat(terminal.run("volume", "restore", "/g/db").output()).containsPattern("set aside .+ ago");
    }

    @Test
    void shouldNameAnAppOfARemovedGroup() {
        assertThat(terminal.run("volume", "restore", "/g").errors()).contains("It is a group.", "'/g/db'");
        assertThat(terminal.run("volume", "destroy", "/g/d").errors()).contains("No volume has this ID");
    }
}
