package io.moorage.testkit.agent;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contracts accept a correct estimator and controller, and name the rule that a faulty one breaks. */
class ReclaimContractsTest {
    @TempDir
    private Path directory;

    /** A correct estimator and controller. */
    public static class Correct implements ResourceEstimator, QosController {
        @Override
        public String name() {
            return "simple";
        }

        @Override
        public Resources estimate(HostSample sample) {
            return Resources.of(1, 0, 0).intersect(sample.requested());
        }

        @Override
        public List<Eviction> evictions(HostSample sample, Resources reclaimed) {
            return sample.memAvailableBytes().orElse(1) > 0 ? List.of() : evict(sample.revocable(), "No memory.");
        }
    }

    @Nested
    class CorrectEstimator extends ResourceEstimatorContract {
        @Override
        protected ResourceEstimator create() {
            return new Correct();
        }
    }

    @Nested
    class CorrectController extends QosControllerContract {
        @Override
        protected QosController create() {
            return new Correct();
        }
    }

    @Test
    void shouldRejectExcessiveEstimatesAndOtherResources() {
        List<Function<HostSample, Resources>> faults = List.of(
                sample -> Resources.of(1, 0, 0),
                HostSample::requested,
                sample -> new Correct().estimate(sample).asRevocable());

        for (var fault : faults) {
            assertThatThrownBy(estimator(fault)::shouldReclaimOnlyCpusAndMemoryThatRegularTasksRequest)
                    .hasMessageContaining("must be plain cpus and mem within");
        }
    }

    @Test
    void shouldRejectRegularVictimsAndMissingCauses() {
        assertThatThrownBy(
                        controller(sample -> evict(sample.containers(), "All."))
                                ::shouldEvictOnlyRevocableContainersAndGiveACause)
                .hasMessageContaining("only revocable containers");
        assertThatThrownBy(
                        controller(sample -> evict(sample.revocable(), ""))
                                ::shouldEvictOnlyRevocableContainersAndGiveACause)
                .hasMessageContaining("needs a cause");
    }

    @Test
    void shouldRejectAControllerThatAlwaysOrNeverEvicts() {
        assertThatThrownBy(
                        controller(sample -> evict(sample.revocable(), "All."))::shouldLeaveTasksOnFreeResourcesAlone)
                .hasMessageContaining("mostly free");
        assertThatThrownBy(controller(sample -> List.of())::shouldEvictWhenMemoryRunsOut)
                .hasMessageContaining("no memory is left");
    }

    private static List<Eviction> evict(List<ContainerSample> containers, String cause) {
        return containers.stream()
                .map(container -> new Eviction(container.containerId(), cause, false))
                .toList();
    }

    private ResourceEstimatorContract estimator(Function<HostSample, Resources> faulty) {
        ResourceEstimatorContract contract = new ResourceEstimatorContract() {
            @Override
            protected ResourceEstimator create() {
                return new Correct() {
                    @Override
                    public Resources estimate(HostSample sample) {
                        return faulty.apply(sample);
                    }
                };
            }
        };
        contract.useDirectory(directory);
        return contract;
    }

    private QosControllerContract controller(Function<HostSample, List<Eviction>> faulty) {
        QosControllerContract contract = new QosControllerContract() {
            @Override
            protected QosController create() {
                return new Correct() {
                    @Override
                    public List<Eviction> evictions(HostSample sample, Resources reclaimed) {
                        return faulty.apply(sample);
                    }
                };
            }
        };
        contract.useDirectory(directory);
        return contract;
    }
}
