package io.moorage.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Moor;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchVerbTest {
    @TempDir
    private Path home;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    @Tag("full")
    @Tag("packaging")
    void shouldEndWithOneLineOfJsonAfterTheTable() {
        // when
        int code = moor("bench", "simulate", "--seeds", "1");

        // then
        List<String> lines = out.toString(StandardCharsets.UTF_8).lines().toList();
        assertThat(code).isZero();
        assertThat(lines.getFirst()).startsWith("FIGURE");
        var json = Json.read(lines.getLast());
        assertThat(json.path("seedsPerSecond").asDouble()).isPositive();
        assertThat(json.path("simulatedSecondsPerWorld").asDouble()).isGreaterThan(600);
        assertThat(json.fieldNames())
                .toIterable()
                .contains("moorage", "java", "os", "loadAverageBefore", "loadAverageAfter", "cpuBenchmarkSeconds");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("simulations: 1 of 1");
    }

    @Test
    void shouldRefuseAFailoverOfOneMaster() {
        assertThat(moor("bench", "million", "--cases", "failover")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("needs --masters 3");
    }

    @Test
    void shouldRefuseToMeasureAddressesWithoutAgents() {
        assertThat(moor("bench", "addresses", "--agents", "0")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("Specify 1 to 1000 agents");
    }

    @Test
    void shouldSayHowOneBenchmarkIsCalled() {
        // when
        int helped = moor("bench", "wire", "--help");
        int wrong = moor("bench", "wire", "--wrong");

        // then
        assertThat(helped).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("Usage: moor bench wire");
        assertThat(wrong).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("Invalid arguments for 'moor bench wire'.", "Run 'moor bench wire --help' for usage.");
    }

    @Test
    void shouldTellOfOfferCyclesUntilEverybodyRefusesEverything() {
        // when
        int code = moor("bench", "offers", "--workload", "DeclineOffers", "--agents", "12", "--frameworks", "3");

        // then
        var json =
                Json.read(out.toString(StandardCharsets.UTF_8).lines().toList().getLast());
        assertThat(code).isZero();
        assertThat(json.path("offers").asInt()).isEqualTo(36);
        assertThat(json.path("workload").asText()).isEqualTo("DeclineOffers");
        assertThat(json.fieldNames())
                .toIterable()
                .contains(
                        "agents",
                        "frameworks",
                        "cycle_ms_p50",
                        "cycle_ms_p99",
                        "cpu_ms_per_cycle",
                        "cycle_filtered_ms_p50",
                        "share_error");
    }

    @Test
    void shouldNameTheBenchmarksThatThereAre() {
        // when
        int code = moor("bench");

        // then
        assertThat(code).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("launch", "steady", "lag", "offers", "simulate", "cron");
    }

    @Test
    void shouldRefuseToMeasureNoJobs() {
        assertThat(moor("bench", "cron", "--rounds", "0")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("must be at least 1");
    }

    @Test
    void shouldRejectTransfersWithoutRunsOrWithAnUnknownCase() {
        assertThat(moor("bench", "transfer", "--no-tls", "--runs", "0")).isEqualTo(2);
        assertThat(moor("bench", "transfer", "--cases", "upload,backup")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("must be at least 1", "'backup'");
    }

    @Test
    void shouldRejectInvalidOptionsBeforeDownloadingAModel() {
        assertThat(moor("bench", "serve", "--rounds", "0")).isEqualTo(2);
        assertThat(moor("bench", "serve", "--cases", "wake,train")).isEqualTo(2);
        assertThat(moor("bench", "serve", "--against", home.toString())).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("1 to 100 rounds", "'train'", "is not a file");
        assertThat(home.resolve(".cache")).doesNotExist();
    }

    @Test
    void shouldRejectAnUnknownPeer() {
        assertThat(moor("bench", "peer", "consul")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("Unknown peer 'consul'");
    }

    @Test
    void shouldRejectAMissingLauncherBeforeStartingNomad() {
        assertThat(moor("bench", "peer", "nomad", "--moor", home.toString())).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("is not a file");
    }

    @Test
    void shouldRejectAComparisonWithKubernetesThatCannotBeEqual() {
        assertThat(moor("bench", "peer", "kubernetes", "--sizes", "1500")).isEqualTo(2);
        assertThat(moor("bench", "peer", "kubernetes", "--no-tls")).isEqualTo(2);
        assertThat(moor("bench", "peer", "kubernetes", "--tasks", "100")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("multiples of --workloads", "always uses TLS", "--tasks does not apply");
    }

    @Test
    void shouldNameAMissingProgramOfKubernetes() {
        assertThat(moor("bench", "peer", "kubernetes")).isNotZero();
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("There is no 'etcd' on PATH.");
    }

    private int moor(String... arguments) {
        var invocation = new Invocation(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of(),
                home,
                InstantSource.system(),
                List.of());
        return Moor.run(invocation, arguments);
    }
}
