package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The outputs of jobs that are not steps. */
class OutputsTest {

    private static final String JOB = "{'id':'a','command':'x','array':2,%s}";

    private final SchedulerHost host = new SchedulerHost(new BatchSchedulerFactory(), 1);

    @Test
    void shouldGiveEachTaskItsOutputsAfterARestart() {
        host.addAgent("a", 8);
        host.request("POST", "/moorage/v1/batch", JOB.formatted("'outputs':['./dist/','log'],'timeoutSeconds':9"));
        host.restart();
        host.settle(2);

        assertThat(host.live())
                .hasSize(2)
                .allSatisfy(task ->
                        assertThat(task.info().files()).contains(new TaskFiles(List.of(), List.of("dist", "log"))));
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', textBlock = """
            1, 'm' does not exist, succeeded
            0, 'm' does not exist, failed
            1, they exceed the limit, failed
            """)
    void shouldLetOnlyTheOtherIndexesLackAnOutputAlsoOnAnOlderAgent(int index, String cause, String state) {
        host.addAgent("a", 8);
        host.request(
                "POST", "/moorage/v1/batch", JOB.formatted("'outputs':['m'],'outputsFrom':0,'partialOutputs':true"));
        host.restart();
        host.settle(2);
        assertThat(host.live()).hasSize(2).map(BatchTask::new).allSatisfy(task -> {
            assertThat(task.info().files()).contains(new TaskFiles(List.of(), List.of("m")));
            assertThat(task.info().labels().containsKey(TaskFiles.OPTIONAL_LABEL))
                    .isEqualTo(task.index() == 1);
        });

        var task = host.live().get(index).info();
        host.send(new TaskStatus(
                task.taskId(),
                TaskState.TASK_FAILED,
                StatusSource.EXECUTOR,
                Optional.of(StatusReason.CONTAINER_LIMITATION),
                "The command succeeded, but its outputs cannot be saved: %s.".formatted(cause),
                Optional.of(task.agentId()),
                host.now(),
                Optional.of(new StatusUuid("u-1")),
                Optional.empty(),
                Optional.of(new ExitStatus.Exited(1))));

        assertThat(host.get("/moorage/v1/batch/a/results")
                        .at("/results/" + index + "/state")
                        .asText())
                .isEqualTo(state);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'outputs':['x'],'partialOutputs':true",
                "'outputs':['../x']",
                "'outputs':'x'",
                "'outputs':['x'],'executor':'./e'"
            })
    void shouldRejectOutputsThatCannotBeArchived(String fields) {
        var response = host.request("POST", "/moorage/v1/batch", JOB.formatted(fields));

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("outputs");
    }
}
