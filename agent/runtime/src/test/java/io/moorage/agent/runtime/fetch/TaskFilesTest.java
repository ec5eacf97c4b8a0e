package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.api.AgentId;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskFilesTest {
    private static final ContainerId ID = new ContainerId("c");
    private static final ContainerEvent.Exited SUCCESS = new ContainerEvent.Exited(ID, new ExitStatus.Exited(0), "");

    private final TaskOutputs outputs = new TaskOutputs(HostUsers.agentAlone(), 1 << 20);

    @TempDir
    private Path producer;

    @TempDir
    private Path consumer;

    @Test
    void shouldTransferOnlyDeclaredFilesWithTheirModesAndLinks() throws Exception {
        var dist = Files.createDirectories(producer.resolve("dist/empty")).resolveSibling("");
        Files.setPosixFilePermissions(
                Files.writeString(dist.resolve("app"), "x".repeat(70_000)),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createSymbolicLink(dist.resolve("link"), Path.of("app"));
        Files.writeString(producer.resolve("--a b"), "odd");
        Files.writeString(producer.resolve("private"), "");

        assertThat(outputs.archive(producing("dist", "--a b"), SUCCESS)).isEqualTo(SUCCESS);
        extract(true, Long.MAX_VALUE);

        assertThat(consumer.resolve("in/dist/app")).isExecutable().hasSize(70_000);
        assertThat(consumer.resolve("in/dist/link")).isSymbolicLink();
        assertThat(consumer.resolve("in/dist/empty")).isEmptyDirectory();
        assertThat(consumer.resolve("in/--a b")).hasContent("odd");
        assertThat(consumer.resolve("in/private")).doesNotExist();
    }

    @Test
    void shouldTransferTheTargetOfAnOutputThatIsALink() throws Exception {
        var run = Files.createDirectory(producer.resolve("run[1].*"));
        Files.writeString(run.resolve("model"), "m");
        Files.createSymbolicLink(run.resolve("outside"), consumer);
        Files.createSymbolicLink(producer.resolve("latest"), run.getFileName());
        Files.createSymbolicLink(producer.resolve("a&b,c;d"), Path.of("latest/model"));
        Files.createSymbolicLink(producer.resolve("absolute"), run);
        Files.createSymbolicLink(Files.createDirectory(producer.resolve("dist")).resolve("up"), Path.of("../latest"));
        Files.createSymbolicLink(producer.resolve("parent"), Path.of("."));

        var task = producing("latest", "a&b,c;d", "absolute", "dist/up", "latest/model", "parent/latest/model");
        assertThat(outputs.archive(task, SUCCESS)).isEqualTo(SUCCESS);
        extract(true, Long.MAX_VALUE);

        for (var file : List.of("latest/model", "a&b,c;d", "absolute/model", "dist/up/model", "parent/latest/model")) {
            assertThat(consumer.resolve("in/" + file)).hasContent("m");
        }
        assertThat(consumer.resolve("in/latest/outside")).isSymbolicLink();
        assertThat(consumer.resolve("in").resolve(run.getFileName())).doesNotExist();
        assertThat(outputs.archive(producing("dist", "dist/up"), SUCCESS).message())
                .contains("declare only one of them");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OUTSIDE", "OUTSIDE/file", "../NAME/file", "hop", "hop/", "missing", "out", ".", "a\\056"})
    void shouldFailATaskWhoseOutputLinksToNothingInItsSandbox(String target) throws Exception {
        Files.writeString(consumer.resolve("file"), "outside");
        Files.writeString(producer.resolve("a\\056"), "");
        Files.createSymbolicLink(producer.resolve("hop"), consumer);
        var text = target.replace("OUTSIDE", consumer.toString())
                .replace("NAME", consumer.getFileName().toString());
        // Java would drop a trailing slash.
        var link = new ProcessBuilder("ln", "-s", text, producer.resolve("out").toString());
        assertThat(link.start().waitFor()).isZero();

        var exit = outputs.archive(producing("out"), SUCCESS);

        assertThat(exit.exit()).isEqualTo(new ExitStatus.Exited(1));
        assertThat(exit.message()).contains("'out'", "target is not in the sandbox");
        assertThat(producer.resolve(TaskFiles.ARCHIVE)).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"missing, does not exist", "link/file, symbolic link", "large, limit of 1 MiB"})
    void shouldFailASuccessfulTaskWhoseOutputCannotBeSaved(String path, String cause) throws Exception {
        Files.writeString(consumer.resolve("file"), "outside");
        Files.createSymbolicLink(producer.resolve("link"), consumer);
        Files.write(producer.resolve("large"), new byte[2 << 20]);

        var exit = outputs.archive(producing(path), SUCCESS);

        assertThat(exit.exit()).isEqualTo(new ExitStatus.Exited(1));
        assertThat(exit.message()).contains(cause);
        assertThat(producer.resolve(TaskFiles.ARCHIVE)).doesNotExist();
    }

    @Test
    void shouldKeepTheExitCodeAndTheExistingOutputsOfAFailedTask() throws Exception {
        var failure = new ContainerEvent.Exited(ID, new ExitStatus.Exited(7), "");
        Files.writeString(producer.resolve("report"), "failed");

        assertThat(outputs.archive(producing("missing", "report"), failure)).isEqualTo(failure);
        extract(false, Long.MAX_VALUE);

        assertThat(consumer.resolve("in/report")).hasContent("failed");
    }

    @Test
    void shouldOmitOnlyAnOptionalInputThatIsWhollyLost() throws Exception {
        Files.write(producer.resolve("file"), new byte[400_000]);
        outputs.archive(producing("file"), SUCCESS);

        extract(false, 0);

        assertThat(consumer).isEmptyDirectory();
        assertThatThrownBy(() -> extract(true, 0)).hasMessage("the outputs of task 'build' are lost");
        assertThatThrownBy(() -> extract(false, 200_000)).hasMessage("the outputs of task 'build' are lost");
    }

    @Test
    void shouldFailATaskWhoseInputIsDamaged() throws Exception {
        Files.write(producer.resolve("file"), new byte[20_000]);
        outputs.archive(producing("file"), SUCCESS);
        var bytes = Files.readAllBytes(producer.resolve(TaskFiles.ARCHIVE));
        bytes[5_000]++;
        Files.write(producer.resolve(TaskFiles.ARCHIVE), bytes);

        assertThatThrownBy(() -> extract(false, Long.MAX_VALUE)).hasMessageContaining("damaged");
    }

    private void extract(boolean required, long lostAt) throws Exception {
        var bytes = Files.readAllBytes(producer.resolve(TaskFiles.ARCHIVE));
        var inputs = new TaskInputs();
        inputs.connect((container, position) -> new FilterInputStream(new ByteArrayInputStream(bytes)) {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                if (bytes.length - in.available() >= lostAt) {
                    throw new NoSuchFileException("input");
                }
                return in.read(target, offset, Math.min(length, 4096));
            }
        });
        var input = new TaskFiles.Input(new AgentId("a"), new TaskId("build"), "in", required);
        inputs.extractAll(container(consumer, new TaskFiles(List.of(input), List.of())), Optional.empty());
    }

    @Test
    void shouldArchiveTheOptionalOutputsThatExist() throws Exception {
        Files.writeString(producer.resolve("shard"), "1");
        var task = producing("shard", "missing").task().toBuilder()
                .labels(new TreeMap<>(Map.of(TaskFiles.OPTIONAL_LABEL, "true")))
                .build();
        var container = new ContainerConfig(ID, new FrameworkId("f"), task, producer.toString(), new TreeMap<>(), "");

        assertThat(outputs.archive(container, SUCCESS)).isEqualTo(SUCCESS);

        extract(true, Long.MAX_VALUE);
        assertThat(consumer.resolve("in/shard")).hasContent("1");
    }

    private ContainerConfig producing(String... paths) {
        return container(producer, new TaskFiles(List.of(), List.of(paths)));
    }

    private static ContainerConfig container(Path sandbox, TaskFiles files) {
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .files(Optional.of(files))
                .build();
        return new ContainerConfig(ID, new FrameworkId("f"), task, sandbox.toString(), new TreeMap<>(), "");
    }
}
