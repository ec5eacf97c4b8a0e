package io.moorage.agent.runtime.forwarder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ConnectionLedgerTest {
    private static final String DB = "/db";
    private static final Endpoint A = new Endpoint("10.0.0.1", 31000);
    private static final Endpoint B = new Endpoint("fd00::1", 31000);

    private final ConnectionLedger ledger = new ConnectionLedger(0);
    private long nowNanos;

    private List<ConnectionCount> after(Duration time) {
        nowNanos += time.toNanos();
        return ledger.takeDue(nowNanos);
    }

    private ConnectionLedger.Entry open(Endpoint... instances) {
        var entry = ledger.add(DB);
        entry.choose(List.of(instances));
        return entry;
    }

    private static ConnectionCount count(int open, int waiting, int peak, long opened, Endpoint... inUse) {
        return new ConnectionCount(DB, open, waiting, peak, opened, List.of(inUse));
    }

    @Test
    void shouldReportAWaitAtOnceRepeatAnOpenConnectionAndBeSilentWhenIdle() {
        assertThat(after(Duration.ofHours(1))).isEmpty();
        var entry = ledger.add(DB);

        assertThat(entry.enqueue(1, false)).isTrue();
        assertThat(after(Duration.ZERO)).containsExactly(count(0, 1, 1, 1));
        entry.choose(List.of(A));
        assertThat(after(ConnectionLedger.GAP_MIN)).isEmpty();
        assertThat(after(ConnectionLedger.REPEAT)).containsExactly(count(1, 0, 1, 0, A));
        assertThat(after(ConnectionLedger.REPEAT)).containsExactly(count(1, 0, 1, 0, A));
        entry.close();

        assertThat(after(ConnectionLedger.REPEAT)).containsExactly(count(0, 0, 1, 0));
        assertThat(after(ConnectionLedger.REPEAT)).containsExactly(count(0, 0, 0, 0));
        assertThat(after(Duration.ofHours(1))).isEmpty();
    }

    @Test
    void shouldMissNoShortConnectionWithoutAReportForEach() {
        var reports = new ArrayList<ConnectionCount>();
        for (int i = 0; i < 1000; i++) {
            open(A).close();
            reports.addAll(after(Duration.ofMillis(5)));
        }
        reports.addAll(after(ConnectionLedger.REPEAT));

        assertThat(reports).hasSize(6).allMatch(count -> count.peak() == 1);
        assertThat(reports.stream().mapToLong(ConnectionCount::opened).sum()).isEqualTo(1000);
    }

    @Test
    void shouldReportARiseAfterTheGapAndOnlyForItsService() {
        open(A);
        ledger.add("/other").choose(List.of(B));
        assertThat(after(Duration.ZERO)).hasSize(2);

        open(A);

        assertThat(after(Duration.ZERO)).isEmpty();
        assertThat(after(ConnectionLedger.GAP_MIN)).containsExactly(count(2, 0, 2, 1, A));
    }

    @Test
    void shouldChooseTheInstanceWithTheFewestConnections() {
        open(A);
        open(A);

        assertThat(ledger.add(DB).choose(List.of(A, B))).isEqualTo(B);
        assertThat(ledger.add(DB).choose(List.of(A, B))).isEqualTo(B);
        assertThat(ledger.add(DB).choose(List.of(A, B))).isEqualTo(A);
    }

    @Test
    void shouldLimitTheQueueAndCountClientsThatGaveUpAsOne() {
        for (int i = 0; i < 4; i++) {
            assertThat(ledger.add(DB).enqueue(5, true)).isTrue();
        }
        assertThat(ledger.add(DB).enqueue(5, false)).isTrue();

        assertThat(ledger.add(DB).enqueue(5, false)).isFalse();
        assertThat(after(Duration.ZERO)).containsExactly(count(0, 2, 2, 6));
    }

    @Test
    void shouldShowDemandForAServiceWithoutRoomInItsQueue() {
        assertThat(ledger.add(DB).enqueue(0, false)).isFalse();

        assertThat(after(Duration.ZERO)).containsExactly(count(0, 0, 1, 1));
    }

    @Test
    void shouldRepeatCountsThatNoAgentReceived() {
        open(A).close();

        ledger.restore(after(Duration.ZERO));

        assertThat(after(ConnectionLedger.GAP_MIN)).containsExactly(count(0, 0, 1, 1));
    }

    @Test
    void shouldReadWhatItWritesAndRejectACutLine() throws IOException {
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            var counts = new ArrayList<ConnectionCount>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                var inUse = List.of(A, B).subList(0, random.nextInt(3));
                counts.add(new ConnectionCount(
                        "/s" + i, random.nextInt(9), random.nextInt(9), 9, random.nextLong(), inUse));
            }
            var text = ConnectionCount.format(counts);
            var cut = text.substring(0, random.nextInt(text.indexOf('\n')));

            assertThat(ConnectionCount.parse(text)).as("seed %d", seed).isEqualTo(counts);
            assertThatThrownBy(() -> ConnectionCount.parse(cut))
                    .as("seed %d", seed)
                    .isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> ConnectionCount.parse("/db 1\n")).hasMessageContaining("damaged");
    }
}
