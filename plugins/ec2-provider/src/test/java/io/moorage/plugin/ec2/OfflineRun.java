package io.moorage.plugin.ec2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.plugin.ec2.FakeEc2.Response;
import io.moorage.testkit.machine.ProviderFaultContract;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The process that {@link MotoTest} starts. Surefire does not select its tests, because their names do not end with Test. */
final class OfflineRun {
    private OfflineRun() {}

    @ExtendWith(FakeEc2.class)
    static class Contract extends ProviderFaultContract {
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

        @Override
        protected void inject(Fault fault) {
            switch (fault) {
                case SMALL_PAGES -> FakeEc2.on("DescribeInstances", Ec2Scenarios::pageOfTwo);
                case BROKEN_LATER_PAGES ->
                    FakeEc2.on(
                            "DescribeInstances",
                            request -> request.contains("NextToken")
                                    ? Response.error(500, "InternalError")
                                    : Ec2Scenarios.pageOfTwo(request));
                case RATE_LIMIT -> rejectAll(Response.error(503, "RequestLimitExceeded"));
                case WRONG_CREDENTIALS -> rejectAll(Response.error(401, "AuthFailure"));
                case LOST_REPLY ->
                    FakeEc2.on("RunInstances", request -> {
                        FakeEc2.moto(request);
                        return Response.LOST;
                    });
                case NO_CAPACITY ->
                    FakeEc2.on("RunInstances", request -> Response.error(500, "InsufficientInstanceCapacity"));
                case LAGGING_LIST -> {
                    FakeEc2.on("DescribeInstances", request -> Ec2Scenarios.NO_INSTANCES);
                    // Moto ignores client tokens. EC2 repeats its response to an equal request with a token.
                    var responses = new HashMap<String, Response>();
                    FakeEc2.on("RunInstances", request -> {
                        if (!request.contains("ClientToken=") || !responses.containsKey(request)) {
                            responses.put(request, FakeEc2.moto(request));
                        }
                        return responses.get(request);
                    });
                }
            }
        }

        private static void rejectAll(Response response) {
            List.of("DescribeInstances", "RunInstances", "TerminateInstances")
                    .forEach(action -> FakeEc2.on(action, request -> response));
        }

        @Override
        protected void heal() {
            FakeEc2.reset();
        }

        @Override
        protected List<String> running() throws Exception {
            var xml = FakeEc2.moto("Action=DescribeInstances&Version=2016-11-15"
                            + "&Filter.1.Name=instance-state-name&Filter.1.Value.1=pending&Filter.1.Value.2=running")
                    .body();
            return Pattern.compile("<key>moorage:machine</key>\\s*<value>([^<]*)")
                    .matcher(xml)
                    .results()
                    .map(match -> match.group(1))
                    .toList();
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
