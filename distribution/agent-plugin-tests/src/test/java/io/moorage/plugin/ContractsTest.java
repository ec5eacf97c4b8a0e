package io.moorage.plugin;

import io.moorage.api.isolation.Isolator;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.api.resource.ResourceType;
import io.moorage.plugin.gpu.NvidiaGpus;
import io.moorage.plugin.licenses.Licenses;
import io.moorage.plugin.reclaim.PeakEstimator;
import io.moorage.plugin.reclaim.PressureController;
import io.moorage.testkit.agent.IsolatorContract;
import io.moorage.testkit.agent.QosControllerContract;
import io.moorage.testkit.agent.ResourceEstimatorContract;
import io.moorage.testkit.agent.ResourceTypeContract;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Nested;

/** The test kit's contracts, for the plugins that need nothing of the host. */
class ContractsTest {
    @Nested
    class LicensesType extends ResourceTypeContract {
        @Override
        protected ResourceType create() {
            return new Licenses();
        }

        @Override
        protected Map<String, String> settings() throws IOException {
            return Map.of(
                    "file",
                    Files.writeString(directory().resolve("seats"), "a\nb\n").toString());
        }
    }

    @Nested
    class GpuIsolator extends IsolatorContract {
        @Override
        protected Isolator create() {
            return new NvidiaGpus();
        }

        @Override
        protected Map<String, String> settings() {
            return Map.of("driver-dir", directory().toString(), "hide", "false");
        }
    }

    @Nested
    class DefaultEstimator extends ResourceEstimatorContract {
        @Override
        protected ResourceEstimator create() {
            return new PeakEstimator();
        }
    }

    @Nested
    class DefaultController extends QosControllerContract {
        @Override
        protected QosController create() {
            return new PressureController();
        }
    }
}
