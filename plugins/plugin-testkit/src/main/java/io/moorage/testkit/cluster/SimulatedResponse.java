package io.moorage.testkit.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.api.Stable;
import io.moorage.api.scheduler.Response;

/** An HTTP response from the scheduler, or from the master on its behalf. */
@Stable(since = "0.6")
public record SimulatedResponse(int status, String body) {
    private static final JsonMapper MAPPER = new JsonMapper();

    static SimulatedResponse of(Response response) {
        return new SimulatedResponse(response.status(), response.body().toUtf8());
    }

    /** Parses the body as JSON, failing the test if it is malformed. */
    public JsonNode json() {
        try {
            return MAPPER.readTree(body);
        } catch (JsonProcessingException e) {
            throw new AssertionError("The response (status %d) is not JSON: %s".formatted(status, body), e);
        }
    }
}
