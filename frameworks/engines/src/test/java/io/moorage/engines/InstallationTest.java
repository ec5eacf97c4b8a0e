package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The supervisor's choice of a directory for an installation. */
class InstallationTest {
    @TempDir
    private Path directory;

    @Test
    void shouldInstallOnceForTasksWhoseHomeIsTheirSandbox() throws Exception {
        try (var source = Objects.requireNonNull(getClass().getResourceAsStream("template/supervisor.sh"))) {
            var script = new String(source.readAllBytes(), StandardCharsets.UTF_8);
            Files.writeString(directory.resolve("supervisor"), script.replace("/var/tmp", directory.toString()));
        }

        var process = new ProcessBuilder("sh", "-ec", """
                printf '#!/bin/sh\\necho "role:*:1:1::$PWD:/bin/sh"' >getent
                chmod +x getent
                for task in first second; do
                  mkdir -p $task/.engine
                  echo "echo installed >>$PWD/journal" >$task/.engine/install
                  echo "echo ran >>$PWD/journal" >$task/.engine/command
                  (cd $task; env -i PATH="$OLDPWD:$PATH" ENGINE_NAME=toy ENGINE_VERSION=1 sh ../supervisor) || true
                done""")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(directory.resolve("journal")).as(output).hasContent("installed\nran\nran");
    }
}
