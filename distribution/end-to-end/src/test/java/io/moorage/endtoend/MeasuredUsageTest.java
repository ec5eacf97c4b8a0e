package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.moorage.cli.client.Json;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Compares {@code moor top} and {@code moor usage} with tasks whose use is known. */
@Tag("full")
@Tag("scenarios")
@EnabledOnOs(OS.LINUX)
class MeasuredUsageTest {
    /** Holds 100 MiB besides the interpreter, and burns 0.1 CPUs by its own CPU clock. */
    private static final String BURNER = """
            exec python3 -c '
            import time
            held = b"x" * (100 << 20)
            start, spent = time.monotonic(), time.process_time()
            while True:
                while time.process_time() - spent < 0.1 * (time.monotonic() - start): sum(range(5000))
                time.sleep(0.1)
            '""";

    @TempDir
    private Path home;

    @Test
    void shouldReportKnownUseAndKeepItThroughACrash() throws Exception {
        try (var cluster = LocalCluster.masterAndAgent("--runtime", "process", "--resources", "cpus:4;mem:4096")) {
            // given
            var start = Instant.now();
            cluster.services()
                    .create(Json.object()
                            .put("id", "/shop/burner")
                            .put("cmd", BURNER)
                            .put("instances", 2)
                            .put("cpus", 1)
                            .put("mem", 512)
                            .toString());
            cluster.services()
                    .create(Json.object()
                            .put("id", "/brief")
                            .put("cmd", "sleep 1; exit 1")
                            .put("cpus", 0.5)
                            .put("backoffSeconds", 300)
                            .toString());
            cluster.awaitPresent(
                    "a size is suggested",
                    () -> Optional.ofNullable(cluster.api()
                            .require("/moorage/v1/usage/oversized")
                            .path("items")
                            .get(0)));

            // then
            var current = Json.read(moor(cluster, "top", "workloads", "--json")).at("/items/0");
            assertThat(current.at("/used/cpus").asDouble()).isCloseTo(0.2, withinPercentage(25));
            assertThat(current.at("/used/mem").asDouble()).isBetween(200.0, 230.0);
            assertThat(moor(cluster, "top", "agents"))
                    .containsPattern(" 2\\.00 +([\\d.]+ +)?4\\.00 +2\\d\\d +1024 +(\\d+ +)?4096");
            assertThat(moor(cluster, "usage", "oversized"))
                    .containsPattern("/shop/burner .* 1\\.00 +0\\.1\\d +0\\.(15|20) +512 +1\\d\\d +160 ");
            assertThat(moor(cluster, "usage", "roles", "--prices", "cpus=1,currency=EUR"))
                    .contains("COST EUR", "TOTAL");
            var report = Json.read(moor(cluster, "usage", "--json"));
            var burner = report.at("/items/0");
            assertThat(burner.at("/used/cpus").asDouble()
                            / burner.at("/measured/cpus").asDouble())
                    .isCloseTo(0.1, withinPercentage(10));
            var brief = report.at("/items/1");
            assertThat(brief.at("/allocated/cpus").asDouble() * 3600).isBetween(0.45, 5.0);
            assertThat(brief.has("used")).isFalse();

            // when
            var until = report.path("to").asText();
            var csv = moor(cluster, "usage", "--csv", "--until", until);
            cluster.master().killHard();
            cluster.master().startAgain();
            var later = cluster.awaitPresent(
                    "recording resumes",
                    () -> Optional.of(cluster)
                            .filter(LocalCluster::ready)
                            .map(ready -> ready.api().require("/moorage/v1/usage/report?workload=/shop/burner"))
                            .filter(found -> found.path("unrecordedSeconds").asDouble() > 0
                                    && found.at("/totals/taskHours").asDouble()
                                            > burner.path("taskHours").asDouble()));

            // then
            assertThat(moor(cluster, "usage", "--csv", "--until", until))
                    .isEqualTo(csv)
                    .hasLineCount(3);
            double elapsed =
                    Duration.between(start, Instant.parse(later.path("to").asText()))
                                    .toMillis()
                            / 1000.0;
            assertThat(later.at("/totals/allocated/cpus").asDouble() * 3600)
                    .isLessThan(2 * (elapsed - later.path("unrecordedSeconds").asDouble()));
        }
    }

    private String moor(LocalCluster cluster, String... arguments) throws Exception {
        var line = new ArrayList<>(List.of(arguments));
        line.add("--master=" + cluster.address());
        var command = new MoorProcess(Files.createTempDirectory(home, "command"), "moor", line.toArray(String[]::new));
        assertThat(command.exitCode()).as(command::output).isZero();
        return command.output();
    }
}
