package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.Fault;
import io.moorage.testing.LocalCluster;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Damaged data" in docs/operate/recovery.md, while a task uses a volume that the registry has lost. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
@Tag("system")
class DamagedRegistryTest {
    private static final String APP = """
            {"id": "db", "role": "shop", "cpus": 0.1, "mem": 16, "cmd": "echo $$ >>data/starts; exec sleep 600",
             "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}""";

    @Test
    void shouldKeepTheTaskAndItsVolumeThroughEachKindOfDamage(@TempDir Path copies) throws Exception {
        try (var cluster = LocalCluster.masterAndAgent("--runtime=process", "--resources=cpus:1;mem:256;disk:100")) {
            // given a copy of the master's directory and a backup, both older than the app
            var data = cluster.data().resolve("master");
            var backup = copies.resolve("backup");
            cluster.run("backup", backup.toString(), "--master", cluster.address());
            cluster.master().killHard();
            shell(copies, "cp -a '%s' old".formatted(data));
            cluster.master().startAgain();
            cluster.await("the cluster is ready", cluster::ready);
            cluster.services().create(APP);
            var starts = cluster.sandbox(
                            cluster.services().awaitRunning("db", 1).first())
                    .resolve("data/starts");
            var pid = Await.until(
                    "the task writes",
                    () -> Files.exists(starts) ? Files.readString(starts) : "",
                    text -> !text.isEmpty());
            var volume = starts.toRealPath();

            // when the whole directory returns, as from a snapshot of the disk
            cluster.master().killHard();
            shell(copies, "rm -r '%1$s'; cp -a old '%1$s'".formatted(data));
            cluster.master().startAgain();

            // then the agent's report starts the hold
            cluster.await(
                    "the report names the agent",
                    () -> report(cluster).contains("has seen changes that the registry lacks"));

            // when only the registry returns
            cluster.master().killHard();
            shell(copies, "rm -r '%1$s/registry'; cp -a old/registry '%1$s'".formatted(data));
            Fault.REGISTRY_ROLLED_BACK.record();
            cluster.master().startAgain();

            // then the master restores it by itself
            cluster.await("the agent is adopted", () -> report(cluster).contains("which the backup lacks"));
            assertThat(cluster.master().output()).contains("lacks changes that this master has acknowledged");

            // when the log is corrupt
            cluster.master().killHard();
            shell(
                    data,
                    "printf XXXX | dd of=$(find registry -name 'log_*' | sort | head -n 1) bs=1 seek=20 conv=notrunc");
            Fault.REGISTRY_DAMAGED.record();
            cluster.master().startAgain();
            assertThat(cluster.master().exitCode()).isNotZero();
            assertThat(cluster.master().output()).contains("is corrupt", "moor restore BACKUP --data DIR");
            Files.move(data, cluster.data().resolve("damaged"));
            var key = copies.resolve("recovery.key");
            RecoveryKey.of(ClusterSecret.read(cluster.data().resolve("damaged/secret")))
                    .writeTo(key);
            cluster.run("restore", backup.toString(), "--data", data.toString(), "--recovery-key", key.toString());
            cluster.master().startAgain();
            cluster.await("the agent is adopted", () -> report(cluster).contains("which the backup lacks"));

            // then
            assertThat(ProcessHandle.of(Long.parseLong(pid.strip()))).isPresent();
            assertThat(volume).hasContent(pid);

            // when the app is created again, and the restore confirmed
            cluster.await("the cluster is ready", cluster::ready);
            cluster.run("restore", "--allow-edits", "--master", cluster.address());
            cluster.services().create(APP);
            var code = cluster.api()
                    .post("/moorage/v1/restore/report", "")
                    .path("code")
                    .asText();
            cluster.run("restore", "--confirm", code, "--master", cluster.address());

            // then it runs on its data
            cluster.await(
                    "the app starts again", () -> Files.readAllLines(volume).size() == 2);

            // when the agent's journal is corrupt
            cluster.agent().killHard();
            shell(
                    cluster.agentData(),
                    "for file in journal/segment-*; do printf XXXX | dd of=$file bs=1 seek=200 conv=notrunc; done");
            Fault.JOURNAL_DAMAGED.record();
            cluster.agent().startAgain();

            // then it keeps its ID and its volume
            cluster.await(
                    "the agent has recovered",
                    () -> cluster.agent().output().contains("are corrupt") && cluster.ready());
            cluster.services().awaitRunning("db", 1);
            assertThat(cluster.api().require("/moorage/v1/state").path("agents"))
                    .hasSize(1);
            assertThat(volume).content().startsWith(pid);
        }
    }

    private static String report(LocalCluster cluster) {
        return cluster.api().has("/moorage/v1/ready")
                ? cluster.api().post("/moorage/v1/restore/report", "").toString()
                : "";
    }

    private static void shell(Path directory, String script) throws Exception {
        var process = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
