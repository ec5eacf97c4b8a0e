package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the Python client with pip, and runs its own tests against a cluster with TLS. */
@Tag("gate")
@Tag("python")
class PythonPackageTest {
    private static final Path PROJECT = AuthorShell.ROOT.resolve("distribution/python");

    @TempDir
    private Path directory;

    @Test
    void shouldPassItsTestsAfterAnInstallation() throws Exception {
        run(Map.of(), "python3", "-m", "venv", "venv");
        run(
                Map.of(),
                directory + "/venv/bin/pip",
                "install",
                "--target=site",
                PROJECT.toString(),
                "cloudpickle==3.1.1");
        assertThat(directory.resolve("site/moorage/py.typed")).exists();

        try (var cluster = new LocalCluster()) {
            cluster.run("cluster", "init");
            cluster.start(
                    "--cluster-secret=" + cluster.home().resolve(".moor/cluster.secret"),
                    "--switch-user=false", // Tasks use the test's interpreter and directories.
                    "--bundle-max=16MB",
                    "--resources=cpus:2;mem:1024;disk:1024");
            cluster.run("token", "create", "ann", "--admin", "--save");

            // Tasks use the same interpreter, but do not get this PYTHONPATH.
            var report = run(
                    Map.of(
                            "HOME",
                            cluster.home().toString(),
                            "LC_ALL",
                            "C.UTF-8",
                            "PYTHONPATH",
                            directory + "/site",
                            "MOOR_COMMAND",
                            String.join("\n", MoorProcess.command(List.of(), List.of()))),
                    directory + "/venv/bin/python",
                    "-B",
                    "-m",
                    "unittest",
                    "discover",
                    "-s",
                    PROJECT + "/tests");

            assertThat(report).containsPattern("Ran [1-9]\\d+ tests").endsWith("\nOK\n");
        }
    }

    private String run(Map<String, String> variables, String... command) throws Exception {
        var environment = new HashMap<>(System.getenv());
        environment.keySet().removeIf(name -> name.startsWith("MOOR_"));
        environment.putAll(variables);
        var result = UnpackedArchive.execute(environment, directory, command);
        assertThat(result.exitCode()).as(result.output() + result.errors()).isZero();
        return result.errors();
    }
}
