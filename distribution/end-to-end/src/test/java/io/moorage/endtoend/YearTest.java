package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster from {@code moor setup} that nobody looks after. The README explains how to debug a phase. */
@Tag("full")
@Tag("soak")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("registry")
@Tag("pebble")
@Tag("faketime")
class YearTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final List<Throwable> failures = new ArrayList<>();

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void shouldRenewEverythingSurvive400DaysAndReturnFromTheStore() throws Throwable {
        var site = new YearSite(directory);
        var cluster = new YearCluster(site);
        var team = new YearTeam(site);
        try {
            site.start(Duration.ofSeconds(90));
            phase("setup", cluster::start);
            phase("workloads", team::start);
            phase("renewals", new YearRenewals(site, cluster, team)::run);
            phase("clock steps", new YearClockSteps(site, cluster, team)::run);
            phase("restore", new YearRestore(site, cluster, team)::run);
            phase("logs", cluster.services()::assertCleanLogs);
            assertThat(failures).isEmpty();
        } finally {
            cluster.services().stop();
            site.stop();
        }
    }

    private void phase(String name, Executable body) throws Throwable {
        System.out.printf("%s Phase '%s' in %s%n", Instant.now(), name, directory);
        try {
            body.execute();
        } catch (Exception | AssertionError failure) {
            failures.add(failure);
            switch (System.getenv("MOORAGE_YEAR_DEBUG") == null ? "stop" : awaitDecision(failure)) {
                case "repeat" -> phase(name, body);
                case "continue" -> {}
                default -> throw failure;
            }
        }
    }

    private String awaitDecision(Throwable failure) throws IOException {
        var file = directory.resolve("next");
        failure.printStackTrace(System.out);
        System.out.printf("The cluster stays up. Write 'repeat', 'continue' or 'stop' into %s.%n", file);
        Await.atMost(Duration.ofHours(1))
                .until("a decision", () -> file.toFile().length() > 0);
        var decision = Files.readString(file).strip();
        Files.delete(file);
        return decision;
    }
}
