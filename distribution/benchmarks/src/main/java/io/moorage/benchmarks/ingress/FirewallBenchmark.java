package io.moorage.benchmarks.ingress;

import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.peer.Programs;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Loads an nginx service with the firewall plugin's rules for 100 ports, and in alternation without any rules. */
public final class FirewallBenchmark {
    private static final String URL = "http://127.0.0.1:31000";

    /** The service runs as root, which is therefore admitted. Any other user must time out. */
    private static final String START = """
            "$MOOR" up --detach --launch-policy policy.json
            "$MOOR" plugin install firewall
            "$MOOR" run app.json
            curl -sS --noproxy '*' --retry 30 --retry-connrefused --retry-delay 1 $URL/small
            test "$(setpriv --reuid=65534 curl -q -s --noproxy '*' --connect-timeout 1 $URL/small; echo $?)" = 28
            "$MOOR" plugin remove firewall
            nft list ruleset >rules.nft""";

    private record Load(String field, String title, String path, boolean keepAlive) {}

    private static final List<Load> LOADS = List.of(
            new Load("keepAlive", "small responses", "/small", true),
            new Load("large", "responses of 1 MiB", "/large", true),
            new Load("connections", "a connection per request", "/small", false));

    private final Programs programs;
    private final Report report;

    public FirewallBenchmark(String launcher, Path home, Report report) {
        this.programs = new Programs(home, Map.of("MOOR", launcher, "URL", URL, "MOOR_WATCH", "0s"));
        this.report = report;
    }

    public void measure(Wrk wrk, int rounds) throws IOException, InterruptedException {
        writeFiles(programs.home());
        try {
            programs.run("bash", "-ec", START);
            for (var load : LOADS) {
                measure(load, wrk, rounds);
            }
        } finally {
            programs.run("bash", "-c", "\"$MOOR\" down --purge");
        }
    }

    private void measure(Load load, Wrk wrk, int rounds) throws IOException, InterruptedException {
        var open = new ArrayList<Double>();
        var costs = new ArrayList<Double>();
        for (int round = 0; round < rounds; round++) {
            // The order alternates, so that a drift favors neither.
            boolean rulesFirst = round % 2 == 0;
            double first = rate(load, wrk, rulesFirst);
            double second = rate(load, wrk, !rulesFirst);
            open.add(rulesFirst ? second : first);
            costs.add(100 * (1 - (rulesFirst ? first : second) / open.getLast()));
            report.progress(load.title(), round + 1, rounds);
        }
        report.single(load.field() + "PerSecond", load.title() + ", no rules", median(open), "requests/s");
        report.single(load.field() + "CostPercent", load.title() + ", cost of the rules", median(costs), "%");
    }

    private double rate(Load load, Wrk wrk, boolean rules) throws IOException, InterruptedException {
        programs.run("nft", "flush ruleset" + (rules ? "; include \"./rules.nft\"" : ""));
        return wrk.run(URL + load.path(), load.keepAlive()).perSecond();
    }

    public static double median(List<Double> values) {
        var sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private static void writeFiles(Path home) throws IOException {
        Files.write(home.resolve("large"), new byte[1 << 20]);
        Files.writeString(home.resolve("policy.json"), "{\"protect_services\": {}}");
        Files.writeString(home.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  access_log off; sendfile on; keepalive_requests 1000000;
                  server { listen 127.0.0.1:31000; root %s; location /small { return 200 ok; } }
                }""".formatted(home));
        var app = Apps.service("web", "exec /usr/sbin/nginx -p %s -c nginx.conf -e stderr".formatted(home), 1, 64)
                .put("role", "red")
                .put("port", 31_000)
                .put("hostPort", 31_000)
                .put("health", "none");
        for (int port = 31_001; port < 31_100; port++) {
            app.withObjectProperty("ports")
                    .putObject("p" + port)
                    .put("port", port)
                    .put("hostPort", port);
        }
        Files.writeString(home.resolve("app.json"), app.toString());
    }
}
