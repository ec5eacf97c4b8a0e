package io.moorage.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The NameNode's monitor, with scripts in place of Hadoop and curl. */
class HadoopCheckpointTest {
    private static final Path HOOK = Path.of("src/main/resources/io/moorage/engines/template/hadoop/bin/hook");

    @TempDir
    private Path sandbox;

    /** Hadoop also exits with 0 if the NameNode has rejected the image. */
    @ParameterizedTest
    @CsvSource({
        "touch data/name/current/fsimage_150,Compacted 150 entries",
        "exit 0,Cannot compact",
        "exit 1,Cannot compact"
    })
    void shouldCompactALongEditLogAndReportWhetherANewImageArrived(String hadoop, String report) throws IOException {
        // given
        write("data/name/current/fsimage_0", "");
        write("conf/hdfs-site.xml", "<property><name>dfs.namenode.checkpoint.txns</name><value>100</value></property>");
        write("bin/curl", "#!/bin/sh\necho '\"TransactionsSinceLastCheckpoint\" : 150'");
        // Any other pause ends its loop, so the monitor exits after the first failure.
        write("bin/sleep", "#!/bin/sh\ntest $1 = 0.1");
        write("bin/hadoop", "#!/bin/sh\n" + hadoop);
        var builder = new ProcessBuilder(
                        "sh",
                        "-c",
                        "sh -e \"$0\" monitor 2>&1 | cat",
                        HOOK.toAbsolutePath().toString())
                .directory(sandbox.toFile());
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        sandbox.resolve("bin") + ":/usr/bin:/bin",
                        "COMPONENT",
                        "namenode",
                        "MEM",
                        "1024",
                        "CHECKPOINT_SECONDS",
                        "0.1"));

        // when
        var monitor = builder.start();

        // then
        assertThat(new String(monitor.getInputStream().readAllBytes(), UTF_8)).startsWith(report);
    }

    private void write(String path, String content) throws IOException {
        var file = sandbox.resolve(path);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, content), PosixFilePermissions.fromString("rwx------"));
    }
}
