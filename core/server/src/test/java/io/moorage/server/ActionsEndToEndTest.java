package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that every kind gets from its declared actions and its versions. */
@Tag("system")
class ActionsEndToEndTest {
    @TempDir
    private Path directory;

    private Terminal terminal;

    @Test
    void shouldRunTheVerbsAndActionsOfAnyKind() throws Exception {
        try (var up = new LocalCluster("marathon-like", "chronos-like", "batch", "engines")) {
            up.start();
            terminal = Terminal.at(up);
            moor("run", engine("first"));
            moor("run", engine("second"));

            assertThat(moor("history", "motor")).contains("v2", "v1", "env.MODE");
            assertThat(moor("diff", "motor")).contains("v1 -> v2", "first", "second");
            moor("rollback", "motor");
            assertThat(moor("diff", "motor", "v1")).contains("no changes");
            moor("restart", "motor");
            moor("pause", "motor");
            assertThat(moor("describe", "motor")).contains("engine:motor: paused");
            moor("engine", "resume", "motor");

            var result = directory.resolve("arguments");
            moor("run", write("""
                    {"name": "nightly", "schedule": "R/2099-01-01T00:00:00Z/P1D", "kind": "cron",
                     "command": "echo > %s"}""".formatted(result)));
            assertThat(moor("cron")).contains("backfill", "--arguments");
            moor("cron", "run", "nightly", "--arguments", "42");
            up.await(
                    "the run has its argument",
                    () -> Files.exists(result) && Files.readString(result).equals("42\n"));

            assertThat(terminal.run("cron", "fly", "nightly").errors()).contains("has no action 'fly'", "backfill");
            assertThat(terminal.run("cron", "run", "nightly", "--speed", "3").errors())
                    .contains("speed");
            assertThat(terminal.run("corn", "run", "nightly").errors())
                    .contains("Unknown command 'corn'", "Unknown kind 'corn'");
        }
    }

    private String engine(String mode) throws IOException {
        return write("""
                {"moorage": 1, "kind": "engine", "id": "motor", "template": {"components": {"a":
                 {"command": "exec sleep 600", "cpus": 0.1, "mem": "32MiB", "env": {"MODE": "%s"}}}}}""".formatted(mode));
    }

    private String write(String definition) throws IOException {
        return Files.writeString(directory.resolve("definition.json"), definition)
                .toString();
    }

    private String moor(String... arguments) {
        var result = terminal.run(arguments);
        assertThat(result.exitCode()).as(result.errors()).isZero();
        return result.output();
    }
}
