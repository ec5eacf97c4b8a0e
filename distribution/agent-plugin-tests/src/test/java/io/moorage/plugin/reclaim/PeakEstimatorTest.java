package io.moorage.plugin.reclaim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.moorage.api.Resources;
import io.moorage.api.reclaim.Holdback;
import io.moorage.api.settings.Settings;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeakEstimatorTest {
    private final FakeHost host = new FakeHost();
    private final PeakEstimator estimator = new PeakEstimator();

    @Test
    void shouldCountATaskInFullUntilItHasBeenObservedForTheWarmUp() {
        host.regular("from-before-a-restart", 4, 4000).using(1, 1000).aged(86_400);
        host.revocable("batch", 4, 4000).using(4, 4000);

        assertThat(run(60, 1)).isEqualTo(Resources.NONE);
        assertThat(run(1, 1)).isEqualTo(Resources.of(2.9, 2900, 0));
        host.regular("new", 4, 4000);
        assertThat(run(60, 1)).isEqualTo(Resources.of(2.9, 2900, 0));
    }

    @Test
    void shouldIgnoreAStartUpSpike() {
        var task = host.regular("web", 4, 4000).using(4, 4000);
        run(20, 1);
        task.using(1, 1000);

        var estimate = run(60, 1);

        assertThat(estimate.units("cpus")).isBetween(2.8, 2.9);
        assertThat(estimate.units("mem")).isEqualTo(2900);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15, 300})
    void shouldRememberThePeakOfTheTotalForOneWindow(int interval) {
        var first = host.regular("first", 4, 4000);
        var second = host.regular("second", 4, 4000);
        run(600, interval);
        first.using(3, 3000);
        run(300, interval);
        first.using(0, 0);
        second.using(2, 2000);
        run(300, interval);
        second.using(0, 0);

        assertThat(run(3000, interval)).isEqualTo(Resources.of(4.7, 4700, 0));
        assertThat(run(900, interval)).isEqualTo(Resources.of(8, 8000, 0));
    }

    @Test
    void shouldForgetADepartedTaskButNotThePeakThatItMasked() {
        var departing = host.regular("departing", 4, 4000);
        var staying = host.regular("staying", 4, 4000);
        run(100, 1);
        departing.using(0, 3000);
        run(1, 1);
        departing.using(0, 0);
        staying.using(0, 1000);
        run(1, 1);
        staying.using(0, 0);
        host.tasks.remove("departing");

        assertThat(run(1, 1)).isEqualTo(Resources.of(4, 2900, 0));
    }

    @Test
    void shouldAddANewTaskToAnEarlierPeak() {
        var old = host.regular("old", 4, 4000).using(0, 3000);
        run(100, 1);
        old.using(0, 0);
        host.regular("new", 4, 4000).using(0, 1000);

        assertThat(run(200, 1).units("mem")).isEqualTo(3600);
    }

    @Test
    void shouldSmoothASpikeOfCpuButNotOfMemory() {
        var task = host.regular("web", 4, 4000);
        run(100, 1);
        task.using(4, 4000);

        var estimate = run(1, 1);

        assertThat(estimate.units("cpus")).isBetween(3.5, 3.7);
        assertThat(estimate.units("mem")).isZero();
    }

    @Test
    void shouldApplyItsSettings() {
        Settings.configured(estimator, Map.of("warm-up", "0s", "margin", "100", "window", "2s"));
        var task = host.regular("web", 4, 4000).using(1, 1000);

        assertThat(run(1, 1)).isEqualTo(Resources.of(2, 2000, 0));
        task.using(1, 0);
        assertThat(run(3, 1)).isEqualTo(Resources.of(2, 4000, 0));
        assertThatThrownBy(() -> Settings.configured(estimator, Map.of("window", "0s")))
                .hasMessage("Setting 'window' must be between 1s and 720h.");
    }

    @Test
    void shouldNameTheWarmUpAndThenThePeakUntilEachEnds() {
        var task = host.regular("web", 4, 4000).using(0, 1000);
        run(21, 1);
        assertThat(estimator.holdbacks())
                .containsExactly(
                        new Holdback(Resources.of(4, 2900, 0), "the warm-up of new tasks", Duration.ofSeconds(40)));
        run(40, 1);
        assertThat(estimator.holdbacks()).isEmpty();

        task.using(0, 3000);
        run(1, 1);
        task.using(0, 1000);
        run(600, 1);
        var peak = estimator.holdbacks().getFirst();
        assertThat(peak.cause()).isEqualTo("a remembered peak of memory use");
        assertThat(peak.amounts().units("mem")).isCloseTo(2200, within(1.0));

        assertThat(run((int) peak.remaining().toSeconds() - 1, 1).units("mem")).isLessThan(701);
        assertThat(run(1, 1)).isEqualTo(Resources.of(4, 2900, 0));
        assertThat(estimator.holdbacks()).isEmpty();
    }

    private Resources run(int seconds, int interval) {
        var estimate = Resources.NONE;
        for (int elapsed = 0; elapsed < seconds; elapsed += interval) {
            estimate = estimator.estimate(host.after(interval));
        }
        return estimate;
    }
}
