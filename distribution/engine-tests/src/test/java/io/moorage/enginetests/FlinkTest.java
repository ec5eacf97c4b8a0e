package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("engines")
@Tag("root")
class FlinkTest {
    static final String RUNNING_SUM = "bin/submit RunningSum.java <" + Shell.ROOT.resolve("examples/RunningSum.java");

    @Test
    void shouldKeepAStreamsStateThroughRescalingAndFaults() throws Exception {
        try (var host = new OfflineHost("flink")) {
            // given a stream that has state
            var flink = host.run(Example.of("flink")
                    .with(
                            "{'config': {'conf/config.yaml': {'execution.checkpointing.interval': '2s', 'execution.checkpointing.dir': '%s'}}}"
                                    .formatted(host.file("checkpoints").toUri())));
            var brake = Files.createFile(host.file("brake"));
            var job = flink.client("jobmanager", RUNNING_SUM + " 1000000 " + brake);
            var jobs = flink.endpoint("dashboard") + "/jobs";
            job.await(
                    "the job",
                    () -> host.get(jobs).at("/jobs/0/status").asText().equals("RUNNING"));
            var stream = jobs + "/" + host.get(jobs).at("/jobs/0/id").asText();
            job.await(
                    "a checkpoint",
                    () -> host.get(stream + "/checkpoints")
                                    .at("/counts/completed")
                                    .asInt()
                            > 1);
            assertThat(host.get(stream).at("/vertices/1/parallelism").asInt()).isEqualTo(1);

            // when
            host.shell.run("moor scale flink 2");
            job.await(
                    "rescaling",
                    () -> host.get(stream).at("/vertices/1/tasks/RUNNING").asInt() == 2);
            assertThat(host.shell.run("ss -Hltn").lines()).allMatch(line -> line.contains("127.0.0.1"));
            long crashedAt = System.currentTimeMillis();
            flink.crash(flink.tasks("taskmanager").getFirst());
            flink.surviveMasterRestart();
            job.await(
                    "a restore",
                    () -> host.get(stream + "/checkpoints")
                                    .at("/latest/restored/restore_timestamp")
                                    .asLong()
                            > crashedAt);
            Files.delete(brake);

            // then
            assertThat(job.expect(0)).contains("sum=500000500000");
            host.shell.run("moor rm flink");
            assertThat(host.foreignProcesses()).isEmpty();
        }
    }
}
