package io.moorage.endtoend;

import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** A local cluster with a package index, and shells that have {@code moor} and the Python client. */
final class PythonCluster implements AutoCloseable {
    static final String UV = System.getenv()
            .getOrDefault("MOORAGE_UV", AuthorShell.ROOT.resolve(".build/uv/uv").toString());

    /** Has only programs that every user can run. */
    static final String PATH = "/usr/local/bin:/usr/bin:/bin:/usr/sbin";

    final LocalCluster cluster = new LocalCluster();
    final TestWheels wheels = new TestWheels(cluster.home().resolve("index"));
    final PythonIndex index = new PythonIndex(wheels);

    PythonCluster() throws IOException {
        TestHost.install(cluster.home());
        cluster.withVariable("MOORAGE_UV", UV)
                .withVariable("PATH", PATH)
                .start("--runtime=process", "--resources=cpus:4;mem:4096;disk:1024");
    }

    /** Returns a shell in a new directory. {@code $INDEX} is the address of the index. */
    TestHost shell(String name) throws IOException {
        var directory = Files.createDirectory(cluster.home().resolve(name));
        // The directory is also the shell's home, and has the files of its output.
        Files.writeString(directory.resolve(".moorignore"), "/.moor\n/output*\n");
        return TestHost.clientOf(cluster, name)
                .with("PATH", cluster.home().resolve("moorage") + ":" + PATH)
                .with(
                        "PYTHONPATH",
                        AuthorShell.ROOT.resolve("distribution/python/src").toString())
                .with("PYTHONDONTWRITEBYTECODE", "1")
                .with("INDEX", index.address());
    }

    /** Runs a program with the Python client. It has {@code run(command, **fields)}, which returns a job's output. */
    static TestHost.Result python(TestHost shell, String program) throws IOException {
        Files.writeString(shell.home().resolve(".moor-program.py"), """
                import moorage, os, pathlib
                client = moorage.Client()
                def run(command, **fields):
                    job = client.submit(command, **fields)
                    job.wait()
                    return "".join(job.logs()).strip()
                """ + program);
        return shell.run("python3 - <.moor-program.py");
    }

    /** Returns the names in the agent's directory of environments. */
    List<String> environments() throws IOException {
        try (var entries = Files.list(cluster.agentData().resolve("work/python"))) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        }
    }

    @Override
    public void close() throws IOException {
        try (index) {
            cluster.close();
        }
    }
}
