package io.moorage.batch.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.TaskMailbox;
import io.moorage.batch.model.IndexRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlotTest {
    private static final IndexRange RANGE = new IndexRange(10, 1_000, 5);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldReadEachResultOnceWhereverRepliesAndRestartsCutTheOutbox(long seed) {
        var random = new Random(seed);
        var slot = new Slot();
        var outbox = new StringBuilder();
        var expected = new ArrayList<Slot.Exit>();
        for (int ordinal = 0; ordinal < 100; ordinal++) {
            slot.queue().add(ordinal);
            expected.add(new Slot.Exit(ordinal, random.nextInt(256)));
            outbox.append("start %1$d\nexit %1$d %2$d\n"
                    .formatted(RANGE.index(ordinal), expected.getLast().code()));
        }
        var exits = new ArrayList<Slot.Exit>();

        for (int size = 0; size < outbox.length(); ) {
            size = Math.min(outbox.length(), size + random.nextInt(40));
            exits.addAll(slot.read(reply(size, "boot", outbox.substring((int) slot.offset(), size)), RANGE));
            slot = Slot.of(slot.toJson());
        }

        assertThat(exits).isEqualTo(expected);
        assertThat(slot.isDamaged()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n",
                "start 10\n",
                "exit 15 0\n",
                "exit 10\n",
                "exit 10 x\n",
                "exit 10 99999999999\n",
                "a line that is longer than any of the slot's"
            })
    void shouldTakeNoResultFromAChangedOutbox(String text) {
        var slot = started();

        assertThat(slot.read(reply(100, "boot", text), RANGE)).isEmpty();

        assertThat(slot.isDamaged()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"9,boot,false", "-1,boot,true", "3,boot,true", "9,reboot,true"})
    void shouldDistrustAnOutboxThatMayHaveLostLines(long size, String bootId, boolean damaged) {
        var slot = started();

        slot.read(reply(size, bootId, ""), RANGE);

        assertThat(slot.isDamaged()).isEqualTo(damaged);
    }

    @Test
    void shouldIgnoreATimeLimitThatIsReportedAfterTheResult() {
        var slot = started();

        assertThat(slot.read(reply(27, "boot", "exit 10 0\nlate 10\n"), RANGE)).hasSize(1);

        assertThat(slot.isLate() || slot.isDamaged()).isFalse();
    }

    private static Slot started() {
        var slot = new Slot();
        slot.queue().addAll(List.of(0, 1));
        slot.read(reply(9, "boot", "start 10\n"), RANGE);
        return slot;
    }

    private static TaskMailbox.Reply reply(long size, String bootId, String data) {
        var sent = new TaskMailbox.Reply(1, true, true, size, bootId, Blob.utf8(data));
        return TaskMailbox.Reply.decode(sent.encode()).orElseThrow();
    }
}
