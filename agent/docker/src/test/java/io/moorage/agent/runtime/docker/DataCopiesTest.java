package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.docker.DataCopy.Stage;
import io.moorage.api.KeptDataRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which task continues with which data. A task's name is its version and a letter. */
class DataCopiesTest {
    private static final DataCopy.Owner OWNER = new DataCopy.Owner("f", "shop", "/db", "1");

    private Instant now = Instant.EPOCH;
    private final DataCopies copies = new DataCopies(List.of(), now);

    @Test
    void shouldGiveEachInstanceOfAnAgentItsOwnSuccessor() {
        assertThat(start("1a", false)).isEmpty();
        assertThat(start("1b", false)).as("a further instance").isEmpty();
        assertThat(start("1c", false)).isEmpty();

        assertThat(start("2a", true, "1a", "1b", "1c")).contains("1a");
        stop("1b");
        assertThat(start("2b", true, "1a", "1c")).contains("1c");
        stop("1a");
        assertThat(start("2c", true, "1c")).contains("1b");
    }

    @Test
    void shouldFillAGapWithTheDataOfTheStoppedInstance() {
        start("1a", false);
        start("1b", false);
        stop("1b");

        assertThat(start("2a", false, "1a")).contains("1b");
    }

    @Test
    void shouldCopyTheRunningTaskAgainAfterAFailedAttempt() {
        start("1a", false);
        start("2a", true, "1a");
        stop("2a");

        assertThat(start("2b", true, "1a")).contains("1a");
        stop("2b");
        stop("1a");
        assertThat(start("1b", false)).contains("1a");
    }

    @Test
    void shouldReturnATaskThatRestartsBesideACanaryToItsOwnData() {
        start("1a", false);
        start("2a", true, "1a");
        stop("1a");

        assertThat(start("1b", false, "2a")).contains("1a");
        stop("2a");
        stop("1b");
        assertThat(start("1c", false)).contains("1b");
    }

    @Test
    void shouldKeepDataFromAnotherRoleAndFromASecondStartingTask() {
        start("1a", false);
        stop("1a");

        assertThat(claim("1x", new DataCopy.Owner("f", "other", "/db", "1"), false))
                .isEmpty();
        assertThat(claim("1b", OWNER, false)).contains("1a");
        assertThat(claim("1c", OWNER, false)).isEmpty();
        stop("1b");
        assertThat(claim("1d", OWNER, false)).as("after a launch that failed").contains("1a");
    }

    @Test
    void shouldNotDeleteWhatAStartingTaskReads() {
        start("1a", false);
        stop("1a");
        var idle = copies.find("1a").orElseThrow();
        claim("1b", OWNER, false);

        copies.retain(idle, List.of());

        assertThat(copies.find("1a").map(DataCopy::stage)).contains(Stage.IDLE);
    }

    @Test
    void shouldGiveServicesTimeToReturnAfterALongStopOfTheAgent() {
        start("1a", false);
        stop("1a");
        var later = now.plus(Duration.ofDays(3));

        assertThat(new DataCopies(copies.all(), later).find("1a").map(DataCopy::untilMillis))
                .contains(later.plus(Duration.ofHours(1)).toEpochMilli());
    }

    private Optional<String> start(String task, boolean surge, String... outdated) {
        var predecessor = claim(task, OWNER, surge, outdated);
        copies.hold(task, predecessor, Map.of());
        return predecessor;
    }

    private Optional<String> claim(String task, DataCopy.Owner owner, boolean surge, String... outdated) {
        var version = task.substring(0, 1);
        return copies.claim(
                task,
                owner,
                new DataCopy.Holder(task, version, task, "image"),
                new KeptDataRequest("/db", "1", version, surge, List.of(outdated), List.of()));
    }

    private void stop(String task) {
        now = now.plusSeconds(1);
        copies.release(task, now);
    }
}
