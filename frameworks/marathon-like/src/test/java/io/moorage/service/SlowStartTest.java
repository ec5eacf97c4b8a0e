package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The staging timeout does not apply to an instance whose agent reports that it pulls or fetches. */
class SlowStartTest {
    private static final String APP = "{'id':'a','cmd':'x'}";
    private static final String POD = """
            {'id':'a','containers':[
              {'name':'one','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'x'}}}]}""";

    @ParameterizedTest
    @CsvSource({"apps, true", "apps, false", "pods, true", "pods, false"})
    void shouldGiveUpOnlyOnAnInstanceThatNeverReportedProgress(String kind, boolean progress) {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        host.addAgent("agent", 4);
        host.request("POST", "/v2/" + kind, (kind.equals("apps") ? APP : POD).replace('\'', '"'));
        host.offer();
        var tasks = host.live();
        if (progress) {
            tasks.forEach(task -> host.update(task.info().taskId(), TaskState.TASK_STARTING));
        }

        host.advance(Duration.ofMinutes(6));

        assertThat(tasks).isNotEmpty().extracting(SimTask::killWanted).containsOnly(!progress);
    }
}
