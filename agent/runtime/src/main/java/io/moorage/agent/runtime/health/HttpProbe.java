package io.moorage.agent.runtime.health;

import io.moorage.agent.runtime.MarkedSockets;
import io.moorage.api.CheckStatus;
import io.moorage.api.HealthCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Healthy on a status of 200 to 399. By raw sockets, because of what a task's answer must not do to the agent: it is read up to a bound and a
 * deadline, the body only on request; redirects are followed, but only to this host; certificates are not verified, as in Mesos, for they rarely name 127.0.0.1.
 */
final class HttpProbe {
    static final int REDIRECTS_MAX = 5;

    private final String host;
    private final Deadline deadline;
    private final boolean readsBody;
    private final IntPredicate ownPorts;
    private boolean connected;
    private boolean clientError;

    private record Response(ResponseHead head, Optional<CheckStatus.Body> body) {}

    private HttpProbe(String host, Deadline deadline, boolean readsBody, IntPredicate ownPorts) {
        this.ownPorts = ownPorts;
        this.readsBody = readsBody;
        this.host = host;
        this.deadline = deadline;
    }

    /**
     * Probes the first host that accepts a connection. If none does, the result is that of the first host. After a 4xx
     * status one more host may respond, because a server may restrict its health endpoint to loopback.
     */
    static ProbeResult run(
            Stream<String> hosts, HealthCheck.Http check, Duration timeout, boolean readsBody, IntPredicate ownPorts) {
        var deadline = Deadline.in(timeout);
        var failure = Optional.<ProbeResult>empty();
        boolean rejected = false;
        for (var each = hosts.iterator(); each.hasNext(); ) {
            var probe = new HttpProbe(each.next(), deadline, readsBody, ownPorts);
            var result = probe.run(check);
            if (probe.connected) {
                if (rejected || !probe.clientError) {
                    return result;
                }
                rejected = true;
                failure = Optional.of(result);
            }
            failure = failure.or(() -> Optional.of(result));
        }
        return failure.orElseThrow();
    }

    private ProbeResult run(HealthCheck.Http check) {
        var path = check.path().startsWith("/") ? check.path() : "/" + check.path();
        var first = check.scheme() + "://" + ProbeHosts.authority(host, check.port()) + path;
        try {
            return follow(URI.create(first));
        } catch (IOException | IllegalArgumentException e) {
            return noAnswer("GET %s failed: %s".formatted(first, e.getMessage()));
        }
    }

    private ProbeResult follow(URI first) throws IOException {
        var at = first;
        for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
            var response = get(at);
            var next = response.head().redirectsTo(at).filter(this::isHere);
            if (next.isEmpty()) {
                clientError = response.head().status() / 100 == 4;
                return answered(at, response.head().status(), response.body());
            }
            at = next.get();
        }
        return noAnswer("GET %s was redirected more than %d times".formatted(first, REDIRECTS_MAX));
    }

    private static ProbeResult answered(URI at, int status, Optional<CheckStatus.Body> body) {
        boolean healthy = status >= 200 && status < 400;
        return new ProbeResult(
                new CheckStatus.Http(Optional.of(status), body),
                healthy ? Optional.empty() : Optional.of("GET %s returned status %d".formatted(at, status)));
    }

    private static ProbeResult noAnswer(String problem) {
        return new ProbeResult(new CheckStatus.Http(Optional.empty()), Optional.of(problem));
    }

    /** Else a task could have the agent knock at any door that the agent reaches. */
    private boolean isHere(URI target) {
        return Optional.ofNullable(target.getHost())
                .filter(name -> name.equals(host)
                        || name.equals("[" + host + "]")
                        || name.equals("localhost")
                        || name.equals("127.0.0.1"))
                .isPresent();
    }

    private Response get(URI at) throws IOException {
        boolean secure = "https".equals(at.getScheme());
        int port = at.getPort() >= 0 ? at.getPort() : secure ? 443 : 80;
        try (var plain = new Socket()) {
            var address = new InetSocketAddress(InetAddress.getByName(host), port);
            MarkedSockets.connect(plain, address, deadline.millisLeft(), ownPorts.test(port));
            connected = true;
            deadline.bound(plain);
            try (var socket = secure ? AnyCertificate.layer(plain, host, port) : plain) {
                socket.getOutputStream().write(request(at, port));
                var head = ResponseHead.read(socket, deadline);
                return new Response(
                        head,
                        readsBody && head.isFinal()
                                ? Optional.of(new ResponseBody(head, socket, deadline).read())
                                : Optional.empty());
            }
        }
    }

    private static byte[] request(URI at, int port) {
        var path = at.getRawPath() == null || at.getRawPath().isEmpty() ? "/" : at.getRawPath();
        var target = at.getRawQuery() == null ? path : path + "?" + at.getRawQuery();
        return "GET %s HTTP/1.1\r\nHost: %s:%d\r\nUser-Agent: moorage-health-check\r\nAccept: */*\r\nConnection: close\r\n\r\n"
                .formatted(target, at.getHost(), port)
                .getBytes(java.nio.charset.StandardCharsets.ISO_8859_1);
    }
}
