package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.transport.DockerHttpClient;
import io.moorage.api.DockerOptions;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Addresses containers that have the parameter {@code name}. That name may belong to another container at any time, so
 * the agent never uses it. It uses a unique reference, which is a label of the container. This client replaces the
 * reference in a request's path with the container's ID; if there is no such container, the engine responds with 404.
 */
record CustomNames(DockerHttpClient engine) implements DockerHttpClient {
    static final String LABEL = "moorage.reference";

    private static final String PREFIX = "labelled-";
    private static final Pattern REFERENCE = Pattern.compile("/containers/(" + PREFIX + "[\\w.-]+)");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns the name that the task chose. */
    static Optional<String> of(ContainerConfig container) {
        return container.task().container().flatMap(info -> DockerOptions.value(info.parameters(), "name"));
    }

    /** Returns the text that identifies any task's container in requests. */
    static String reference(String owner, ContainerConfig container) {
        return (of(container).isPresent() ? PREFIX : "") + ContainerLabels.name(owner, container.containerId());
    }

    @Override
    public Response execute(Request request) {
        var match = REFERENCE.matcher(request.path());
        if (!match.find()) {
            return engine.execute(request);
        }
        var path = match.replaceFirst("/containers/" + resolve(match.group(1)));
        return engine.execute(Request.builder().from(request).path(path).build());
    }

    private String resolve(String reference) {
        var filter = URLEncoder.encode("{\"label\":[\"%s=%s\"]}".formatted(LABEL, reference), StandardCharsets.UTF_8);
        try (var response = engine.execute(Request.builder()
                .method(Request.Method.GET)
                .path("/containers/json?all=1&filters=" + filter)
                .build())) {
            if (response.getStatusCode() != 200) {
                throw new IOException("Docker responded with status " + response.getStatusCode());
            }
            return JSON.readTree(response.getBody().readAllBytes()).at("/0/Id").asText(reference);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        engine.close();
    }
}
