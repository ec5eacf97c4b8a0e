package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnImagesTest {
    private static final Instant NOW = Instant.parse("2027-01-10T00:00:00Z");
    private static final LocalImage WEB =
            new LocalImage("sha256:1", "", List.of("web:latest"), List.of("web@sha256:a"), 1);

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "web, true",
        "docker.io/library/web:latest, true",
        "index.docker.io/web, true",
        "web:9@sha256:a, true",
        "sha256:1, true",
        "web:1, false",
        "host:5000/web, false",
        "'', false"
    })
    void shouldRecognizeEverySpellingOfAName(String name, boolean same) {
        assertThat(WEB.isNamed(name)).isEqualTo(same);
    }

    @Test
    void shouldNotAdoptATagThatTheOperatorAdded() {
        var own = withWeb(directory.resolve("images.json"));
        var tagged = new LocalImage(WEB.id(), "", List.of("web:latest", "web:1"), WEB.digests(), 1);

        own.add("web:1", tagged, List.of(tagged), NOW);

        assertThat(unused(own, tagged)).isEmpty();
    }

    @Test
    void shouldDisownAnImageThatWasRemovedAndLoadedByOthers() {
        var own = withWeb(directory.resolve("images.json"));

        assertThat(unused(own)).isEmpty();
        assertThat(unused(own, WEB)).isEmpty();
    }

    @Test
    void shouldCountFromNowAfterTheClockWasSetBack() {
        var own = withWeb(directory.resolve("images.json"));

        own.update(List.of(WEB), image -> false, Instant.EPOCH);

        assertThat(own.lastUse(WEB)).isEqualTo(Instant.EPOCH);
    }

    @Test
    void shouldSaveLaterWhatItCouldNotWrite() throws IOException {
        var obstacle = Files.createFile(directory.resolve("state"));
        var own = withWeb(obstacle.resolve("images.json"));

        Files.delete(obstacle);
        own.save();

        assertThat(unused(new OwnImages(obstacle.resolve("images.json")), WEB)).containsExactly(WEB);
    }

    @Test
    void shouldReadVersionOneAndOwnNothingOfADamagedOrNewerFile() throws IOException {
        var file = directory.resolve("images.json");
        var text = "{\"version\":1,\"images\":{\"sha256:1\":{\"usedMillis\":5,\"names\":[\"web:latest\"]}}}";
        for (int length = 0; length <= text.length(); length++) {
            Files.writeString(file, text.substring(0, length));
            assertThat(unused(new OwnImages(file), WEB)).hasSize(length == text.length() ? 1 : 0);
        }

        var newer = text.replace(":1,", ":2,");
        assertThat(unused(new OwnImages(Files.writeString(file, newer)), WEB)).isEmpty();
        withWeb(file);
        assertThat(file).hasContent(newer);
    }

    private static OwnImages withWeb(Path file) {
        var own = new OwnImages(file);
        own.add("web", WEB, List.of(), NOW);
        own.save();
        return own;
    }

    private static List<LocalImage> unused(OwnImages own, LocalImage... images) {
        return own.update(List.of(images), image -> false, NOW);
    }
}
