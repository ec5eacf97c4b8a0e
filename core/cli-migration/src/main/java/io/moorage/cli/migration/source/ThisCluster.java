package io.moorage.cli.migration.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.MasterClient;
import java.util.Optional;

/** The APIs that this cluster's master serves. */
public record ThisCluster(MasterClient master) implements Api {
    @Override
    public String address() {
        return "this cluster";
    }

    @Override
    public Answer send(String method, String path, Optional<JsonNode> body) {
        return switch (method) {
            case "GET" -> master.get(path);
            case "POST" -> master.post(path, body);
            case "PUT" -> master.put(path, body.orElseThrow());
            default -> throw new IllegalArgumentException("An import does not use " + method);
        };
    }
}
