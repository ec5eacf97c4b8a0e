package io.moorage.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AwaitTest {
    private final AtomicInteger attempts = new AtomicInteger();
    private final IOException refused = new IOException("refused");

    private final Callable<Boolean> failsTwice = () -> {
        if (attempts.incrementAndGet() < 3) {
            throw refused;
        }
        return true;
    };

    @Test
    void shouldReturnTheFirstMatchingValue() {
        assertThat(Await.until("three attempts", attempts::incrementAndGet, count -> count >= 3))
                .isEqualTo(3);
    }

    @Test
    void shouldReportWhatWasAwaitedAndTheLastValue() {
        var poller = Await.atMost(Duration.ZERO).reporting(() -> "the log");

        assertThatThrownBy(() -> poller.until("a running task", () -> "STAGING", "RUNNING"::equals))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("a running task", "STAGING", "the log");
    }

    @Test
    void shouldFailAtOnceOnAnExceptionThatIsNotRetried() {
        assertThatThrownBy(() -> Await.until("a response", failsTwice)).isSameAs(refused);
        assertThatThrownBy(() -> Await.retryingOn(AssertionError.class).until("a response", failsTwice))
                .isSameAs(refused);
    }

    @Test
    void shouldRetryTheNamedExceptionsAndReportTheLast() {
        var poller = Await.retryingOn(IOException.class);

        assertThatThrownBy(() -> poller.atMost(Duration.ZERO).until("a response", failsTwice))
                .hasCause(refused);
        poller.until("a response", failsTwice);

        assertThat(attempts).hasValue(3);
    }

    @Test
    void shouldRetryAssertions() {
        Await.atMost(Await.TIMEOUT)
                .untilAsserted(
                        "three attempts",
                        () -> assertThat(attempts.incrementAndGet()).isEqualTo(3));

        assertThat(attempts).hasValue(3);
    }
}
