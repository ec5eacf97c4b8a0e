package io.moorage.benchmarks.ingress;

import static io.moorage.benchmarks.ingress.FirewallBenchmark.median;
import static io.moorage.benchmarks.peer.PrivateDocker.ADDRESS;

import io.moorage.benchmarks.peer.PrivateDocker;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Compares nginx in a team's confined container with the same definition on Docker's default bridge, as the role's user. It runs
 * its own Docker engine, and needs its own network and mount namespaces.
 */
public final class TeamContainerBenchmark {
    private static final Duration START_MAX = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private static final String START = """
            ip address add 192.0.2.2 dev lo
            mkdir -p image/etc; mkdir -p -m 777 image/var/lib/nginx; cp nginx.conf image
            cp -L --parents /usr/sbin/nginx $(ldd /usr/sbin/nginx | grep -o '/[^ ]*') image
            echo nobody:x:65534:65534::/: >image/etc/passwd; echo nogroup:x:65534: >image/etc/group
            tar -C image -c . | docker import -c 'CMD ["/usr/sbin/nginx", "-c", "/nginx.conf", "-e", "stderr"]' - web:1
            "$MOOR" up --detach --ip $ADDRESS --launch-policy policy.json
            "$MOOR" plugin install firewall
            "$MOOR" run confined.yaml; "$MOOR" run bridged.yaml""";

    /** A poll before the container has its interface loses an ARP request. The usual second until the next would hide the delay. */
    private static final String QUICK_ARP =
            "for bridge in docker0 moorage0; do echo 10 >/proc/sys/net/ipv4/neigh/$bridge/retrans_time_ms; done";

    /** Without the plugin, nothing restores the rules. A client at another address than the ingress' must time out. */
    private static final String SAVE_RULES = """
            test "$(curl -q -s --noproxy '*' --interface 192.0.2.2 --connect-timeout 1 $ADDRESS:31000; echo $?)" = 28
            ln -s /proc/$(docker inspect -f '{{.State.Pid}}' $(docker ps -q -f network=moorage0))/ns/net container
            "$MOOR" plugin remove firewall
            nft list tables | grep moorage_ >table; nft list $(cat table) >host.nft
            nsenter --net=container nft list table inet moorage_container >container.nft""";

    private static final String DELETE_RULES =
            "nft delete $(cat table); nsenter --net=container nft delete table inet moorage_container";
    private static final String LOAD_RULES = "nft -f ./host.nft; nsenter --net=container nft -f ./container.nft";

    /** The name is also the role. */
    private record Service(String name, int hostPort) {
        String url() {
            return "http://%s:%d/".formatted(ADDRESS, hostPort);
        }
    }

    private static final Service CONFINED = new Service("confined", 31_000);
    private static final Service BRIDGED = new Service("bridged", 31_001);

    private final PrivateDocker engine;
    private final Report report;

    public TeamContainerBenchmark(String launcher, Path home, Report report) {
        engine = new PrivateDocker(launcher, home, Map.of("MOOR_WATCH", "0s"));
        this.report = report;
    }

    public void measure(Wrk wrk, int rounds) throws IOException, InterruptedException {
        writeFiles(engine.home());
        try {
            engine.start();
            engine.shell(START);
            engine.shell(QUICK_ARP);
            measureStarts(rounds);
            engine.shell(SAVE_RULES + "\n" + DELETE_RULES);
            measureThroughput(wrk, rounds);
        } finally {
            engine.stop();
        }
    }

    private void measureStarts(int rounds) throws IOException, InterruptedException {
        var confined = new ArrayList<Double>();
        var bridged = new ArrayList<Double>();
        for (int round = 0; round < rounds; round++) {
            confined.add(startMillis(CONFINED));
            bridged.add(startMillis(BRIDGED));
            report.progress("starts", round + 1, rounds);
        }
        report.single("bridgedStartMillis", "first response, default bridge", median(bridged), "ms");
        report.single("confinedStartMillis", "first response, confined", median(confined), "ms");
        report.single("startDelayMillis", "delay of a confined container", median(confined) - median(bridged), "ms");
    }

    /** Returns the time from the request for an instance to its first response. */
    private double startMillis(Service service) throws IOException, InterruptedException {
        scale(service, 0);
        engine.shell("timeout 60 sh -c 'until [ $(docker ps -aq | wc -l) = 1 ]; do sleep 0.2; done'");
        long start = System.nanoTime();
        scale(service, 1);
        while (!responds(service)) {
            if (System.nanoTime() - start > START_MAX.toNanos()) {
                throw new IOException(
                        "Service '%s' did not respond within %d s.".formatted(service.name(), START_MAX.toSeconds()));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private void scale(Service service, int instances) throws IOException, InterruptedException {
        engine.shell(
                "curl -q -sS --fail-with-body --noproxy '*' -X PUT -H content-type:application/json -d '{\"instances\": %d}' '127.0.0.1:5050/v2/apps/%s?force=true'"
                        .formatted(instances, service.name()));
    }

    private static boolean responds(Service service) throws IOException {
        var connection = (HttpURLConnection) URI.create(service.url()).toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(10);
        connection.setReadTimeout(20);
        try {
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notYet) {
            return false;
        } finally {
            connection.disconnect();
        }
    }

    private void measureThroughput(Wrk wrk, int rounds) throws IOException, InterruptedException {
        var open = new ArrayList<Double>();
        var costs = new ArrayList<Double>();
        var losses = new ArrayList<Double>();
        for (int round = 0; round < rounds; round++) {
            // The two comparisons change sides, so that a drift favors neither.
            boolean openFirst = round % 2 == 0;
            double before = openFirst ? rate(wrk, CONFINED) : rateWithRules(wrk, BRIDGED);
            double confined = rateWithRules(wrk, CONFINED);
            double after = openFirst ? rateWithRules(wrk, BRIDGED) : rate(wrk, CONFINED);
            open.add(openFirst ? before : after);
            costs.add(100 * (1 - confined / open.getLast()));
            losses.add(100 * (1 - confined / (openFirst ? after : before)));
            report.progress("small responses", round + 1, rounds);
        }
        report.single("keepAlivePerSecond", "small responses, no rules", median(open), "requests/s");
        report.single("keepAliveCostPercent", "cost of the rules", median(costs), "%");
        report.single("keepAliveLossPercent", "loss against the default bridge", median(losses), "%");
    }

    private double rateWithRules(Wrk wrk, Service service) throws IOException, InterruptedException {
        engine.shell(LOAD_RULES);
        double rate = rate(wrk, service);
        engine.shell(DELETE_RULES);
        return rate;
    }

    private static double rate(Wrk wrk, Service service) throws IOException, InterruptedException {
        return wrk.run(service.url(), true).perSecond();
    }

    private static void writeFiles(Path home) throws IOException {
        Files.writeString(home.resolve("policy.json"), """
                {"default": {}, "image_users": ["confined"], "protect_services": {"ingress_addresses": ["%s"]}}""".formatted(ADDRESS));
        Files.writeString(home.resolve("nginx.conf"), """
                daemon off; pid /var/lib/nginx/pid; error_log stderr; events {}
                http { access_log off; keepalive_requests 1000000; server { listen 8080; return 200 ok; } }""");
        for (var service : List.of(CONFINED, BRIDGED)) {
            Files.writeString(
                    home.resolve(service.name() + ".yaml"), """
                    moorage: 1
                    kind: service
                    id: %1$s
                    role: %1$s
                    image: web:1
                    cpus: 0.5
                    port: 8080
                    hostPort: %2$d
                    publish: auto
                    """.formatted(service.name(), service.hostPort()));
        }
    }
}
