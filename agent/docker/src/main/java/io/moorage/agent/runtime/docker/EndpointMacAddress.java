package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.dockerjava.transport.DockerHttpClient;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Copies the MAC address of a new container to its network endpoint, which the client library cannot set. Docker's API
 * reads only the container's field before version 1.44, and only the endpoint's from 1.52.
 */
record EndpointMacAddress(DockerHttpClient engine) implements DockerHttpClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String FIELD = "MacAddress";

    @Override
    public Response execute(Request request) {
        var body = request.bodyBytes();
        return engine.execute(
                body != null && request.path().startsWith("/containers/create")
                        ? Request.builder()
                                .from(request)
                                .bodyBytes(complete(body))
                                .build()
                        : request);
    }

    private static byte[] complete(byte[] body) {
        try {
            var container = (ObjectNode) JSON.readTree(body);
            var network = container.at("/HostConfig/NetworkMode").asText();
            if (!container.hasNonNull(FIELD) || network.equals("none")) {
                return body;
            }
            container
                    .withObjectProperty("NetworkingConfig")
                    .withObjectProperty("EndpointsConfig")
                    .withObjectProperty(network)
                    .set(FIELD, container.get(FIELD));
            return JSON.writeValueAsBytes(container);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        engine.close();
    }
}
