package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endtoend.HistoryChecker.Kind;
import io.moorage.endtoend.HistoryChecker.Violation;
import io.moorage.endtoend.HistoryEvent.Outcome;
import io.moorage.endtoend.HistoryEvent.Read;
import io.moorage.endtoend.HistoryEvent.Restore;
import io.moorage.endtoend.HistoryEvent.Run;
import io.moorage.endtoend.HistoryEvent.TaskExit;
import io.moorage.endtoend.HistoryEvent.TaskRead;
import io.moorage.endtoend.HistoryEvent.TaskStart;
import io.moorage.endtoend.HistoryEvent.Write;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryCheckerTest {
    private static final Write WRITE = new Write(0, 10, 20, 1, Outcome.ACKNOWLEDGED);
    private static final Write UNKNOWN = new Write(0, 10, 20, 1, Outcome.UNKNOWN);
    private static final TaskStart START = new TaskStart(10, "web", "web.1", 100);

    @Test
    void shouldAcceptEitherResultDuringAWrite() {
        assertThat(check(WRITE, read(12, 1), read(13), read(30, 1))).isEmpty();
    }

    @Test
    void shouldAcceptEitherResultOfAnUnknownWrite() {
        assertThat(check(UNKNOWN, read(30))).isEmpty();
        assertThat(check(UNKNOWN, read(30), read(40, 1))).isEmpty();
    }

    @Test
    void shouldFindALostWrite() {
        assertThat(check(WRITE, read(30))).containsExactly(Kind.LOST_WRITE);
        assertThat(check(WRITE, read(40), read(30, 1))).containsExactly(Kind.LOST_WRITE);
    }

    @Test
    void shouldFindAStaleRead() {
        assertThat(check(WRITE, read(30), read(40, 1))).containsExactly(Kind.WRONG_READ);
    }

    @Test
    void shouldFindAReadThatWasUndone() {
        assertThat(check(UNKNOWN, read(30, 1), read(40))).containsExactly(Kind.WRONG_READ);
    }

    @Test
    void shouldFindAReadOfAnUnwrittenKey() {
        assertThat(check(read(30, 1))).containsExactly(Kind.WRONG_READ);
        assertThat(check(WRITE, read(0, 1))).containsExactly(Kind.WRONG_READ);
        assertThat(check(new Write(0, 10, 20, 1, Outcome.REJECTED), read(30, 1)))
                .containsExactly(Kind.WRONG_READ);
    }

    @Test
    void shouldLetARestoreDiscardOnlyWritesSinceItsBackup() {
        assertThat(check(WRITE, new Restore(15, 40), read(50))).isEmpty();
        assertThat(check(WRITE, new Restore(25, 40), read(50))).containsExactly(Kind.LOST_WRITE);
        assertThat(check(WRITE, new Restore(0, 5), read(50))).containsExactly(Kind.LOST_WRITE);
        assertThat(check(WRITE, read(30), new Restore(15, 40), read(50))).containsExactly(Kind.WRONG_READ);
    }

    @Test
    void shouldFindAListingWithoutARunningTask() {
        assertThat(check(START, listing(5), listing(20, "web.1"))).isEmpty();
        assertThat(check(START, listing(20, "db.1"))).containsExactly(Kind.WRONG_READ);
    }

    @Test
    void shouldFindADoubledRun() {
        assertThat(check(new Run("cron 1"), new Run("cron 2"))).isEmpty();
        assertThat(check(new Run("cron 1"), new Run("cron 2"), new Run("cron 1")))
                .containsExactly(Kind.DOUBLED_RUN);
    }

    @Test
    void shouldFindARestartedTask() {
        assertThat(check(START, new TaskStart(20, "db", "db.1", 101))).isEmpty();
        assertThat(check(START, new TaskStart(20, "web", "web.2", 101))).containsExactly(Kind.RESTARTED_TASK);
        assertThat(check(START, new TaskExit("web"))).containsExactly(Kind.RESTARTED_TASK);
    }

    private static Read read(long start, int... keys) {
        var set = new BitSet();
        IntStream.of(keys).forEach(set::set);
        return new Read(1, start, start + 2, set);
    }

    private static TaskRead listing(long start, String... tasks) {
        return new TaskRead(1, "/state", start, Set.of(tasks));
    }

    private static List<Kind> check(HistoryEvent... events) {
        return HistoryChecker.check(List.of(events)).stream()
                .map(Violation::kind)
                .toList();
    }
}
