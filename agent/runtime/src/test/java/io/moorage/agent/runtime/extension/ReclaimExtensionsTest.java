package io.moorage.agent.runtime.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReclaimExtensionsTest {
    private static final Resources ONE = Resources.of(1, 0, 0);
    private static final Resources TWO = Resources.of(2, 0, 0);
    private static final ContainerId REGULAR = new ContainerId("regular");
    private static final ContainerId REVOCABLE = new ContainerId("revocable");
    private static final List<Eviction> EVICTIONS = List.of(new Eviction(REVOCABLE, "Why.", false));
    private static final HostSample SAMPLE = new HostSample(
            Duration.ZERO,
            Duration.ofSeconds(1),
            TWO,
            OptionalLong.empty(),
            List.of(
                    new ContainerSample(REGULAR, false, TWO, Duration.ZERO, 0, 0, 0, 0, false),
                    new ContainerSample(REVOCABLE, true, ONE, Duration.ZERO, 0, 0, 0, 0, false)));

    private AgentExtensions extensions;

    private record Estimator(String name, Supplier<Resources> result) implements ResourceEstimator {
        @Override
        public Resources estimate(HostSample sample) {
            return result.get();
        }
    }

    private record Controller(String name, Supplier<List<Eviction>> result) implements QosController {
        @Override
        public List<Eviction> evictions(HostSample sample, Resources reclaimed) {
            return result.get();
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) throws ExtensionException {
        extensions = new AgentExtensions(directory, Duration.ofSeconds(2), Duration.ofSeconds(1));
        extensions.put(
                ReclaimExtensions.DEFAULT_PLUGIN,
                List.of(new Estimator("ours", () -> ONE), new Controller("ours", () -> EVICTIONS)));
    }

    @AfterEach
    void stop() {
        extensions.close();
    }

    @Test
    void shouldPreferTheOneInstalledEstimatorAndKeepTheDefaultController() throws ExtensionException {
        extensions.put("mine", List.of(new Estimator("mine", () -> TWO)));

        assertThat(estimate()).contains(TWO);
        assertThat(extensions.reclaim().evictions(SAMPLE, TWO)).contains(EVICTIONS);
        assertThat(extensions.useIfEmpty(() -> true)).as("Launches stay fast").isTrue();
        assertThatThrownBy(() -> extensions.put("other", List.of(new Estimator("other", () -> ONE))))
                .hasMessageContaining("plugin 'mine' provides estimator 'mine'");
        extensions.remove("mine");
        assertThat(estimate()).contains(ONE);
    }

    @Test
    void shouldStopCallingAFaultyEstimatorUntilItIsReloaded() throws ExtensionException {
        var never = new Semaphore(0);
        Map<String, Supplier<Resources>> faults = Map.of(
                "must not be negative", () -> ONE.minus(TWO),
                "the result is null", () -> null,
                "invalid result from estimate(): too much", () -> TWO.plus(ONE),
                "did not return from estimate()",
                        () -> {
                            never.acquireUninterruptibly();
                            return ONE;
                        });

        for (var fault : faults.entrySet()) {
            extensions.put("mine", List.of(new Estimator("mine", fault.getValue())));
            assertThat(extensions.reclaim().fault()).isEmpty();
            assertThat(estimate()).isEmpty();
            assertFault(fault.getKey());
        }
        never.release(2);
        assertThat(estimate()).isEmpty();
    }

    @Test
    void shouldRejectAllEvictionsOfAControllerThatNamesAnInvalidOne() throws ExtensionException {
        Map<String, List<Eviction>> faults = Map.of(
                "'regular' is not a revocable container",
                List.of(EVICTIONS.getFirst(), new Eviction(REGULAR, "Why.", true)),
                "needs a container and a cause",
                List.of(new Eviction(REVOCABLE, null, true)),
                "NullPointerException",
                Arrays.asList(EVICTIONS.getFirst(), null));

        for (var fault : faults.entrySet()) {
            extensions.put("mine", List.of(new Controller("mine", fault::getValue)));
            assertThat(extensions.reclaim().evictions(SAMPLE, ONE)).isEmpty();
            assertFault(fault.getKey());
        }
    }

    @Test
    void shouldNotFallBackToTheDefaultForAPluginThatFailedToLoad() {
        extensions.reclaim().failedToLoad("mine", "No model.");

        assertFault("No model");
        extensions.remove("mine");
        assertThat(extensions.reclaim().fault()).isEmpty();
    }

    private Optional<Resources> estimate() {
        return extensions
                .reclaim()
                .estimate(SAMPLE, result -> Optional.of("too much").filter(text -> !TWO.contains(result)));
    }

    private void assertFault(String text) {
        assertThat(extensions.reclaim().fault().orElseThrow()).contains(text, "moor plugin restart mine");
        assertThat(extensions.problem("mine").orElseThrow()).contains("reclaim is off", text);
        assertThat(extensions.failed("mine")).isFalse();
    }
}
