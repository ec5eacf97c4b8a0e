package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs directories and files as applications against a real master. */
@EnabledOnOs(OS.LINUX)
@Tag("system")
class DirectoryEndToEndTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private static final String SERVICE =
            "{moorage: 1, kind: service, id: %s, command: exec sleep 600, cpus: 0.01, mem: 16MiB%s}\n";

    private final LocalCluster up = SHARED.cluster();
    private final Terminal moor = Terminal.at(up);

    @TempDir
    Path directory;

    @Test
    void shouldAdoptADirectoryWithoutARestartAndLeaveNothingOnceItsGroupIsRemoved() throws IOException {
        // given the workloads of a directory, as earlier releases stored them
        for (var id : new String[] {"former/kept", "former/old"}) {
            moor.succeed("run", write("a.yaml", SERVICE.formatted(id, ", source: former")), "--watch", "0s");
        }
        var task = taskOf("former/kept");

        // when
        write("a.yaml", SERVICE.formatted("former/kept", ""));
        var output = moor.succeed("run", directory.toString(), "--source", "former", "--prune");

        // then
        assertThat(output).contains("Pruned service:/former/old.", "Release 2 of application:former succeeded.");
        assertThat(taskOf("former/kept")).isNotEmpty().isEqualTo(task);
        assertThat(moor.succeed("run", directory.toString(), "--source", "former", "--check"))
                .contains("No changes.");
        assertThat(moor.succeed("rm", "former")).contains("Removed group /former.");
        up.await("the application is gone", () -> !moor.succeed("ps").contains("former"));
    }

    @Test
    void shouldLetPlainFilesShareWorkloadsAndCreateThemBeforeDetaching() throws IOException {
        var text = SERVICE.formatted("plain/a", ", instances: 0") + "---\n"
                + SERVICE.formatted("plain/b", ", instances: 0");

        assertThat(moor.succeed("run", write("one.yaml", text), "--detach"))
                .contains("Created service:/plain/a.", "Created service:/plain/b.");

        assertThat(moor.succeed("run", write("two.yaml", text.replace("600", "601"))))
                .contains("Updated service:/plain/a.")
                .containsPattern("Release 1 of application:two-\\w{6} succeeded");
        moor.succeed("rm", "/plain/");
    }

    private String taskOf(String id) {
        return moor.master()
                .get("/moorage/v1/workloads/service/" + id)
                .json()
                .at("/tasks/0/id")
                .asText();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }
}
