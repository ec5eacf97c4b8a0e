package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With imitated runtimes. The VM suite checks a real one. */
class CpuWeightsTest {
    private final CpuWeights weights = new CpuWeights();
    private final AtomicLong requested = new AtomicLong();

    @ParameterizedTest
    @CsvSource({"old, 39", "new, 100"})
    void shouldGiveEveryContainerTheWeightOfAProcessOnceOneHasRun(String version, long ofOneCpu) {
        LongUnaryOperator runtime = version.equals("old") ? CpuWeightsTest::oldRunc : CpuWeightsTest::newRunc;
        assertThat(runtime.applyAsLong(1024)).isEqualTo(ofOneCpu);

        assertThat(start(8 * 1024, runtime)).isTrue();

        assertThat(runtime.applyAsLong(requested.get())).isEqualTo(800);
        for (long hundredths = 1; hundredths <= 30_000; hundredths++) {
            assertThat(runtime.applyAsLong(weights.request(hundredths * 1024 / 100)))
                    .isEqualTo(Math.min(hundredths, 10_000));
        }
    }

    @Test
    void shouldFollowAnUpgradeOfTheRuntime() {
        start(102, CpuWeightsTest::oldRunc);

        assertThat(start(102, CpuWeightsTest::newRunc)).isTrue();
        assertThat(newRunc(requested.get())).isEqualTo(10);
    }

    @Test
    void shouldKeepTheSharesWithAnUnknownRuntimeOrWithoutAWeight() {
        assertThat(start(2048, shares -> 7)).isFalse();
        assertThat(requested).hasValue(2048);

        assertThat(weights.correct(512, OptionalLong::empty, requested::set)).isTrue();
        assertThat(requested).hasValue(2048);
    }

    private boolean start(long shares, LongUnaryOperator runtime) {
        requested.set(weights.request(shares));
        return weights.correct(shares, () -> OptionalLong.of(runtime.applyAsLong(requested.get())), requested::set);
    }

    private static long oldRunc(long shares) {
        return 1 + (shares - 2) * 9999 / 262_142;
    }

    private static long newRunc(long shares) {
        double log = Math.log((double) shares) / Math.log(2);
        double weight = Math.pow(10, (log - 1) * (log + 126) / 612);
        return Math.clamp((long) Math.ceil(weight - 1e-9), 1L, 10_000L);
    }
}
