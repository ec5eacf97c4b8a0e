package io.moorage.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Runs batch jobs in custom executors, with the promises of {@link SoakJobs}. No executor may outlive its job. */
final class SoakExecutors implements SoakActivity {
    private final SoakJobs jobs;
    private final Path program;
    private final Path runs;
    private int submitted;

    SoakExecutors(ClusterApi api, Path directory) throws IOException {
        program = directory.resolve("executor.py");
        runs = directory.resolve("executor-runs");
        jobs = new SoakJobs(api, new RunLog(runs));
        try (var source = Objects.requireNonNull(getClass().getResourceAsStream("/soak-executor.py"))) {
            Files.copy(source, program);
        }
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Override
    public void start() {
        step();
    }

    @Override
    public void step() {
        var id = "executor" + submitted++;
        jobs.submit(id, """
                "array": 1, "executor": "%s", "command": "%s %s"
                """.formatted(program, runs, id), List.of(id + "/0"));
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(11);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        var finished = jobs.verify(damage);
        Outages.AWAIT_LONG.until(
                "the executors of %s exit".formatted(finished),
                this::runningJobs,
                running -> Collections.disjoint(running, finished));
    }

    private List<String> runningJobs() {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().arguments().stream())
                .map(List::of)
                .filter(arguments -> arguments.contains(program.toString()))
                .map(List::getLast)
                .toList();
    }

    @Override
    public String summary() {
        return jobs.summary("custom executor");
    }
}
