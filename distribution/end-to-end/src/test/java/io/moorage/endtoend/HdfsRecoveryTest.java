package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team's HDFS returns from a snapshot of its metadata after the NameNode's host is destroyed. */
@Tag("full")
@Tag("engines")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("restic")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class HdfsRecoveryTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private MultiHostCluster cluster;
    private TestHost team;

    @AfterEach
    void stop() throws Exception {
        cluster.stop();
    }

    @Test
    void shouldKeepTheFilesOfTheLastSnapshot() throws Exception {
        // given a NameNode on the first agent, and a file from before its snapshot and one from after it
        cluster = new MultiHostCluster(directory);
        cluster.configure("--resources 'cpus:4;mem:8192;disk:8192'", "");
        cluster.startWithOneMaster("--archive " + Files.createDirectory(directory.resolve("store")));
        cluster.operator().await("moor agents", "node1", "node2");
        cluster.agents().forEach(agent -> agent.output("moor plugin install firewall"));
        team = cluster.team();
        define();
        cluster.operator().output("moor deactivate node2");
        team.output("moor run --detach hdfs.yaml --var DATANODES=0");
        team.await("moor describe hdfs", "hdfs.namenode-0");
        cluster.operator().output("moor reactivate node2");
        team.output("moor run --timeout 220 hdfs.yaml --var DATANODES=1");
        hadoop("seq 300000 | bin/hadoop fs -Ddfs.blocksize=1m -put - /before");
        var volume = find(team.output("moor volume list"), "hdfs-namenode-\\w+");
        team.output("moor volume snapshot " + volume);
        hadoop("echo lost | bin/hadoop fs -put - /after");

        // when
        cluster.destroy(cluster.agents().getFirst());
        System.out.println(cluster.operator().output("moor mark-gone --yes node1"));
        Outages.AWAIT_LONG.until(
                "the NameNode runs on the other agent",
                () -> team.output("moor describe hdfs"),
                described -> Pattern.compile("namenode +running .*node2")
                        .matcher(described)
                        .find());
        // HDFS has found a block that is newer than its metadata, and waits for the loss to be accepted.
        var namenode = namenode();
        team.await("moor exec %s -- bin/hadoop dfsadmin -report".formatted(namenode), "generation stamps in future");
        hadoop("bin/hadoop dfsadmin -safemode forceExit");
        team.output("moor run --timeout 220 hdfs.yaml --var DATANODES=1");

        // then
        assertThat(hadoop("bin/hadoop fs -cat /before | cksum")).contains(team.output("seq 300000 | cksum"));
        assertThat(hadoop("echo new | bin/hadoop fs -put - /new; bin/hadoop fs -ls /; bin/hadoop fs -cat /new"))
                .contains("/before", "/new", "\nnew\n")
                .doesNotContain("/after");
    }

    private void define() throws Exception {
        var jars = MavenJars.download(
                "hdfs-3.4.2",
                Stream.of("common", "hdfs", "hdfs-client")
                        .map("org.apache.hadoop:hadoop-%s:3.4.2"::formatted)
                        .toArray(String[]::new));
        var home = cluster.shared().resolve("hadoop");
        team.output("mkdir %1$s; cp -r %2$s %1$s/lib".formatted(home, jars));
        Files.writeString(team.home().resolve("hdfs.yaml"), """
                moorage: 1
                kind: engine
                id: hdfs
                template: hadoop
                home: %s
                env: {JAVA_TOOL_OPTIONS: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC}
                config:
                  conf/hdfs-site.xml: {dfs.replication: 1}
                components:
                  namenode: {volumes: {data: {size: 256MiB}}}
                  datanode:
                    instances: ${var.DATANODES}
                    volumes: {data: {size: 256MiB}}
                    constraints: [[hostname, IS, node2]]
                  resourcemanager: {command: exec sleep 3600, ready: "", monitor: "", mem: 64MiB}
                  nodemanager: {instances: 0}
                """.formatted(home));
    }

    private String hadoop(String script) {
        return team.output("moor exec %s -- sh -ec '%s'".formatted(namenode(), script));
    }

    private String namenode() {
        return find(team.output("moor describe hdfs"), "hdfs\\.namenode-\\S+(?= +namenode +running)");
    }

    private static String find(String text, String pattern) {
        var matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as(text).isTrue();
        return matcher.group();
    }
}
