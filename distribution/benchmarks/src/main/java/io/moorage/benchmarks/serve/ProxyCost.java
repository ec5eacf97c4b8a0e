package io.moorage.benchmarks.serve;

import static io.moorage.benchmarks.ingress.FirewallBenchmark.median;

import io.moorage.benchmarks.ingress.IngressServers;
import io.moorage.benchmarks.ingress.Wrk;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares an ordinary service's throughput through a proxy that also has scaled services, and through one that has only it. */
record ProxyCost(MoorageServe moorage, ServeFiles files, Report report) {
    private static final String ID = "plain";
    private static final int BACKEND_PORT = 31_999;
    private static final int WARM_UP_RUNS = 5;
    private static final Wrk WARM_UP = new Wrk(64, 3);
    private static final Wrk MEASURED = new Wrk(64, 2);

    /** @param against the launcher of the second proxy, if it is another build's */
    void measure(Optional<Path> against, int pairs) throws IOException, InterruptedException {
        var command = Stream.of(
                        new IngressServers(files.directory()).nginxCommand(IngressServers.backend(BACKEND_PORT)))
                .collect(Collectors.joining("' '", "exec '", "'"));
        var service = MoorageServe.service(ID, command).put("hostPort", BACKEND_PORT);
        service.withObjectProperty("proxy").put("groups", ID);
        moorage.submit(service);
        // Both proxies are new, so that the JVM has compiled both for the same requests.
        var scaled = ModelClient.https(moorage.startProxy(Optional.empty())) + "/" + ID;
        var baseline = ModelClient.https(moorage.startProxy(against, "--group=" + ID)) + "/" + ID;
        moorage.awaitRoute(scaled);
        moorage.awaitRoute(baseline);
        var rates = new ArrayList<Double>();
        var baselineRates = new ArrayList<Double>();
        var losses = new ArrayList<Double>();
        for (int pair = -WARM_UP_RUNS; pair < pairs; pair++) {
            // The order changes, so that a drift favors neither.
            boolean scaledFirst = pair % 2 == 0;
            var wrk = pair < 0 ? WARM_UP : MEASURED;
            double first = wrk.run(scaledFirst ? scaled : baseline, true).perSecond();
            double second = wrk.run(scaledFirst ? baseline : scaled, true).perSecond();
            if (pair >= 0) {
                if (first == 0 || second == 0) {
                    throw new IOException("A proxy completed no request in a run. Use an idle host.");
                }
                rates.add(scaledFirst ? first : second);
                baselineRates.add(scaledFirst ? second : first);
                losses.add(100 * (1 - rates.getLast() / baselineRates.getLast()));
                report.progress("proxy", pair + 1, pairs);
            }
        }
        var other = against.isPresent() ? "the other build's proxy" : "proxy without scaled services";
        report.single("proxyBaselinePerSecond", other, median(baselineRates), "requests/s");
        report.single("proxyPerSecond", "proxy with scaled services", median(rates), "requests/s");
        report.single("proxyLossPercent", "loss, median of the pairs", median(losses), "%");
        report.put("proxyLossPercentMin", losses.stream().min(Double::compare).orElseThrow());
        report.put("proxyLossPercentMax", losses.stream().max(Double::compare).orElseThrow());
    }
}
