package io.moorage.discovery.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** Blocking requests to whichever master responds. */
@FunctionalInterface
public interface MasterApi {
    /** Sends a request without a body. Throws with the reason unless the response has a 2xx status. */
    JsonNode send(String method, String path) throws IOException;

    /** The same for a PUT with a body. */
    default JsonNode put(String path, JsonNode body) throws IOException {
        throw new IOException("This client cannot send a body.");
    }
}
