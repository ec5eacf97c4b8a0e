package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("engines")
@Tag("root")
class HadoopTest {
    static final String PUT_WORDS = "yes 'to be or not to be' | head -n 100000 | bin/hadoop fs -put - /words";
    static final String WORD_COUNT = "bin/hadoop example wordcount /words /counts; bin/hadoop fs -cat '/counts/part*'";
    static final String COUNTS = "be\t200000\nnot\t100000\nor\t100000\nto\t200000\n";
    private static final String FAILING_JOB =
            "bin/hadoop example wordcount -Dmapreduce.map.java.opts=-unknown -Dmapreduce.map.maxattempts=1 /words /failed";

    @Test
    void shouldCountWordsThroughFaults() throws Exception {
        try (var host = OfflineHost.onHostAddress("hadoop")) {
            // given a running job
            var hadoop = host.run(Example.of("hadoop").open());
            var job = hadoop.client("resourcemanager", PUT_WORDS + "; " + WORD_COUNT);
            var apps = hadoop.endpoint("dashboard") + "/ws/v1/cluster/apps";
            job.await(
                    "a map task",
                    () -> host.get(apps).at("/apps/app/0/runningContainers").asInt() > 1);
            // Hadoop has no option to bind the shuffle service or an application master.
            var shuffle = Integer.parseInt(
                    hadoop.environment(hadoop.tasks("nodemanager").getFirst()).get("PORT_SHUFFLE"));
            assertThat(host.listenersOffAgentAddress())
                    .filteredOn(listener ->
                            !listener.loopback() && !listener.command().contains("MRAppMaster"))
                    .extracting(Listener::port)
                    .containsExactly(shuffle);

            // when
            hadoop.crash(
                    hadoop.tasks("nodemanager").getFirst(),
                    hadoop.tasks("datanode").getFirst());
            hadoop.surviveMasterRestart();

            // then
            assertThat(job.expect(0)).contains(COUNTS);
            assertThat(host.get(hadoop.endpoint("webhdfs") + "/words?op=GETFILESTATUS")
                            .at("/FileStatus/replication")
                            .asInt())
                    .isEqualTo(2);

            // and clients learn the outcome after the application masters have exited
            hadoop.client("resourcemanager", FAILING_JOB).expect(1);
            host.await(
                    "the application masters to exit",
                    () -> host.foreignProcesses().stream().noneMatch(line -> line.contains("MRAppMaster")));
            var started = host.get(hadoop.endpoint("dashboard") + "/ws/v1/cluster/info")
                    .at("/clusterInfo/id")
                    .asText();
            var status = "bin/hadoop org.apache.hadoop.mapred.JobClient -status job_%s_".formatted(started);
            assertThat(hadoop.client("resourcemanager", status + "0001").expect(0))
                    .contains("Job state: SUCCEEDED", "Map input records=100000");
            assertThat(hadoop.client("nodemanager", status + "0002").expect(0)).contains("Job state: FAILED");
            var output = hadoop.sandbox(hadoop.tasks("nodemanager").getFirst()).resolve("stdout");
            host.shell.run("moor scale hadoop nodemanager=0");
            assertThat(output).content().contains("The NodeManager is decommissioned.");
            host.shell.run("moor rm hadoop --purge --yes");
            assertThat(host.foreignProcesses()).isEmpty();
        }
    }

    @Test
    void shouldKeepFilesThroughAScaleDownARestartAndRemoval() throws Exception {
        try (var host = new OfflineHost("hadoop")) {
            // given unreplicated blocks on two DataNodes, and one file that needs both
            var example = Example.of("hadoop").with("{'components': {'nodemanager': {'instances': 0}}}");
            var hadoop = host.run(example);
            var address = hadoop.endpoint("hdfs");
            hadoop.client(
                            "namenode",
                            "seq 3000000 | bin/hadoop fs -Ddfs.replication=1 -Ddfs.blocksize=1m -put - /numbers")
                    .expect(0);
            assertThat(hadoop.client("namenode", "bin/hadoop dfsadmin -printTopology")
                            .expect(0))
                    .containsPattern("Rack: /[0-9.]+\\s");
            var leaving = hadoop.sandbox(hadoop.tasks("datanode").getLast());
            hadoop.client("namenode", "echo twice | bin/hadoop fs -put - /replicated")
                    .expect(0);
            assertThat(host.shell.run("find %s/data/ -name 'blk_*'".formatted(leaving)))
                    .isNotEmpty();

            // when
            var scaling = host.shell.start("moor scale hadoop datanode=1");
            scaling.await(
                    "the cause of the delay",
                    () -> Files.readString(scaling.log()).contains("dfs.replication"));
            hadoop.client("namenode", "bin/hadoop fs -setrep 1 /").expect(0);
            scaling.expect(0);
            hadoop.crash(hadoop.tasks("namenode").getFirst());
            assertThat(host.shell.run("moor rm hadoop")).contains("--purge");
            assertThat(host.foreignProcesses()).isEmpty();
            host.run(example.with("{'components': {'datanode': {'instances': 1}}}"));

            // then
            assertThat(hadoop.endpoint("hdfs")).isEqualTo(address);
            assertThat(hadoop.client("namenode", "bin/hadoop fs -cat /numbers | cksum")
                            .expect(0))
                    .contains(host.shell.run("seq 3000000 | cksum"));

            // and a NameNode that has lost its metadata is not formatted again
            var namenode = hadoop.tasks("namenode").getFirst();
            host.shell.run("rm -r %s/data/name".formatted(hadoop.sandbox(namenode)));
            host.processes(namenode).forEach(ProcessHandle::destroyForcibly);
            host.await(
                    "the error", () -> hadoop.report().path("message").asText().contains("will not be reformatted"));
            assertThat(host.shell.run("moor rm hadoop --purge --yes"))
                    .containsPattern("(?s)(Destroyed volume 'hadoop--datanode-.*){2}");
        }
    }
}
