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
        try (var bed = new Testbed("ray", "flink")) {
            // given room for one worker each
            bed.shell.run("moor quota set ml --limit cpus=1; moor quota set streams --limit cpus=1");
            var ray = bed.run(Example.of("ray").with("{'role': 'ml'}"));
            var flink = bed.run(Example.of("flink").with("{'role': 'streams'}"));

            // when
            bed.shell.run("moor scale --detach ray 2; moor scale --detach flink 2");
            var product = ray.submitSuggestedJob();
            var sum = flink.submitSuggestedJob();

            // then
            assertThat(product.expect(0).lines()).contains("42");
            assertThat(sum.expect(0)).contains("sum=5000050000");
            assertThat(ray.tasks("worker")).hasSize(1);
            assertThat(flink.tasks("taskmanager")).hasSize(1);
            assertThat(bed.shell.run("moor explain flink")).contains("taskmanager", "limit");
            bed.shell.run("moor rm ray; moor rm flink");
            assertThat(bed.foreignProcesses()).isEmpty();
        }
    }

    @Test
    void shouldNameAMissingEngineOrAWrongJava() throws Exception {
        try (var bed = new Testbed()) {
            for (var engine : List.of("Ray", "Flink", "Hadoop")) {
                var missing = Example.of(engine.toLowerCase(Locale.ROOT))
                        .with("{'home': '.'}")
                        .write(bed.shell.home());
                assertThat(bed.shell.start("moor run " + missing).expect(1)).contains(engine + " is not installed.");
            }
            var tooNew = Example.of("hadoop")
                    .with("{'javaHome': '%s'}".formatted(System.getProperty("java.home")))
                    .write(bed.shell.home());
            assertThat(bed.shell.start("moor run " + tooNew).expect(1))
                    .contains(
                            "hadoop needs Java 8 or 11 or 17",
                            "(Java %d)".formatted(Runtime.version().feature()));
        }
    }
}
