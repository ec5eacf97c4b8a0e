package io.moorage.plugin.ec2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.testkit.machine.NodeProviderContract;
import java.io.PrintWriter;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The process that {@link MotoTest} starts. Surefire does not select its tests, because their names do not end with Test. */
final class OfflineRun {
    private OfflineRun() {}

    @ExtendWith(FakeEc2.class)
    static class Contract extends NodeProviderContract {
        @Override
        protected NodeProvider provider() {
            return new Ec2Provider();
        }

        @Override
        protected Map<String, String> settings() {
            return Pools.SETTINGS;
        }

        @Override
        protected MachineType type() {
            return Pools.ON_DEMAND;
        }
    }

    public static void main(String[] arguments) {
        var listener = new SummaryGeneratingListener();
        var tests = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(Contract.class), selectClass(Ec2Scenarios.class))
                .build();
        LauncherFactory.create().execute(tests, listener);
        var summary = listener.getSummary();
        var out = new PrintWriter(System.out, true, UTF_8);
        summary.printFailuresTo(out, 30);
        out.printf("%d of %d tests passed.%n", summary.getTestsSucceededCount(), summary.getTestsFoundCount());
        boolean passed = summary.getTestsFoundCount() > 0
                && summary.getTestsSucceededCount() == summary.getTestsFoundCount()
                && summary.getTotalFailureCount() == 0;
        System.exit(passed ? 0 : 1);
    }
}
