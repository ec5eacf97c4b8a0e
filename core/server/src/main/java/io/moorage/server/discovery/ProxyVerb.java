package io.moorage.server.discovery;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.FlagUnits;
import io.moorage.discovery.proxy.ProxyConfig;
import io.moorage.discovery.proxy.RequestLog;
import io.moorage.discovery.proxy.ServiceProxy;
import io.moorage.discovery.proxy.TrustedClients;
import io.moorage.server.options.HostVerb;
import io.moorage.server.process.Stopping;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "proxy",
        description =
                "Run a load balancer for services: TCP and UDP by service port, HTTP and HTTPS by host name and path.",
        footer = {
            "",
            "Give a service a host name with 'routes'. The proxy learns the other masters by itself.",
            "For HTTPS, 'proxy.certificate' names a secret with the certificate and its key."
        })
public final class ProxyVerb extends BalancerVerb {
    private static final int TIMEOUT_SECONDS_MAX = 86_400;
    private static final String ALL_PORTS = "1-65535";

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "address for HTTP by host name; service ports use the same host (default: ${DEFAULT-VALUE})")
    private String http = "127.0.0.1:8000";

    @Option(names = "--https", paramLabel = "HOST:PORT", description = "address for HTTPS by host name (default: none)")
    private Optional<String> https = Optional.empty();

    @Option(
            names = "--service-ports",
            paramLabel = "FROM-TO|none",
            description = "service ports to open (default: all on loopback or with --group, else none)")
    private Optional<String> servicePorts = Optional.empty();

    @Option(
            names = "--client-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description =
                    "how long a client may stall an HTTP request or response (default: 60s with --https, else 1h)")
    private Optional<Integer> clientTimeout = Optional.empty();

    @Option(
            names = "--server-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "how long an instance may take to respond (default: ${DEFAULT-VALUE}s)")
    private int serverTimeout = 3_600;

    @Option(
            names = "--trust-forwarded",
            paramLabel = "CIDR|none",
            split = ",",
            description =
                    "keep the X-Forwarded-* headers of clients in these networks (default: none with --https, else all)")
    private List<String> trusted = List.of();

    @Option(
            names = "--access-log",
            paramLabel = "FILE",
            description = "append a JSON line for each HTTP request; rotate the file with copytruncate")
    private Optional<Path> accessLog = Optional.empty();

    @Option(names = "--metrics", paramLabel = "HOST:PORT", description = "serve request counts to Prometheus")
    private Optional<String> metrics = Optional.empty();

    @Mixin
    private DnsOption dns = new DnsOption();

    public ProxyVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var config = config();
        warnings().forEach(this::warn);
        var names = dns.listen(this);
        var log = requestLog();
        var proxy = start(
                "Cannot start the proxy on %s."
                        .formatted(http + https.map(" and "::concat).orElse("")),
                () -> ServiceProxy.start(config, this::masters, log));
        announceAddress();
        var url = "http://%s:%d".formatted(config.host(), proxy.httpPort());
        var json = Json.object().put("url", url);
        var httpsUrl = https.map(text -> "https://%s:%d"
                .formatted(DnsOption.listenAddress(text, "--https").host(), proxy.httpsPort()));
        httpsUrl.ifPresent(text -> json.put("httpsUrl", text));
        names.ifPresent(server -> {
            server.follow(masters());
            json.put("dnsPort", server.port());
        });
        answerLine(json);
        say("Proxy listening on %s. 'moor describe ID' shows a service's ports and host names."
                .formatted(url + httpsUrl.map(" and "::concat).orElse("")));
        AutoCloseable both = () -> {
            try (log) {
                proxy.close();
                endSession();
            }
        };
        Stopping.onSignal(both, new CompletableFuture<>(), invocation(), () -> "The proxy has stopped.");
        return ExitCode.OK;
    }

    ProxyConfig config() {
        var address = DnsOption.listenAddress(http, "--http");
        var secure = https.map(text -> DnsOption.listenAddress(text, "--https"));
        // Before it had TLS, the proxy let a client pause an upload or a download for an hour.
        int clientSeconds = clientTimeout.orElse(https.isPresent() ? 60 : 3_600);
        return new ProxyConfig(
                address.host(),
                address.port(),
                secure.map(one -> new InetSocketAddress(one.host(), one.port())),
                portRange(),
                groups,
                trustedClients(),
                new ProxyConfig.Timeouts(
                        drainTimeout(),
                        HostVerb.seconds("--client-timeout", clientSeconds, TIMEOUT_SECONDS_MAX),
                        HostVerb.seconds("--server-timeout", serverTimeout, TIMEOUT_SECONDS_MAX)));
    }

    /** Names the released defaults that are unsafe beyond loopback. A flag with any value silences its warning. */
    List<String> warnings() {
        if (!isExposed()) {
            return List.of();
        }
        var warnings = new ArrayList<String>();
        if (https.isEmpty() && trusted.isEmpty()) {
            warnings.add(
                    "Every client can forge its X-Forwarded-* headers. Set --trust-forwarded to your load balancer's network, or to 'none'.");
        }
        if (https.isEmpty() && clientTimeout.isEmpty()) {
            warnings.add("A client can stall a request for an hour. If the proxy is public, lower --client-timeout.");
        }
        return warnings;
    }

    private RequestLog requestLog() {
        var address = metrics.map(text -> DnsOption.listenAddress(text, "--metrics"));
        try {
            var log = new RequestLog(
                    accessLog.isPresent()
                            ? Optional.of(Files.newBufferedWriter(
                                    accessLog.get(), StandardOpenOption.CREATE, StandardOpenOption.APPEND))
                            : Optional.empty());
            if (address.isPresent()) {
                log.serveMetrics(new InetSocketAddress(
                        address.get().host(), address.get().port()));
            }
            return log;
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot open the proxy's access log or metrics port.",
                    e.toString(),
                    "Check --access-log and --metrics.");
        }
    }

    /** A proxy without TLS is commonly behind one that has it, and has always kept that one's headers. */
    private TrustedClients trustedClients() {
        if (trusted.isEmpty() && https.isEmpty()) {
            return TrustedClients.ALL;
        }

        try {
            return trusted.equals(List.of("none")) ? TrustedClients.NONE : TrustedClients.parse(trusted);
        } catch (IllegalArgumentException e) {
            throw FailedException.usage(
                    "Invalid value for --trust-forwarded.", String.valueOf(e.getMessage()), "Example: 10.0.0.0/24");
        }
    }

    private boolean isExposed() {
        var address =
                new InetSocketAddress(DnsOption.listenAddress(http, "--http").host(), 0);
        return !address.isUnresolved() && !address.getAddress().isLoopbackAddress();
    }

    IntPredicate portRange() {
        var text = servicePorts.orElse(groups.isEmpty() && isExposed() ? "none" : ALL_PORTS);
        if (text.equals("none")) {
            return port -> false;
        }
        var range = Pattern.compile("(\\d{1,5})-(\\d{1,5})").matcher(text);
        if (range.matches()) {
            int from = Integer.parseInt(range.group(1));
            int to = Integer.parseInt(range.group(2));
            if (from <= to && to <= PORT_MAX) {
                return port -> port >= from && port <= to;
            }
        }
        throw FailedException.usage(
                "Invalid value for --service-ports: '%s'.".formatted(text),
                "Expected a range of ports, or 'none'.",
                "Example: 10000-20000");
    }
}
