package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher's part of {@code plugin install}. */
class PluginCommandTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"ec2, plugins/ec2-provider", "gce, plugins/gce-provider", "s3, plugins/s3-store"})
    void shouldBuildAnOptionalPluginOnlyWhenItIsInstalledAndHasChanged(String id, String module) throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("""
                mkdir -p distribution/launcher/target/lib %2$s/target
                touch distribution/launcher/target/moor.jar
                case $* in *%2$s*) echo classes >%2$s/target/%1$s.zip ;; esac""".formatted(id, module));
        moor.jdk("98.0.1");
        moor.run(Map.of(), "plugin", "install", "gpu");
        assertThat(moor.callsOfMaven()).singleElement().asString().doesNotContain(module);

        // when
        var installed = moor.run(Map.of(), "plugin", "install", id);
        moor.run(Map.of(), "plugin", "install", id);
        moor.write(module + "/src/main/java/Other.java", "");
        moor.run(Map.of(), "plugin", "--data", "here", "install", id);

        // then
        var build = moor.root().resolve(".build");
        var app = build.resolve(Files.readString(build.resolve("app")).strip());
        assertThat(app.resolve("plugins/optional/" + id + ".zip")).hasContent("classes");
        assertThat(installed.output()).endsWith("plugin\ninstall\n" + id + "\n");
        assertThat(moor.callsOfMaven())
                .filteredOn(call -> call.contains("-pl " + module + " -am"))
                .hasSize(2);
    }

    @Test
    void shouldBuildNothingInAnArchive() throws Exception {
        var moor = MoorFolder.archive(folder).maven("exit 1");
        moor.bundledRuntime("98.0.1");

        assertThat(moor.run(Map.of(), "plugin", "install", "ec2").output()).endsWith("plugin\ninstall\nec2\n");
        assertThat(moor.callsOfMaven()).isEmpty();
    }
}
