package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("engines")
@Tag("root")
class SharingTest {
    @Test
    void shouldRunTwoEnginesWithinTheirQuotas() throws Exception {
        try (var host = OfflineHost.onHostAddress("ray", "flink")) {
            // given room for one worker each
            host.shell.run("moor quota set ml --limit cpus=1; moor quota set streams --limit cpus=1");
            var ray = host.run(Example.of("ray").with("{'role': 'ml'}"));
            var flink = host.run(Example.of("flink").open().with("{'role': 'streams'}"));

            // when
            host.shell.run("moor scale --detach ray 2; moor scale --detach flink 2");
            var product = ray.submitSuggestedJob();
            var sum = flink.submitSuggestedJob();

            // then
            assertThat(product.expect(0).lines()).contains("42");
            assertThat(sum.expect(0)).contains("sum=5000050000");
            assertThat(host.shell.run(
                            "curl -s --noproxy '*' -w ' %{http_code}' " + ray.endpoint("dashboard") + "/api/jobs/"))
                    .endsWith(" 401");
            assertThat(ray.tasks("worker")).hasSize(1);
            assertThat(flink.tasks("taskmanager")).hasSize(1);
            assertThat(host.shell.run("moor explain flink")).contains("taskmanager", "limit");
            // Ray has no option to bind these. A job's driver can still be listening.
            assertThat(host.listenersOffAgentAddress())
                    .filteredOn(listener -> !listener.loopback())
                    .anyMatch(listener -> listener.command().contains("gcs_server"))
                    .allSatisfy(listener -> {
                        assertThat(listener.command())
                                .containsPattern("^\\S*/(gcs_server|raylet) |/dashboard\\.py |^ray::|^python -c");
                        assertThat(listener.port()).as("an offered port").isBetween(31_000, 32_000);
                    });
            host.shell.run("moor rm ray; moor rm flink");
            assertThat(host.foreignProcesses()).isEmpty();
        }
    }

    @Test
    void shouldRunTwoClustersOfOneEngineOnOneHost() throws Exception {
        try (var host = OfflineHost.onHostAddress("flink")) {
            // given
            assertThat(host.shell
                            .start("moor run " + Example.of("flink").write(host.shell.home()))
                            .expect(1))
                    .contains("'protected' to false");
            var first = host.run(Example.of("flink").open());
            var second = host.run(Example.of("flink").open().with("{'id': 'second'}"));

            // when
            var sums = List.of(first.submitSuggestedJob(), second.submitSuggestedJob());

            // then each has run its own job
            for (var sum : sums) {
                assertThat(sum.expect(0)).contains("sum=5000050000");
            }
            for (var cluster : List.of(first, second)) {
                var overview = host.get(cluster.endpoint("dashboard") + "/overview");
                assertThat(overview.path("taskmanagers").asInt()).isOne();
                assertThat(overview.path("jobs-finished").asInt()).isOne();
            }
            assertThat(host.listenersOffAgentAddress()).isEmpty();
            host.shell.run("moor rm flink");
            assertThat(second.ready()).isTrue();
            host.shell.run("moor rm second");
            assertThat(host.foreignProcesses()).isEmpty();
        }
    }

    @Test
    void shouldNameAMissingEngineOrAWrongJava() throws Exception {
        try (var host = new OfflineHost()) {
            for (var engine : List.of("Ray", "Flink", "Hadoop")) {
                var missing = Example.of(engine.toLowerCase(Locale.ROOT))
                        .with("{'home': '.'}")
                        .write(host.shell.home());
                assertThat(host.shell.start("moor run " + missing).expect(1)).contains(engine + " is not installed.");
            }
            var tooNew = Example.of("hadoop")
                    .with("{'javaHome': '%s'}".formatted(System.getProperty("java.home")))
                    .write(host.shell.home());
            assertThat(host.shell.start("moor run " + tooNew).expect(1))
                    .contains(
                            "hadoop needs Java 8 or 11 or 17",
                            "(Java %d)".formatted(Runtime.version().feature()));
            host.shell.run("""
                    mkdir -p $HOME/trimmed/bin $HOME/trimmed/lib; cd $HOME/trimmed
                    ln -s /bin/false bin/java; touch lib/flink-core.jar
                    printf 'JAVA_VERSION="21"\\nMODULES="java.base java.sql"\\n' >release""");
            var trimmed = Example.of("flink")
                    .with("{'home': '%1$s', 'javaHome': '%1$s'}".formatted(host.file("trimmed")))
                    .write(host.shell.home());
            assertThat(host.shell.start("moor run " + trimmed).expect(1)).contains("Flink needs a full Java");
        }
    }
}
