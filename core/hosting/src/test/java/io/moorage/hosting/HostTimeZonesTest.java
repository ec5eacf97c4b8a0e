package io.moorage.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("tzdata")
class HostTimeZonesTest {
    private static final Path HOST = Path.of("/usr/share/zoneinfo");
    private static final Instant SUMMER = Instant.parse("2030-07-01T00:00:00Z");

    private long nanos;

    @BeforeEach
    void requireTzdata() {
        assumeTrue(Files.exists(HOST.resolve("Europe/Berlin")), "needs tzdata");
    }

    /** Southern, negative and half-hour daylight time, and changes before midnight and after 24:00. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Europe/Berlin",
                "America/New_York",
                "Australia/Lord_Howe",
                "Europe/Dublin",
                "America/Nuuk",
                "Asia/Jerusalem",
                "America/St_Johns",
                "Asia/Kolkata",
                "UTC"
            })
    void shouldReadTheSameChangesAsTheRuntimeHas(String name) throws IOException {
        var expected = ZoneId.of(name).getRules();

        var rules = ZoneFile.parse(Files.readAllBytes(HOST.resolve(name)));

        var at = Instant.parse("2000-01-01T00:00:00Z");
        assertThat(rules.getOffset(at)).isEqualTo(expected.getOffset(at));
        for (int i = 0; i < 200; i++) {
            var change = expected.nextTransition(at);
            assertThat(rules.nextTransition(at)).isEqualTo(change);
            at = change == null ? at : change.getInstant();
        }
    }

    @Test
    void shouldFollowTheHostAndFallBackToTheRuntime(@TempDir Path directory) throws IOException {
        var zones = new HostTimeZones(directory, () -> nanos);
        var file = Files.createDirectory(directory.resolve("Europe")).resolve("Berlin");
        assertThat(offsetLater(zones)).isEqualTo(ZoneOffset.ofHours(2));

        Files.copy(HOST.resolve("Asia/Tokyo"), file);
        assertThat(offsetLater(zones)).isEqualTo(ZoneOffset.ofHours(9));

        Files.writeString(file, "damaged");
        assertThat(offsetLater(zones)).isEqualTo(ZoneOffset.ofHours(2));
    }

    @Test
    void shouldEitherReadOrRejectDamagedFile() throws IOException {
        var whole = Files.readAllBytes(HOST.resolve("Europe/Berlin"));
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var file = Arrays.copyOf(whole, seed % 4 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
            file[random.nextInt(seed % 2 == 0 ? file.length : 44)] = (byte) random.nextInt();

            var failure = catchThrowable(() -> ZoneFile.parse(file));

            assertThat(failure == null || failure instanceof IOException)
                    .as("seed %d: %s", seed, failure)
                    .isTrue();
        }
    }

    private ZoneOffset offsetLater(HostTimeZones zones) {
        nanos += Duration.ofMinutes(1).toNanos();
        return zones.rules("Europe/Berlin").getOffset(SUMMER);
    }
}
