package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of {@code ./moor dist}, and the choice of Maven. */
class DistCommandTest {
    private MoorFolder moor;

    @BeforeEach
    void createCheckout(@TempDir Path folder) throws IOException {
        moor = MoorFolder.checkout(folder).write("pom.xml", "  <version>7.1.0-SNAPSHOT</version>\n");
        moor.jdk("98.0.1");
        script("distribution/archive/sign-release.sh", "true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            --sign               | Unknown option '--sign'
            --key                | --key has no value
            --jdk-arm64 /absent  | '/absent' is not a JDK
            --version 7.2.0      | Pass a version such as 7.1.0
            --version v7.1.3     | is no git clone
            """)
    void shouldRejectBadSettingsBeforeBuilding(String arguments, String message) throws Exception {
        var run = moor.run(Map.of(), ("dist " + arguments).split(" ", -1));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.errors()).contains(message);
        assertThat(moor.callsOfMaven()).isEmpty();
    }

    @Test
    void shouldUseTheWrapperIfMavenIsTooOld() throws Exception {
        moor.tool("mvn", "echo Apache Maven 3.6.3").tool("unzip", "true");
        script("mvnw", "echo wrapper \"$@\"");

        assertThat(moor.run(Map.of(), "format").output()).contains("wrapper -B spotless:apply");
    }

    private void script(String name, String content) throws IOException {
        moor.write(name, "#!/bin/sh\n" + content + "\n");
        assertThat(moor.root().resolve(name).toFile().setExecutable(true)).isTrue();
    }
}
