package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher's part of {@code plugin install}. */
class PluginCommandTest {
    @TempDir
    private Path folder;

    @Test
    void shouldBuildTheEc2PluginOnlyWhenItIsInstalledAndHasChanged() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("""
                mkdir -p distribution/launcher/target/lib plugins/ec2-provider/target
                touch distribution/launcher/target/moor.jar
                case $* in *ec2*) echo classes >plugins/ec2-provider/target/ec2.zip ;; esac""");
        moor.jdk("98.0.1");
        moor.run(Map.of(), "plugin", "install", "gpu");
        assertThat(moor.callsOfMaven()).singleElement().asString().doesNotContain("ec2");

        // when
        var installed = moor.run(Map.of(), "plugin", "install", "ec2");
        moor.run(Map.of(), "plugin", "install", "ec2");
        moor.write("plugins/ec2-provider/src/main/java/Other.java", "");
        moor.run(Map.of(), "plugin", "--data", "here", "install", "ec2");

        // then
        var build = moor.root().resolve(".build");
        var app = build.resolve(Files.readString(build.resolve("app")).strip());
        assertThat(app.resolve("plugins/optional/ec2.zip")).hasContent("classes");
        assertThat(installed.output()).endsWith("plugin\ninstall\nec2\n");
        assertThat(moor.callsOfMaven())
                .filteredOn(call -> call.contains("-pl plugins/ec2-provider -am"))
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
