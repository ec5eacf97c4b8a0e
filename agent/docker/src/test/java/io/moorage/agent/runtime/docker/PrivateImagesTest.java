package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateImagesTest {
    private static final LocalImage PULLED =
            new LocalImage("sha256:1", "", List.of("app:1"), List.of("app@sha256:a"), 1);
    private static final LocalImage UNNAMED = new LocalImage("sha256:1", "", List.of(), List.of(), 1);
    private static final LocalImage LOADED = new LocalImage("sha256:2", "", List.of("app:2"), List.of(), 1);

    @TempDir
    Path directory;

    private PrivateImages open() {
        return new PrivateImages(directory.resolve("images"));
    }

    @Test
    void shouldCloseTheImageOfAPullThatACrashInterrupted() throws IOException {
        var before = open();
        before.begin("app", List.of());
        before.save();

        var images = open();

        assertThat(List.of(PULLED, UNNAMED)).noneMatch(image -> images.allows(image, "blue"));
        images.settle("app", List.of(PULLED, LOADED));
        images.save();
        assertThat(List.of(PULLED, UNNAMED)).noneMatch(image -> open().allows(image, "blue"));
        assertThat(open().allows(LOADED, "blue")).isTrue();
    }

    @Test
    void shouldNotCloseAnImageThatWasOpenBeforeThePull() {
        var images = open();
        images.begin("app", List.of(PULLED));
        images.grant(PULLED, "red");
        images.settle("app", List.of(PULLED));

        assertThat(images.allows(PULLED, "blue")).isTrue();
    }

    @Test
    void shouldLimitOwnersAndDropRemovedImages() {
        var images = open();
        images.begin("app", List.of());
        for (int i = 0; i <= PrivateImages.OWNERS_MAX; i++) {
            images.grant(PULLED, "r" + i);
        }

        assertThat(images.allows(PULLED, "r0")).isFalse();
        assertThat(images.allows(PULLED, "r1")).isTrue();
        images.settle("app", List.of());
        assertThat(images.isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "{\"version\": 2}"})
    void shouldCloseAllPulledImagesIfTheRecordIsUnreadable(String text) throws IOException {
        Files.writeString(directory.resolve("images"), text);
        var images = open();

        assertThat(images.allows(PULLED, "red")).isFalse();
        assertThat(images.allows(LOADED, "red")).isTrue();
        images.grant(PULLED, "red");
        assertThat(images.allows(PULLED, "red")).isTrue();
    }
}
