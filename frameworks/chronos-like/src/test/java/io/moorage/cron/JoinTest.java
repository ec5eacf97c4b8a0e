package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dependent jobs join on one run of their common ancestor. */
class JoinTest extends CronScenario {

    private static final String ROOT_TIME = "MOORAGE_ROOT_RUN_TIME";

    @BeforeEach
    void createDiamond() {
        create("top", "'schedule':'R0//P1D'");
        depend("slow", "'parents':['top'],'retries':0,'overlap':'allow'");
        depend("fast", "'parents':['top'],'retries':0,'overlap':'allow'");
        depend("end", "'parents':['slow','fast']");
    }

    @Test
    void shouldNotUseASuccessOfTheRoundBefore() {
        failFast();
        startRound();
        succeed("fast");
        assertThat(launched("end")).isEmpty();
        succeed("slow");
        assertThat(minute(onlyTask("end"), ROOT_TIME)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"job/fast", "job/success/fast"})
    void shouldCompleteARoundThatIsRepairedManually(String path) {
        failFast();
        status("PUT", path);
        drain("fast");
        assertThat(minute(onlyTask("end"), ROOT_TIME)).isEqualTo(1);
    }

    @Test
    void shouldNotJoinAManualRunOutsideAnyRound() {
        run("slow", TaskState.TASK_FINISHED);
        startRound();
        succeed("fast");
        assertThat(launched("end")).isEmpty();
    }

    @Test
    void shouldJoinAnUnrelatedParentWithTheRoundsSoFarOnlyOnce() {
        create("other", "'schedule':'R0//P1D'");
        depend("end", "'parents':['top','slow','fast','other']");
        for (int round = 0; round < 2; round++) {
            startRound();
            succeed("slow");
            succeed("fast");
        }
        run("other", TaskState.TASK_FINISHED);
        succeed("end");
        run("other", TaskState.TASK_FINISHED);
        assertThat(launched("end")).isEmpty();
    }

    @Test
    void shouldJoinBelowMoreForksThanAreTracked() {
        for (int level = 0; level < 40; level++) {
            var above = level == 0 ? "top" : "join" + (level - 1);
            depend("side" + level, "'parents':['%s']".formatted(above));
            depend("join" + level, "'parents':['top','%s','side%d']".formatted(above, level));
        }
        startRound();
        for (int level = 0; level < 40; level++) {
            succeed("side" + level);
            succeed("join" + level);
        }
        assertThat(history("join39", "outcome")).containsExactly("SUCCEEDED");
    }

    @Test
    void shouldKeepOnlyTheLatestHundredUnmatchedSuccesses() {
        depend("end", "'parents':['top','slow']");
        startRound();
        var first = onlyTask("slow");
        for (int round = 0; round < 100; round++) {
            status("PUT", "job/success/top");
        }
        end(first, TaskState.TASK_FINISHED);
        assertThat(explained("end").toString()).doesNotContain("matching offer").contains("last run: slow, top.");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldJoinOverlappingRoundsThatFinishInAnyOrder(long seed) {
        var random = new Random(seed);
        for (int round = 0; round < 6; round++) {
            startRound();
        }
        var tasks = new ArrayList<>(launched("slow"));
        tasks.addAll(launched("fast"));
        assertThat(tasks).hasSize(12);
        Collections.shuffle(tasks, random);
        var halfDone = new HashSet<Long>();
        for (var task : tasks) {
            boolean success = random.nextInt(4) > 0;
            end(task, success ? TaskState.TASK_FINISHED : TaskState.TASK_FAILED);
            host.restart();
            if (success && !halfDone.add(minute(task, ROOT_TIME))) {
                assertThat(minute(onlyTask("end"), ROOT_TIME)).isEqualTo(minute(task, ROOT_TIME));
                succeed("end");
            }
            assertThat(launched("end")).isEmpty();
        }
    }

    private void failFast() {
        startRound();
        end(onlyTask("fast"), TaskState.TASK_FAILED);
        succeed("slow");
        host.restart();
    }

    private void startRound() {
        host.advance(MINUTE);
        run("top", TaskState.TASK_FINISHED);
        launched("slow");
    }
}
