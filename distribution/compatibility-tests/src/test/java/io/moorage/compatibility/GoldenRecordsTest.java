package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.codec.RecordCodec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class GoldenRecordsTest {
    /** A field that is never stored, and that the previous release does not need. */
    private static final String NO_LONGER_SENT = "link.message.defaults was ";

    static Stream<Arguments> released() throws IOException {
        var formats = Formats.all().stream().collect(Collectors.toMap(Format::name, format -> format));
        var cases = Stream.<Arguments>builder();
        for (var release : Release.values()) {
            var records = GoldenRecord.readAll(release);
            assertThat(formats.keySet()).containsAll(records.keySet());
            records.forEach((name, golden) -> cases.add(Arguments.of(release, formats.get(name), golden)));
        }
        return cases.build();
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("released")
    void shouldReadAndRewriteEverythingThatTheReleaseWrote(
            Release release, Format<?> format, List<GoldenRecord> records) {
        assertThat(records).isNotEmpty();
        for (var golden : records) {
            var rewritten = format.encode(format.decode(golden.bytes()));

            assertThat(Trees.losses(format.name(), format.tree(golden.bytes()), format.tree(rewritten)))
                    .as("Changes to a format of the %s release; see docs/operate/upgrades.md", release)
                    .filteredOn(loss -> !loss.startsWith(NO_LONGER_SENT))
                    .isEmpty();
            assertThat(GoldenRecord.of(format, golden.bytes())).isEqualTo(golden);
        }
    }

    record Released(int slot) {}

    record Extended(int slot, Optional<String> label) {}

    record Renamed(Optional<Integer> position) {}

    @Test
    void shouldDetectARenamedFieldAndAllowAnAddedOne() {
        assertThat(lossesWhenReadAs(Extended.class)).isEmpty();
        assertThat(lossesWhenReadAs(Renamed.class)).containsExactly("sample.slot was 3, is now absent");
    }

    private static List<String> lossesWhenReadAs(Class<?> type) {
        var bytes = RecordCodec.cbor(Released.class).encode(new Released(3));
        var format = Format.cbor("sample", type);
        return Trees.losses(format.name(), format.tree(bytes), format.tree(format.encode(format.decode(bytes))));
    }
}
