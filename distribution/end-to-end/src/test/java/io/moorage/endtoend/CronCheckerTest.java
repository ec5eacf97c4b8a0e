package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endtoend.CronChecker.Job;
import io.moorage.endtoend.CronChecker.Run;
import java.util.List;
import org.junit.jupiter.api.Test;

class CronCheckerTest {
    private static final Job JOB = new Job("a", 0, 2, 30_000, 10_000, 1_000);
    private static final Run FIRST = run(0, 100);
    private static final Run SECOND = run(30_000, 45_000);

    @Test
    void shouldAcceptRunsWithinTheirWindowsAndIgnoreOpenWindows() {
        assertThat(violations(JOB, SECOND, FIRST)).isEmpty();
        assertThat(CronChecker.check(JOB, List.of(FIRST), 46_000)).isEmpty();
    }

    @Test
    void shouldFindAbsentLateAndIncompleteRuns() {
        assertThat(violations(JOB)).containsExactly("missed", "missed");
        assertThat(violations(JOB, FIRST, run(30_000, 45_001))).containsExactly("missed");
        assertThat(violations(JOB, FIRST, new Run("a", 30_000, 30_000, false))).containsExactly("missed");
        assertThat(violations(JOB, FIRST, new Run("b", 30_000, 30_000, true))).containsExactly("missed");
    }

    @Test
    void shouldNotUseOneRunForTwoWindows() {
        assertThat(violations(new Job("a", 0, 2, 1_000, 10_000, 0), run(0, 2_000)))
                .containsExactly("missed");
    }

    @Test
    void shouldFindRepeatedEarlyAndSurplusRuns() {
        assertThat(violations(JOB, FIRST, SECOND, run(0, 200))).containsExactly("repeated");
        assertThat(violations(JOB, FIRST, run(30_000, 29_999))).containsExactly("missed", "unscheduled");
        assertThat(violations(JOB, FIRST, SECOND, run(60_000, 60_000))).containsExactly("unscheduled");
    }

    private static Run run(long slot, long start) {
        return new Run("a", slot, start, true);
    }

    private static List<String> violations(Job job, Run... runs) {
        return CronChecker.check(job, List.of(runs), 100_000).stream()
                .map(violation -> violation.substring(0, violation.indexOf(':')))
                .toList();
    }
}
