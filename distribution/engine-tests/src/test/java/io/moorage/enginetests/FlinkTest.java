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
        try (var host = new OfflineHost("flink", "hadoop")) {
            // given a stream that has its state in S3, and a file system that only Hadoop's jars can reach
            var store = ObjectStore.start(host);
            var hadoop = Example.of("hadoop").installation();
            var flink = host.run(store.configure(Example.of("flink"))
                    .with("""
                    {'env': {'HADOOP_CLASSPATH': '%s/lib/*'},
                     'config': {'conf/config.yaml': {
                       'execution.checkpointing.interval': '2s',
                       'flink.hadoop.fs.viewfs.mounttable.host.link./saved': '%s'}}}""".formatted(hadoop, host.file("saved").toUri())));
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
            assertThat(host.get(stream + "/checkpoints")
                            .at("/latest/restored/external_path")
                            .asText())
                    .startsWith("s3://");
            assertThat(store.list()).contains("/_metadata");
            job.await(
                    "running tasks",
                    () -> host.get(stream).at("/vertices/1/tasks/RUNNING").asInt() == 2);
            flink.client(
                            "jobmanager",
                            "bin/flink savepoint %s viewfs://host/saved/points"
                                    .formatted(host.get(stream).path("jid").asText()))
                    .expect(0);
            assertThat(host.file("saved")).isDirectoryRecursivelyContaining("glob:**/_metadata");
            Files.delete(brake);

            // then
            assertThat(job.expect(0)).contains("sum=500000500000");
            host.shell.run("moor rm flink");
            store.stop();
            assertThat(host.foreignProcesses()).isEmpty();
        }
    }
}
