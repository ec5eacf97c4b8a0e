package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.engine.AgentOutput.KeepVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeFoldersTest {
    @TempDir
    Path directory;

    private final VolumeFolders folders = new VolumeFolders(Runnable::run, volume -> volume.endsWith("adopted"));

    @Test
    void shouldLeaveAVolumeThatIsBeingAdopted() throws IOException {
        keep("web/adopted");

        keep();

        assertThat(volume("web/adopted")).isDirectory();
    }

    @Test
    void shouldMakeWhatIsWantedAndKeepWhatIsInIt() throws IOException {
        // given
        keep("web/one");
        Files.writeString(volume("web/one").resolve("file"), "kept");

        // when
        keep("web/one", "ops/two");

        // then
        assertThat(volume("web/one").resolve("file")).hasContent("kept");
        assertThat(volume("ops/two")).isEmptyDirectory();
    }

    @Test
    void shouldWipeWhatIsDestroyedAndFollowNoLink() throws Exception {
        // given
        var outside = Files.writeString(directory.resolve("outside"), "stays");
        keep("web/one", "web/two");
        var deep = Files.createDirectories(volume("web/one").resolve("a/b"));
        Files.writeString(deep.resolve("file"), "goes");
        Files.createSymbolicLink(deep.resolve("link"), directory);

        // when
        order(List.of("web/two"), List.of("web/one"));

        // then
        assertThat(volume("web/one")).doesNotExist();
        assertThat(directory.resolve("volumes/orphaned")).doesNotExist();
        assertThat(volume("web/two")).isDirectory();
        assertThat(directory.resolve("volumes/wiped")).isEmptyDirectory();
        assertThat(outside).hasContent("stays");
    }

    @Test
    void shouldMoveAsideAVolumeThatIsUnknownButWasNotDestroyed() throws IOException {
        // given
        keep("web/one");
        Files.writeString(volume("web/one").resolve("file"), "kept");

        // when
        keep();

        // then
        try (var files = Files.walk(directory.resolve("volumes/orphaned"))) {
            assertThat(files.filter(file -> file.endsWith("web/one/file")))
                    .singleElement()
                    .satisfies(file -> assertThat(file).hasContent("kept"));
        }
        assertThat(directory.resolve("volumes/roles/web")).isEmptyDirectory();
    }

    @Test
    void shouldKeepAClosedVolumeClosedWhenItIsMovedAsideOrWiped() throws IOException {
        keep("web/one", "web/two");
        Files.setAttribute(volume("web"), "unix:mode", 0710);

        order(List.of(), List.of("web/two"));

        try (var moved = Files.list(directory.resolve("volumes/orphaned"))) {
            for (var parent :
                    List.of(moved.findAny().orElseThrow().resolve("web"), directory.resolve("volumes/wiped"))) {
                assertThat((int) Files.getAttribute(parent, "unix:mode") & 0777).isEqualTo(0700);
            }
        }
    }

    private void keep(String... volumes) {
        order(List.of(volumes), List.of());
    }

    private void order(List<String> kept, List<String> destroyed) {
        folders.keep(new KeepVolumes(
                paths(kept),
                paths(destroyed),
                List.of(directory.resolve("volumes").toString())));
    }

    private List<String> paths(List<String> names) {
        return names.stream().map(name -> volume(name).toString()).toList();
    }

    private Path volume(String name) {
        return directory.resolve("volumes/roles").resolve(name);
    }
}
