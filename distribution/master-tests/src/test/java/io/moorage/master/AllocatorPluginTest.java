package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.master.plugins.allocator.ChosenAllocator;
import io.moorage.master.zipped.AnyAllocator;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever the chosen allocator does, offers are made, and operators see who makes them. */
@Tag("slow")
class AllocatorPluginTest {
    private final TestFramework framework = new TestFramework("web", "/web")
            .answering(delivery -> switch (delivery.event()) {
                case SchedulerEvent.Offers offers -> TestFramework.launch(offers, "task", Resources.of(0.1, 8, 1));
                case SchedulerEvent.Update update -> TestFramework.acknowledge(update);
                default -> Batch.NOTHING;
            });

    @TempDir
    private Path data;

    private RunningMaster start(String mode) throws IOException {
        PluginZips.of("mine", AnyAllocator.class)
                .allocating()
                .with("classes/mode.txt", mode)
                .writeTo(data.resolve("plugins").resolve("mine.zip"));
        return RunningMaster.start(RunningMaster.config(data, Map.of("web", framework))
                .withAllocator(Optional.of(ChosenAllocator.parse("mine"))));
    }

    @Test
    void shouldOfferWhatTheChosenAllocatorPlans() throws IOException {
        // when
        try (var master = start("well");
                var agent = FakeAgent.registered(master.port(), "host", Resources.of(4, 1_000, 1_000))) {
            // then
            framework.awaitUpdate("task", TaskState.TASK_RUNNING);
            var status = master.json("/moorage/v1/allocator");
            assertThat(status.getString("name")).isEqualTo("mine");
            assertThat(status.getString("state")).isEqualTo("RUNNING");
            assertThat(status.getInteger("offers")).isPositive();
            assertThat(master.plugin("mine").getString("state")).isEqualTo("RUNNING");
            assertThat(master.get("/metrics/prometheus").body())
                    .containsPattern("(?m)^moorage_allocator_offers_total [1-9]")
                    .contains("moorage_allocator_failures_total 0", "reason=\"over_quota\"} 0");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "throws, RUNNING, not today",
        "ends-itself, RUNNING, ThreadDeath",
        "gives-null, RUNNING, NullPointerException",
        "has-rows-without-end, RUNNING, more than 500000 rows",
        "talks-nonsense, RUNNING, the agent is unknown or has no free resources",
        "blocks, UNRESPONSIVE, no response within 1000 ms",
        "throws-in-constructor, FAILED, failed to load",
    })
    void shouldOfferByTheBundledOneWhereTheChosenDoesHarm(String mode, String state, String reason) throws IOException {
        // when
        try (var master = start(mode);
                var agent = FakeAgent.registered(master.port(), "host", Resources.of(4, 1_000, 1_000))) {
            // then
            framework.awaitUpdate("task", TaskState.TASK_RUNNING);
            Await.eventually("it is shown", () -> {
                var status = master.json("/moorage/v1/allocator");
                return status.getString("state").equals(state)
                        && status.getString("reason").contains(reason)
                        && status.getInteger("failures") > 0;
            });
            assertThat(master.plugin("mine").getString("reason")).contains(reason);
        }
    }

    /** The first sentence of why nothing of the only agent is offered, as soon as that is left to the allocator. */
    private static String whyLeft(RunningMaster master) {
        var said = new AtomicReference<>("");
        Await.eventually("the allocator is named", () -> {
            var refusal = master.json("/moorage/v1/explain/roles/*")
                    .getJsonArray("claimants")
                    .getJsonObject(0)
                    .getJsonArray("refusals")
                    .getJsonObject(0);
            said.set(refusal.getJsonArray("examples").getJsonObject(0).getString("sentence"));
            return said.get().contains("allocator 'mine'");
        });
        return said.get();
    }

    @Test
    void shouldSayWhyTheChosenAllocatorLeavesSomething() throws IOException {
        // when
        try (var master = start("leaves-all");
                var agent = FakeAgent.registered(master.port(), "host", Resources.of(4, 1_000, 1_000))) {
            // then
            assertThat(whyLeft(master))
                    .contains("the framework is eligible for 4 cpus")
                    .containsPattern("Allocator's reason: agent '.+' is not for today$");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"leaves-all-and-throws", "leaves-all-and-blocks"})
    void shouldExplainWithoutTheReasonsOfOneThatDoesHarm(String mode) throws IOException {
        // when
        try (var master = start(mode);
                var agent = FakeAgent.registered(master.port(), "host", Resources.of(4, 1_000, 1_000))) {
            // then
            assertThat(whyLeft(master))
                    .contains("the framework is eligible for 4 cpus")
                    .doesNotContain("Allocator's reason");
        }
    }

    @Test
    void shouldRefuseToStartWithAnAllocatorThatIsNotThere() {
        assertThatThrownBy(() -> RunningMaster.start(RunningMaster.config(data, Map.of())
                        .withAllocator(Optional.of(ChosenAllocator.parse("nobody")))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Allocator 'nobody' not found (available: drf).");
    }

    @Test
    void shouldStartWithThePinnedZipOnly() throws IOException {
        // given
        var zip = data.resolve("plugins").resolve("mine.zip");
        PluginZips.of("mine", AnyAllocator.class)
                .allocating()
                .with("classes/mode.txt", "well")
                .writeTo(zip);
        var other = "0".repeat(64);

        // when, then
        assertThatThrownBy(() -> RunningMaster.start(pinned(other)))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("pinned to SHA-256 " + other, sha256(zip));
        try (var master = RunningMaster.start(pinned(sha256(zip).toUpperCase(Locale.ROOT)))) {
            assertThat(master.json("/moorage/v1/allocator").getString("name")).isEqualTo("mine");
        }
        assertThatThrownBy(() -> ChosenAllocator.parse("mine@sha256:12"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("64 hexadecimal digits");
    }

    private MasterConfig pinned(String sha256) throws IOException {
        return RunningMaster.config(data, Map.of())
                .withAllocator(Optional.of(ChosenAllocator.parse("mine@sha256:" + sha256)));
    }

    private static String sha256(Path file) throws IOException {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** It is no scheduler, and nobody takes it for a broken one. */
    @Test
    void shouldLeaveAnAllocatorAloneThatIsNotChosen() throws IOException {
        // given
        PluginZips.of("mine", AnyAllocator.class)
                .allocating()
                .with("classes/mode.txt", "well")
                .writeTo(data.resolve("plugins").resolve("mine.zip"));

        // when
        try (var master = RunningMaster.start(data, Map.of("web", framework))) {
            // then
            assertThat(master.json("/moorage/v1/plugins").getJsonArray("plugins"))
                    .hasSize(1);
            assertThat(master.json("/moorage/v1/allocator").getString("name")).isEqualTo("drf");
        }
    }
}
