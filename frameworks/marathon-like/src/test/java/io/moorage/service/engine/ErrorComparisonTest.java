package io.moorage.service.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.service.engine.ErrorComparison.Figures;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the rule on random traffic with fixed seeds, and asks it after every second. */
class ErrorComparisonTest {
    private static final int RUNS = 1000;

    /** Each function maps a second to a probability. */
    private record Load(int perSecond, IntToDoubleFunction share, IntToDoubleFunction added, IntToDoubleFunction old) {
        boolean isBlamed(int seed, int seconds) {
            var random = new SplittableRandom(seed);
            var comparison = new ErrorComparison(0.02);
            for (int second = 0; second < seconds && !comparison.isWorse(); second++) {
                var counts = new long[4];
                for (int i = 0; i < perSecond; i++) {
                    boolean isNew = random.nextDouble() < share.applyAsDouble(second);
                    counts[isNew ? 0 : 2]++;
                    counts[isNew ? 1 : 3] += random.nextDouble() < (isNew ? added : old).applyAsDouble(second) ? 1 : 0;
                }
                comparison.add(new Figures(counts[0], counts[1], counts[2], counts[3], 1));
            }
            return comparison.isWorse();
        }

        long blamed(int runs, int seconds) {
            return IntStream.range(0, runs)
                    .filter(seed -> isBlamed(seed, seconds))
                    .count();
        }
    }

    @ParameterizedTest
    @CsvSource({"1,0.5,0.05", "2,0.5,0.3", "10,0.5,0.01", "10,0.5,0.1", "10,0.05,0.02", "10,0.9,0.1", "50,0.2,0.5"})
    void shouldBlameAnEqualVersionInAtMostTwoOfAThousandUpdates(int perSecond, double share, double rate) {
        var load = new Load(perSecond, any -> share, any -> rate, any -> rate);

        assertThat(load.blamed(RUNS, 300)).isLessThanOrEqualTo(2);
    }

    @Test
    void shouldNotBlameAnEqualCanaryThatWaitsForADay() {
        assertThat(new Load(5, any -> 0.25, any -> 0.03, any -> 0.03).blamed(50, 86_400))
                .isZero();
    }

    /** In the sums over all seconds, the new version has several times the rate of the old one. */
    @ParameterizedTest
    @CsvSource({"2,1", "20,1", "20,0.3", "200,0.5"})
    void shouldNotBlameAnOutageThatComesWhileTheNewVersionHasMostRequests(int perSecond, double rate) {
        IntToDoubleFunction outage = second -> second < 30 ? 0 : rate;
        var load = new Load(perSecond, second -> second < 30 ? 0.1 : 0.9, outage, outage);

        assertThat(load.blamed(RUNS, 60)).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "2,0.5,0.1,0,300", "10,0.5,0.1,0,60", "100,0.5,0.1,0,10", "10,0.5,0.1,0.01,150",
        "50,0.1,0.1,0,45", "50,0.5,0.05,0,30", "1,0.5,1,0,60", "50,0.5,0.8,0.2,10"
    })
    void shouldFindAWorseVersionIn99OfAHundredUpdates(
            int perSecond, double share, double added, double old, int seconds) {
        var load = new Load(perSecond, any -> share, any -> added, any -> old);

        assertThat(load.blamed(RUNS, seconds)).isGreaterThanOrEqualTo(990);
    }

    @Test
    void shouldFindErrorsThatBeginAfterAnOutageAndAnHourOfRareOnes() {
        IntToDoubleFunction added = second -> second < 60 ? 1 : second < 3600 ? 0.001 : 0.1;
        var load = new Load(50, any -> 0.5, added, second -> second < 60 ? 1 : 0);

        assertThat(load.blamed(20, 3600)).isZero();
        assertThat(load.blamed(20, 3630)).isEqualTo(20);
    }

    @ParameterizedTest
    @CsvSource({"0.01,0", "0.13,0.1"})
    void shouldIgnoreADifferenceThatIsCertainButSmall(double added, double old) {
        assertThat(new Load(2000, any -> 0.5, any -> added, any -> old).blamed(10, 60))
                .isZero();
    }

    @Test
    void shouldNeedFourteenErrorsAndGiveTheFigures() {
        var comparison = new ErrorComparison(0.02);
        var second = new Figures(10, 1, 10, 0, 1);

        IntStream.range(0, 13).forEach(any -> comparison.add(second));
        assertThat(comparison.isWorse()).isFalse();
        comparison.add(second);

        assertThat(comparison.isWorse()).isTrue();
        assertThat(comparison.recent().text())
                .isEqualTo("failed 14 of 140 requests (10.0%) with a 5xx status. "
                        + "In the same 14 s, the previous version failed 0 of 140 (0.0%).");
    }

    @Test
    void shouldIgnoreNineErrorsOfACanaryWithASmallShare() {
        var comparison = new ErrorComparison(0.02);

        IntStream.range(0, 9).forEach(any -> comparison.add(new Figures(1, 1, 99, 0, 1)));

        assertThat(comparison.isWorse()).isFalse();
        assertThat(comparison.isSuspect()).isTrue();
    }

    @Test
    void shouldIgnoreABurstAndTheSecondsInWhichOneVersionIsAlone() {
        var comparison = new ErrorComparison(0.02);

        comparison.add(new Figures(1000, 1000, 1000, 0, 1));
        comparison.add(new Figures(1000, 1000, 1000, 0, 1));
        IntStream.range(0, 60).forEach(any -> comparison.add(new Figures(1000, 1000, 0, 0, 1)));

        assertThat(comparison.isWorse()).isFalse();
        assertThat(comparison.total().newRequests()).isEqualTo(2000);
    }
}
