package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The lines of {@code moor describe} about an app's addresses and autoscaling. An older master has neither. */
public record AppDetails(Optional<JsonNode> discovery, Optional<JsonNode> autoscale) {
    public static AppDetails fetch(MasterClient master, App app) {
        return new AppDetails(
                get(master, "/v2/discovery/apps", app),
                app.json().has("autoscale") ? get(master, "/v2/autoscale", app) : Optional.empty());
    }

    public void addTo(ObjectNode json) {
        discovery.ifPresent(found -> json.set("discovery", found));
        autoscale.ifPresent(found -> json.set("autoscale", found));
    }

    public List<String> lines(App app, Instant now) {
        var lines = new ArrayList<String>();
        discovery.ifPresent(service -> {
            lines.add("  DNS name    %s.marathon.mesos"
                    .formatted(service.path("name").asText().replace('.', '-')));
            for (var port : service.path("ports")) {
                var addresses = new ArrayList<String>();
                if (port.path("servicePort").asInt() != 0) {
                    addresses.add("service port " + port.path("servicePort").asInt());
                }
                port.path("hosts").forEach(host -> addresses.add("host " + host.asText()));
                if (!addresses.isEmpty()) {
                    lines.add("  proxy       " + String.join(", ", addresses));
                }
            }
        });
        autoscale.ifPresent(state -> {
            var policy = app.json().path("autoscale");
            lines.add("  autoscale   %s to %s instances. %s"
                    .formatted(
                            policy.path("minInstances"),
                            policy.path("maxInstances"),
                            state.path("status").asText()));
            for (var decision : state.path("decisions")) {
                lines.add("  scaled      from %s to %s, %s. %s"
                        .formatted(
                                decision.path("from"),
                                decision.path("to"),
                                Words.relative(decision.path("at").asText(), now),
                                decision.path("reason").asText()));
            }
        });
        return lines;
    }

    private static Optional<JsonNode> get(MasterClient master, String prefix, App app) {
        return Optional.of(master.get(MasterClient.path(prefix, app.id())))
                .filter(Answer::ok)
                .map(Answer::json);
    }
}
