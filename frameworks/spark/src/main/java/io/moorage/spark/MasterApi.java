package io.moorage.spark;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.driver.JsonClient;
import java.io.IOException;
import java.time.Duration;

/** JSON requests to the masters, with the application's credential. */
final class MasterApi {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final JsonClient client;

    /** A response other than success. */
    static final class Rejection extends IOException {
        private static final long serialVersionUID = 1;

        final int status;

        Rejection(int status, String message) {
            super(message);
            this.status = status;
        }
    }

    MasterApi(String masters, ApplicationConfig config) {
        client = new JsonClient(masters, config.credential(), Duration.ofSeconds(config.connectSeconds()));
    }

    JsonNode send(String method, String path, String body) throws IOException {
        var reply = client.send(method, path, body);
        if (reply.status == 401) {
            throw new Rejection(
                    401,
                    "the master requires a valid credential. Set 'spark.moorage.principal' and 'spark.moorage.secretFile'.");
        } else if (reply.status >= 300) {
            throw new Rejection(reply.status, "%s (HTTP %d)".formatted(message(reply.body), reply.status));
        }
        return JSON.readTree(reply.body);
    }

    /** The native API responds in JSON, and Mesos' in text. */
    private static String message(String body) {
        try {
            return JSON.readTree(body).findPath("message").asText(body.strip());
        } catch (JsonProcessingException text) {
            return body.strip();
        }
    }
}
