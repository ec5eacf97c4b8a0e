package io.moorage.workload.format.bundled;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.workload.format.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The fields that describe the ports of a workload, their routes and their checks. */
@Internal
public final class PortFields {
    private static final int PORT_MAX = 65_535;
    private static final int PORTS_MAX = 99;

    private static final Field ROUTE = Field.object(
                    "routes",
                    "The host names, each with an optional path, whose HTTP requests the proxies send to the port.",
                    Field.text("match", "A host name with an optional path, such as example.org/api.")
                            .required(),
                    Field.text("strip", "A prefix that the proxy removes from the path, such as /api."))
            .shortFor("match");

    private static final List<Field> PROXY = List.of(
            Field.text("certificate", "The name of the secret with the certificate and key for the routes."),
            Field.flag(
                    "acme",
                    "Whether the routes need certificates from an ACME service: the masters', or one that a Traefik has itself."),
            Field.flag("redirect", "Whether HTTP is redirected to HTTPS once the host name has a certificate.")
                    .byDefault(true),
            Field.text("allow", "The addresses or networks of the only clients that may connect.")
                    .list(100),
            Field.text("login", "The password that clients must send, as REALM:USER:HASH from 'htpasswd -nB'."),
            Field.flag("sticky", "Whether a cookie keeps a browser on one instance."),
            Field.flag("http2", "Whether the proxies use HTTP/2 to the instances, as gRPC needs."),
            Field.choice(
                    "mode",
                    List.of("http", "tcp"),
                    "Whether the published port balances requests or connections. If omitted, it is http with routes, and else tcp."),
            Field.text("groups", "The groups of proxies that serve the port.").list(64),
            Field.flag("traefik", "Whether Traefik opens the published port, and not only 'moor proxy'.")
                    .byDefault(true));

    /** The fields {@code routes} and {@code proxy} of the kinds other than services. */
    public static final List<Field> ROUTES = List.of(
            ROUTE.list(RoutedWorkload.ROUTES_MAX),
            Field.object(
                    "proxy",
                    "How the proxies serve the routes.",
                    PROXY.stream()
                            .filter(field -> !List.of("acme", "mode", "traefik").contains(field.name()))
                            .toList()));

    private static final List<Field> PORT = List.of(
            Field.integer(
                            "port",
                            1,
                            PORT_MAX,
                            "The port to which clients connect. The program listens on $PORT, which is this port in a container with its own network, and a free one on the host's.")
                    .or("auto")
                    .formerly("portDefinitions", "portMappings", "containerPort", "endpoints"),
            Field.choice("protocol", List.of("tcp", "udp", "udp,tcp"), "The port's protocol.")
                    .byDefault("tcp"),
            Field.integer(
                            "hostPort",
                            1,
                            PORT_MAX,
                            "A fixed port on the agent. If omitted, it is a free one, or none on a named network.")
                    .or("auto")
                    .formerly("requirePorts"),
            ROUTE.list(1000),
            Field.flag(
                            "publish",
                            "The port that the proxies open for this one: true for the same number, another number, or 'auto' for one from 10000 to 20000.")
                    .or(Field.integer("publish", 1, PORT_MAX, "").or("auto"))
                    .formerly("servicePort"),
            Field.object("proxy", "How the proxies serve the routes and the published port.", PROXY));

    private static final Field CHECKED_PORT =
            Field.text("port", "The name of the port to check, or a fixed number. If omitted, it is the first port.");
    private static final Field HTTPS = Field.flag("https", "Whether the request uses HTTPS.");
    private static final Field TIMEOUT = Field.duration("timeout", 1, "The time after which a check fails.")
            .byDefault("5s")
            .formerly("timeoutSeconds");

