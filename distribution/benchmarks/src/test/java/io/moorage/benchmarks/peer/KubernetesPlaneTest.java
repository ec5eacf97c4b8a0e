package io.moorage.benchmarks.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KubernetesPlaneTest {

    @Test
    void shouldCountOnlyTheAttemptsThatBoundAPod() {
        assertThat(KubernetesPlane.boundPods("""
                # TYPE scheduler_schedule_attempts_total counter
                scheduler_schedule_attempts_total{profile="default-scheduler",result="scheduled"} 1.5e+06
                scheduler_schedule_attempts_total{profile="default-scheduler",result="unschedulable"} 7
                scheduler_scheduling_attempt_duration_seconds_count{result="scheduled"} 1.5e+06
                """)).isEqualTo(1_500_000);
    }
}
