package io.moorage.endtoend;

import static io.moorage.endtoend.RegisterOperation.Kind.ABANDONED_WRITE;
import static io.moorage.endtoend.RegisterOperation.Kind.READ;
import static io.moorage.endtoend.RegisterOperation.Kind.UNKNOWN_WRITE;
import static io.moorage.endtoend.RegisterOperation.Kind.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endtoend.RegisterOperation.Kind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The model that {@link SlowLinksTest} gives to Porcupine rejects wrong histories, and allows for unknown outcomes. */
@Tag("porcupine")
@Tag("full")
@Tag("faults")
class PorcupineTest {
    private static Porcupine porcupine;

    @BeforeAll
    static void build(@TempDir Path directory) throws Exception {
        porcupine = Porcupine.build(directory);
    }

    @Test
    void shouldAcceptEitherValueDuringAWrite() throws Exception {
        assertThat(accepts(op(WRITE, 2, 0, 9), op(READ, 1, 1, 2), op(READ, 2, 3, 4)))
                .isTrue();
    }

    @Test
    void shouldRejectAStaleRead() throws Exception {
        assertThat(accepts(op(WRITE, 2, 0, 1), op(READ, 1, 2, 3), op(READ, 2, 4, 5)))
                .isFalse();
        assertThat(accepts(op(WRITE, 2, 0, 9), op(READ, 2, 1, 2), op(READ, 1, 3, 4)))
                .isFalse();
    }

    @Test
    void shouldRejectALostWrite() throws Exception {
        assertThat(accepts(op(WRITE, 2, 0, 1), op(WRITE, 3, 2, 3), op(READ, 3, 4, 5), op(READ, 2, 6, 7)))
                .isFalse();
    }

    @Test
    void shouldAcceptAnUnknownWriteThatTakesEffectLateOrNever() throws Exception {
        assertThat(accepts(op(UNKNOWN_WRITE, 2, 0, 1), op(READ, 1, 2, 3), op(READ, 2, 4, 5)))
                .isTrue();
        assertThat(accepts(op(UNKNOWN_WRITE, 2, 0, 1), op(READ, 1, 2, 3))).isTrue();
    }

    @Test
    void shouldRejectAnUnknownWriteThatIsReadEarlyOrUndone() throws Exception {
        assertThat(accepts(op(READ, 2, 0, 1), op(UNKNOWN_WRITE, 2, 2, 3))).isFalse();
        assertThat(accepts(op(UNKNOWN_WRITE, 2, 0, 1), op(READ, 2, 2, 3), op(READ, 1, 4, 5)))
                .isFalse();
    }

    @Test
    void shouldRejectAnAbandonedWriteThatUndoesALaterOne() throws Exception {
        assertThat(accepts(op(ABANDONED_WRITE, 2, 0, 1), op(WRITE, 3, 2, 3), op(READ, 2, 4, 5)))
                .isFalse();
        assertThat(accepts(op(ABANDONED_WRITE, 2, 0, 1), op(READ, 1, 2, 3))).isTrue();
        assertThat(accepts(op(ABANDONED_WRITE, 2, 0, 1), op(READ, 2, 2, 3))).isTrue();
    }

    @Test
    void shouldKeepRegistersApart() throws Exception {
        assertThat(accepts(op(WRITE, 2, 0, 1), new RegisterOperation("other", READ, 0, 2, 3, 1)))
                .isTrue();
    }

    private static boolean accepts(RegisterOperation... history) throws Exception {
        return porcupine.isLinearizable("history", List.of(history));
    }

    private static RegisterOperation op(Kind kind, int value, long start, long end) {
        return new RegisterOperation("register", kind, 0, start, end, value);
    }
}