    public static final Field HEALTH = Field.object(
                    "health",
                    "The check that an instance must pass to get traffic. An instance that keeps failing it is replaced. Without path or command, it opens a connection.",
                    Field.text("path", "The path of an HTTP request, which passes with a status from 200 to 399."),
                    Field.text("command", "A shell command that runs in the task and passes with exit code 0."),
                    Field.flag(
                                    "fromImage",
                                    "Whether the image's HEALTHCHECK is the default of 'command'. An image without one passes.")
                            .withoutDefault(),
                    CHECKED_PORT,
                    HTTPS,
                    Field.duration(
                                    "every",
                                    1,
                                    "The time between checks. Until the first one passes, they are more frequent.")
                            .byDefault("10s")
                            .formerly("intervalSeconds", "interval", "periodSeconds"),
                    TIMEOUT,
                    Field.integer(
                                    "failures",
                                    0,
                                    1_000_001,
                                    "The failures in a row after which the instance is replaced, or 0 for never.")
                            .byDefault(3)
                            .formerly("maxConsecutiveFailures", "failureThreshold", "retries"),
                    Field.duration("startTimeout", 0, "How long an instance may take to pass for the first time.")
                            .byDefault("5m")
                            .formerly("gracePeriodSeconds"),
                    Field.duration(
                                    "delay",
                                    0,
                                    "The time before the first check. With a delay, the first checks are not more frequent.")
                            .byDefault("0s")
                            .formerly("delaySeconds"))
            .shortFor("path")
            .or("none")
            .byDefault(
                    "a connection to the first port, if that is TCP",
                    task -> Optional.of(hasTcpPort(task) ? Map.of() : "none"))
            .formerly("healthChecks", "healthCheck", "healthcheck", "livenessProbe");

    /** The field {@code health} of a kind with one port. */
    public static final Field HEALTH_OF_PORT = HEALTH.byDefault(
            "a connection to the port, if there is one",
            definition -> Optional.of(Map.of()).filter(any -> definition.has("port")));

    static final List<Field> JOB = Field.merge(
            ROUTES,
            Field.integer(
                            "port",
                            1,
                            PORT_MAX,
                            "The port of a single task, or of a gang's first member, for 'routes' and 'health'. The program listens on $PORT, which is this port in a container with its own network, and a free one on the host's.")
                    .or("auto"),
            HEALTH_OF_PORT);

    static final List<Field> ENGINE = Field.merge(
            ROUTES,
            Field.text(
                            "port",
                            "The name of the HTTP endpoint that 'routes' lead to while its component is ready. A change restarts that component.")
                    .byDefault(
                            "dashboard, with routes",
                            definition -> Optional.of("dashboard").filter(any -> definition.has("routes"))));

    static final List<Field> ALL = Field.merge(
            PORT,
            Field.object(
                            "ports",
                            "Further ports by name. Each has the fields port, protocol, hostPort, routes, publish and proxy. On the host's network, the program listens on $PORT_NAME.",
                            Field.merge(
                                    PORT,
                                    Field.text("labels", "Labels of the port.").map("NAME", 256)))
                    .shortFor("port")
                    .map("NAME", PORTS_MAX),
            HEALTH,
            Field.object(
                            "ready",
                            "An HTTP check that holds back traffic while it fails, and replaces nothing.",
                            Field.text("path", "The path to request.").required(),
                            CHECKED_PORT.describedAs(
                                    "The name of the port to check. If omitted, it is the first port."),
                            HTTPS,
                            Field.duration("every", 1, "The time between checks.")
                                    .byDefault("10s")
                                    .formerly("intervalSeconds", "interval"),
                            TIMEOUT,
                            Field.integer(
                                            "failures",
                                            0,
                                            1_000_000,
                                            "The failures in a row after which a ready instance gets no traffic, or 0 for never.")
                                    .byDefault(3)
                                    .formerly("failureThreshold", "continuous"),
                            Field.integer("statuses", 100, 999, "The statuses that mean ready.")
                                    .list(500)
                                    .byDefault(List.of(200, 204)))
                    .shortFor("path")
                    .formerly("readinessChecks", "readinessProbe"));

    private PortFields() {}

    private static boolean hasTcpPort(JsonNode task) {
        return Stream.concat(
                        Stream.of(task).filter(own -> own.has("port")),
                        task.path("ports").valueStream())
                .limit(1)
                .anyMatch(port -> port.path("protocol").asText().contains("tcp"));
    }
}
