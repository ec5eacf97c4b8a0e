package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskFiles;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

    @Test
    void shouldLetOnlyTheOtherIndexesLackAnOutput() {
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
