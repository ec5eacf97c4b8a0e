package io.moorage.batch.slot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskMailbox;
import io.moorage.api.containerizer.SigtermScope;
import io.moorage.batch.model.JobReader;
import io.moorage.workload.json.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a slot's program in its own session, without an agent. */
@Tag("system")
class SlotScriptTest {
    private static final String CLEANUP = "trap 'trap \"\" TERM; kill 0' EXIT; sleep 60 & ";
    private static final String CLOSE = "true >" + TaskMailbox.INBOX;

    private final ObjectNode env = JsonText.object();
    private String prelude = "";

    @TempDir
    private Path sandbox;

    @Test
    void shouldSurviveIndexesThatSignalTheirGroupAndReportTheFirstResult() throws Exception {
        var result = CLEANUP + "echo 1 >$MOORAGE_RESULT";

        assertThat(run(60, CLEANUP + "exit 3", result, result + "; " + CLOSE)).isZero();

        assertThat(outbox())
                .containsExactly("start 0", "exit 0 3", "start 1", Slot.RESULT_LINE, "exit 1 0", "start 2", "exit 2 0");
    }

    @Test
    void shouldKillTheGroupOfALateIndexWithoutAMaster() throws Exception {
        assertThat(run(1, "sleep 60 & echo $! >child; wait")).isEqualTo(128 + 9);

        assertThat(outbox()).containsExactly("start 0", "late 0");
        var child = ProcessHandle.of(
                Long.parseLong(Files.readString(sandbox.resolve("child")).strip()));
        if (child.isPresent()) {
            assertThat(child.get().onExit()).succeedsWithin(20, TimeUnit.SECONDS);
        }
    }

    /** The index signals the slot at once, so the signal sometimes arrives before the slot's next command. */
    @RepeatedTest(20)
    void shouldPassOnTheSignalsThatOnlyItsSessionGets() throws Exception {
        env.put(SigtermScope.VARIABLE, SigtermScope.SESSION);
        var wrapper = "trap 'echo TERM >>got; kill -USR2 $PPID' TERM; trap 'echo USR2 >>got; exit' USR2; "
                + "kill $PPID; while [ $((n += 1)) -le 100 ]; do sleep 0.1; done";

        assertThat(run(60, "exit 3", wrapper, "true")).isEqualTo(128 + 15);

        assertThat(sandbox.resolve("got")).hasContent("TERM\nUSR2");
        assertThat(outbox()).containsExactly("start 0", "exit 0 3", "start 1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldRunAnInboxThatArrivesBetweenAnyTwoTests(int earlierTests) throws Exception {
        prelude = """
                mv %1$s pending
                counted() {
                  command [ "$@"; result=$?
                  test $((tests += 1)) != %2$d || mv pending %1$s
                  return $result
                }
                alias [=counted
                """.formatted(TaskMailbox.INBOX, earlierTests);

        assertThat(run(60, CLOSE)).isZero();

        assertThat(outbox()).containsExactly("start 0", "exit 0 0");
    }

    private int run(int limitSeconds, String... commands) throws Exception {
        var json = JsonText.object().put("id", "j").put("reuse", true).put("timeoutSeconds", limitSeconds);
        json.set("env", env);
        var slot = new Slot();
        for (var command : commands) {
            json.withArrayProperty("tasks").add(command);
            slot.queue().add(slot.queue().size());
        }
        var job = JobReader.read(json).orElseThrow();
        Files.write(
                sandbox.resolve(TaskMailbox.INBOX),
                SlotScript.inbox(job.work(), slot, ordinal -> 0).toBytes());
        // The trap stands in for the agent, which kills what the slot leaves behind.
        var program = "trap 'trap \"\" TERM; kill 0' EXIT\n" + prelude + SlotScript.program(job);
        var builder = new ProcessBuilder("setsid", "/bin/sh", "-c", program).directory(sandbox.toFile());
        builder.environment().put("MESOS_SANDBOX", sandbox.toString());
        return builder.start().waitFor();
    }

    private List<String> outbox() throws IOException {
        return Files.readAllLines(sandbox.resolve(TaskMailbox.OUTBOX));
    }
}
