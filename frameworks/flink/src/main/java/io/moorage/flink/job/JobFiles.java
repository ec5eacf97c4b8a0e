package io.moorage.flink.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.flink.client.Json;
import io.moorage.flink.client.Masters;
import io.moorage.flink.recovery.Run;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.checkpoint.Checkpoints;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.util.FileUtils;
import org.apache.flink.util.InstantiationUtil;

/** The compiled versions, checkpoints and savepoints of a definition's job, below one directory that survives every host. */
record JobFiles(Path root) {
    private static final String METADATA = "_metadata";

    /** Returns the location of a compiled version. It contains the secrets that the job has read, so it depends on them. */
    String version(String digest, List<String> secrets) throws IOException {
        var name = secrets.isEmpty()
                ? digest
                : UUID.nameUUIDFromBytes(
                                Json.write(List.of(salt(), digest, secrets)).getBytes(UTF_8))
                        .toString();
        return new Path(root, "versions/" + name).toString();
    }

    /** More users can read a version's name than these files, so the name must not help to guess a secret. */
    private String salt() throws IOException {
        var file = new Path(root, "salt");
        if (!root.getFileSystem().exists(file)) {
            try (var out = root.getFileSystem().create(file, FileSystem.WriteMode.OVERWRITE)) {
                out.write(UUID.randomUUID().toString().getBytes(UTF_8));
            }
        }
        return Masters.text(root.getFileSystem().open(file));
    }

    Path checkpoints() {
        return new Path(root, "checkpoints");
    }

    Path savepoints(String jobId) {
        return new Path(root, "savepoints/" + jobId);
    }

    boolean isStored(String version) throws IOException {
        return root.getFileSystem().exists(new Path(version, "stored"));
    }

    /** Compiles the task's job and stores it. Returns an error message if the job is invalid. */
    Optional<String> compile(JobSettings job, String version) throws IOException, InterruptedException {
        var local = Files.createTempDirectory("compile");
        try {
            var error = runCompiler(job, local);
            if (error.isEmpty()) {
                var jars = job.jars();
                for (int number = 0; number < jars.size(); number++) {
                    copy(new Path(jars.get(number).toUri()), new Path(version, number + ".jar"));
                }
                copy(new Path(local.resolve(JobCompiler.PLAN).toUri()), new Path(version, JobCompiler.PLAN));
                root.getFileSystem()
                        .create(new Path(version, "stored"), FileSystem.WriteMode.OVERWRITE)
                        .close();
            }
            return error;
        } finally {
            FileUtils.deleteDirectoryQuietly(local.toFile());
        }
    }

    private Optional<String> runCompiler(JobSettings job, java.nio.file.Path local)
            throws IOException, InterruptedException {
        var classPath = new StringJoiner(File.pathSeparator).add(System.getProperty("java.class.path"));
        job.jars().stream().skip(job.isSql() ? 0 : 1).forEach(jar -> classPath.add(jar.toString()));
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(
                "-cp",
                classPath.toString(),
                JobCompiler.class.getName(),
                local.toString(),
                checkpoints().toString()));
        var process = new ProcessBuilder(command).inheritIO().start();
        if (!process.waitFor(job.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
            process.destroyForcibly();
            return Optional.of("Its program did not execute a job within 'job.timeout'.");
        }
        if (Files.exists(local.resolve(JobCompiler.ERROR))) {
            return Optional.of(Files.readString(local.resolve(JobCompiler.ERROR)));
        }
        return Files.exists(local.resolve(JobCompiler.PLAN))
                ? Optional.empty()
                : Optional.of(
                        "Its program exited with code %d before it executed a job.".formatted(process.exitValue()));
    }

    /** Downloads a version's jars into a local directory, and returns its graph. */
    JobGraph load(String version, java.nio.file.Path local) throws IOException {
        var plan = new Path(version, JobCompiler.PLAN);
        try (var in = plan.getFileSystem().open(plan)) {
            JobGraph graph = InstantiationUtil.deserializeObject(in, JobFiles.class.getClassLoader());
            var jars = children(new Path(version)).stream()
                    .filter(file -> file.getName().endsWith(".jar"))
                    .count();
            for (int number = 0; number < jars; number++) {
                var copy = new Path(local.resolve(number + ".jar").toUri());
                copy(new Path(version, number + ".jar"), copy);
                graph.addJar(copy);
            }
            return graph;
        } catch (ClassNotFoundException e) {
            throw new IOException("Cannot read the compiled job.", e);
        }
    }

    /** Returns the savepoint with which a job has been stopped. It counts even if Flink failed to report it. */
    Optional<Run.Snapshot> savepoint(String jobId) throws IOException {
        var found = new ArrayList<Run.Snapshot>();
        for (var directory : children(savepoints(jobId))) {
            try (var in = new DataInputStream(directory.getFileSystem().open(new Path(directory, METADATA)))) {
                long id = Checkpoints.loadCheckpointMetadata(in, JobFiles.class.getClassLoader(), directory.toString())
                        .getCheckpointId();
                found.add(new Run.Snapshot(id, directory.toString(), 0));
            } catch (FileNotFoundException incomplete) {
                // A savepoint without its metadata has committed nothing.
            }
        }
        return found.stream().max(Comparator.comparingLong(Run.Snapshot::id));
    }

    /** Deletes what a run with a checkpoint of its own no longer needs. Its savepoint is kept until the next one. */
    void deleteOlderThan(Run run) throws IOException {
        var point = run.start().point();
        deleteExcept(checkpoints(), run.jobId());
        deleteExcept(new Path(root, "versions"), point.version());
        if (point.snapshot().startsWith(new Path(root, "savepoints") + "/")) {
            deleteExcept(new Path(root, "savepoints"), point.snapshot());
        }
    }

    private static void deleteExcept(Path directory, String kept) throws IOException {
        for (var child : children(directory)) {
            if (!kept.contains(child.getName())) {
                child.getFileSystem().delete(child, true);
            }
        }
    }

    private static List<Path> children(Path directory) throws IOException {
        var files = directory.getFileSystem();
        return files.exists(directory)
                ? Stream.of(files.listStatus(directory))
                        .map(child -> new Path(directory, child.getPath().getName()))
                        .toList()
                : List.of();
    }

    private static void copy(Path source, Path target) throws IOException {
        try (var in = source.getFileSystem().open(source);
                var out = target.getFileSystem().create(target, FileSystem.WriteMode.OVERWRITE)) {
            in.transferTo(out);
        }
    }
}
