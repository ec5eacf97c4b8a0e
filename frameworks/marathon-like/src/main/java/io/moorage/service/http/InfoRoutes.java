package io.moorage.service.http;

import static io.moorage.framework.http.Routes.wrongMethod;

import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Who this is, and that it answers. */
final class InfoRoutes {
    private static final String PONG = "pong";
    private static final String JSON = "application/json";
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})$");
    private static final Pattern QUALITY = Pattern.compile(";\\s*q=(\\d?\\.\\d+|\\d)");

    /** The Marathon release whose API is served. Clients compare it with the releases that they support. */
    private static final String MARATHON_VERSION = "1.10.26";

    /** The values of Marathon's {@code --enable_features} that are always on here. */
    private static final List<String> FEATURES =
            List.of("external_volumes", "gpu_resources", "secrets", "task_killing");

    private final ServiceEngine engine;
    private final Map<String, String> config;

    InfoRoutes(ServiceEngine engine, Map<String, String> config) {
        this.engine = engine;
        this.config = config;
    }

    Response ping(Call call) {
        if (!call.method().equals("GET") && !call.method().equals("HEAD")) {
            throw wrongMethod("GET");
        }
        return pongType(call.request().headers().getOrDefault("accept", ""))
                .map(type -> type.equals(JSON)
                        ? Answer.json(200, TextNode.valueOf(PONG))
                        : new Response(200, Map.of("Content-Type", type), Blob.utf8(PONG)))
                .orElseGet(() -> new Response(204, Map.of(), Blob.utf8("")));
    }

    /** Returns the text or JSON type that the client prefers, if it accepts any. */
    private static Optional<String> pongType(String accept) {
        return Stream.of((accept.isBlank() ? "*/*" : accept)
                        .toLowerCase(Locale.ROOT)
                        .split(",", -1))
                .filter(range -> quality(range) > 0)
                .sorted(Comparator.comparingDouble(InfoRoutes::quality)
                        .reversed()
                        .thenComparing(range -> range.contains("*")))
                .map(range -> switch (range.split(";", -1)[0].strip()) {
                    case "*", "*/*", "text/*" -> "text/plain";
                    case "application/*" -> JSON;
                    case String type -> type;
                })
                .filter(type -> type.equals(JSON) || type.matches("text/[\\w.+-]+"))
                .findFirst();
    }

    private static double quality(String range) {
        var quality = QUALITY.matcher(range);
        return quality.find() ? Double.parseDouble(quality.group(1)) : 1;
    }

    Response leader(Call call) {
        return switch (call.method()) {
            case "GET" -> Answer.json(200, JsonText.object().put("leader", leaderAddress()));
            case "DELETE" ->
                Answer.message(
                        501,
                        "Cannot make leader '%s' step down: the service framework does not control the master that hosts it. Restart that master to cause an election."
                                .formatted(leaderAddress()));
            default -> throw wrongMethod("GET");
        };
    }

    /** The framework id is what DNS and load balancers read; it is null until the master has given one. */
    Response info() {
        var body = JsonText.object()
                .put("name", "marathon")
                .put("version", config.getOrDefault("version", MARATHON_VERSION))
                .put("buildref", "moorage")
                .put("elected", true)
                .put("leader", leaderAddress())
                .put("frameworkId", engine.frameworkId().map(id -> id.value()).orElse(null));
        var url = config.getOrDefault("leader_url", "http://" + leaderAddress());
        var settings = body.putObject("marathon_config")
                .put("master", leaderAddress())
                .put("mesos_leader_ui_url", url + "/")
                .put("webui_url", url)
                .put("framework_name", "marathon")
                .put("failover_timeout", 604_800)
                .put("ha", true)
                .put("checkpoint", true)
                .put("local_port_min", 10_000)
                .put("local_port_max", 20_000)
                .put("hostname", config.getOrDefault("hostname", "localhost"))
                .put("mesos_role", "*")
                .put("task_launch_timeout", 300_000)
                .put("reconciliation_interval", 600_000)
                .put("decline_offer_duration", 120_000);
        FEATURES.forEach(settings.putArray("features")::add);
        body.putObject("zookeeper_config");
        var http = body.putObject("http_config");
        var port = PORT.matcher(url);
        if (port.find()) {
            // Marathon reports http_port even when it serves only HTTPS.
            http.put("http_port", Integer.parseInt(port.group(1)));
            http.set("https_port", url.startsWith("https:") ? http.get("http_port") : http.nullNode());
        }
        return Answer.json(200, body);
    }

    private String leaderAddress() {
        return config.getOrDefault("leader", "localhost:5050");
    }
}
