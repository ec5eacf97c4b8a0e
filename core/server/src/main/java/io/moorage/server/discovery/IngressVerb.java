package io.moorage.server.discovery;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.discovery.traefik.IngressSettings;
import io.moorage.discovery.traefik.TraefikIngress;
import io.moorage.server.process.Stopping;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "ingress",
        description = "Run Traefik for services, in place of 'moor proxy'.",
        footer = {
            "",
            "It needs Traefik 3.7 or newer, which takes further settings from TRAEFIK_* variables.",
            "Leave its log on standard output. examples/ingress.yaml runs it as a service.",
            "",
            "Traefik ends uploads, including a gRPC client's stream, after 60 seconds. To allow more, set",
            "TRAEFIK_ENTRYPOINTS_WEBSECURE_TRANSPORT_RESPONDINGTIMEOUTS_READTIMEOUT.",
            "",
            "A secret's certificate from an untrusted issuer is withheld if it has a name that 'proxy_hosts' does not grant.",
            "To trust a private authority, set MOOR_JAVA_OPTS=-Djavax.net.ssl.trustStore=FILE."
        })
public final class IngressVerb extends BalancerVerb {
    /** Traefik rebuilds each port's routers at every change. */
    private static final int SERVICE_PORTS_MAX = 200;

    private static final int SERVING_SECONDS_MAX = 60;
    private static final Pattern TWO_PORTS = Pattern.compile("([1-9]\\d{0,4}),([1-9]\\d{0,4})");
    private static final Pattern RANGE = Pattern.compile("([1-9]\\d{0,4})(?:-(\\d{1,5}))?");

    @Option(names = "--traefik", paramLabel = "PROGRAM", description = "Traefik's path (default: ${DEFAULT-VALUE})")
    private String program = "traefik";

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "address for HTTP; service ports use the same host (default: ${DEFAULT-VALUE})")
    private String http = "127.0.0.1:8000";

    @Option(names = "--https", paramLabel = "HOST:PORT", description = "address for HTTPS (default: ${DEFAULT-VALUE})")
    private String https = "127.0.0.1:8443";

    @Option(
            names = "--service-ports",
            paramLabel = "PORT|FROM-TO",
            split = ",",
            description = "service ports to open (default: none)")
    private List<String> servicePorts = List.of();

    @Option(
            names = "--public-ports",
            paramLabel = "HTTP,HTTPS",
            description =
                    "ports for URLs and redirects behind a port mapping, such as 80,443 (default: the listening ports)")
    private String publicPorts = "";

    public IngressVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var settings = settings();
        var ingress = start(
                "Cannot start the ingress.",
                () -> TraefikIngress.start(settings, this::masters, invocation().out()));
        announceAddress();
        var ended = new CompletableFuture<String>();
        var exited = ingress.ended().thenAccept(ended::complete);
        var announced = ingress.serving()
                .completeOnTimeout(false, SERVING_SECONDS_MAX, TimeUnit.SECONDS)
                .thenAccept(serving -> announce(serving, ended));
        Stopping.onSignal(
                () -> {
                    exited.cancel(false);
                    announced.cancel(false);
                    ingress.close();
                    endSession();
                },
                ended,
                invocation(),
                () -> "The ingress has stopped.");
        return ExitCode.OK;
    }

    private void announce(boolean serving, CompletableFuture<String> ended) {
        if (serving) {
            answerLine(Json.object().put("url", "http://" + http).put("httpsUrl", "https://" + https));
            say("Traefik listening on http://%s and https://%s. 'moor describe ID' shows a service's URLs."
                    .formatted(http, https));
        } else {
            ended.complete(
                    "Traefik did not load its routes within %d s. It ignores its variables if it finds a file such as /etc/traefik/traefik.yml; remove that."
                            .formatted(SERVING_SECONDS_MAX));
        }
    }

    IngressSettings settings() {
        var plain = address(http, "--http");
        var secure = address(https, "--https");
        return new IngressSettings(
                program,
                invocation().environment(),
                plain,
                secure,
                ports(),
                groups,
                drainTimeout(),
                publicPorts.isEmpty() ? plain.getPort() : publicPort(1),
                publicPorts.isEmpty() ? secure.getPort() : publicPort(2));
    }

    private int publicPort(int position) {
        var match = TWO_PORTS.matcher(publicPorts);
        if (!match.matches() || Integer.parseInt(match.group(position)) > PORT_MAX) {
            throw FailedException.usage(
                    "Invalid value for --public-ports: '%s'.".formatted(publicPorts),
                    "Expected the ports for HTTP and HTTPS.",
                    "Example: 80,443");
        }
        return Integer.parseInt(match.group(position));
    }

    private static InetSocketAddress address(String text, String flag) {
        var address = DnsOption.listenAddress(text, flag);
        if (address.port() == 0) {
            throw FailedException.usage(
                    "Invalid address '%s' in %s.".formatted(text, flag),
                    "Traefik needs a fixed port.",
                    "Example: 0.0.0.0:443");
        }
        return InetSocketAddress.createUnresolved(address.host(), address.port());
    }

    private Set<Integer> ports() {
        var ports = new TreeSet<Integer>();
        for (var text : servicePorts) {
            var range = RANGE.matcher(text);
            int from = range.matches() ? Integer.parseInt(range.group(1)) : 0;
            int to = from != 0 && range.group(2) != null ? Integer.parseInt(range.group(2)) : from;
            IntStream.rangeClosed(from, to).forEach(ports::add);
            if (from == 0 || to < from || to > PORT_MAX || ports.size() > SERVICE_PORTS_MAX) {
                throw FailedException.usage(
                        "Invalid value for --service-ports: '%s'.".formatted(text),
                        "Expected ports or ranges, with up to %d ports in all.".formatted(SERVICE_PORTS_MAX),
                        "Example: 5432,9000-9019");
            }
        }
        return ports;
    }
}
