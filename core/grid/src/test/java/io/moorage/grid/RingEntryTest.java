package io.moorage.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RingEntryTest {
    private static final RecordCodec<RingEntry.Changes> OLDER_READER = RecordCodec.cbor(RingEntry.Changes.class);

    @Test
    void shouldPackManyOffersInAFormThatOlderReadersReject() throws CodecException {
        var changes = withOffers(PackedOffers.OFFERS_MIN / 2);

        var turn = RingEntry.EncodedTurn.of(1, changes);

        assertThat(turn.changes()).isEqualTo(changes);
        assertThat(turn.bytes().length).isLessThan(OLDER_READER.encode(new RingEntry.Changes(changes)).length / 4);
        assertThatThrownBy(() -> OLDER_READER.decode(turn.bytes())).isInstanceOf(CodecException.class);
    }

    @Test
    void shouldKeepFewerOffersReadableByOlderReaders() throws CodecException {
        var changes = withOffers(PackedOffers.OFFERS_MIN / 2 - 1);

        assertThat(OLDER_READER
                        .decode(RingEntry.EncodedTurn.of(1, changes).bytes())
                        .changes())
                .isEqualTo(changes);
    }

    private static List<Change> withOffers(int perClaimant) {
        var first = new Claimant(new FrameworkId("first"), new Role("a"));
        var second = new Claimant(new FrameworkId("second"), new Role("b"));
        var agents = IntStream.range(0, perClaimant)
                .mapToObj(i -> new AgentId("a" + i))
                .toList();
        var resources = IntStream.range(0, perClaimant)
                .mapToObj(i -> Resources.of(1 + i % 7, 64, 0))
                .toList();
        return List.of(
                new LiveChange.FiltersExpired(first.frameworkId(), Instant.EPOCH),
                new LiveChange.OffersMade(
                        5,
                        Instant.ofEpochSecond(9),
                        List.of(
                                new ClaimantOffers(first, agents, resources, List.of(second)),
                                new ClaimantOffers(second, agents, resources.reversed()))),
                new LiveChange.FiltersExpired(second.frameworkId(), Instant.EPOCH));
    }

    @Test
    void shouldCompressALargeEntryAndDetectItsTruncation() throws CodecException {
        var changes = new Turns().put(100_000, 4, true).turn().changes();

        var bytes = new RingEntry(1, 2, 3, 4, List.of(RingEntry.EncodedTurn.of(3, changes))).encode();

        assertThat(bytes).hasSizeLessThan(2_000);
        assertThat(RingEntry.decode(bytes).turns().getFirst().changes()).isEqualTo(changes);
        assertThatThrownBy(() -> RingEntry.decode(Arrays.copyOf(bytes, bytes.length - 1)))
                .isInstanceOf(CodecException.class);
    }
}
