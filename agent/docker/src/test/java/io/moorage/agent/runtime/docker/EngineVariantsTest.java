package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.transport.DockerHttpClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests that depend on the kind, version or configuration of the engine. */
class EngineVariantsTest {
    private static final ObjectMapper JSON = DockerClientConfig.getDefaultObjectMapper();

    @ParameterizedTest
    @CsvSource({
        // version, an available driver, the default driver, the task's parameter, the requested driver, a size option
        "29.0.1, local, json-file, init=true, local, max-size",
        "29.0.1, local, none, init=true, local, max-size",
        "29.0.1, local, fluentd, init=true, '', cache-max-size",
        "29.0.1, local, fluentd, log-driver=none, local, max-size",
        "29.0.1, local, fluentd, log-driver=gelf, gelf, cache-max-size",
        "19.03.5, local, fluentd, init=true, local, max-size",
        "5.4.2, k8s-file, journald, init=true, json-file, max-size",
        "5.4.2, k8s-file, journald, log-driver=none, json-file, max-size"
    })
    void shouldChooseALogThatTheEngineCanServe(
            String version, String available, String configured, String parameter, String driver, String option)
            throws IOException {
        var info = JSON.readTree("{\"ServerVersion\":\"%s\",\"LoggingDriver\":\"%s\",\"Plugins\":{\"Log\":[\"%s\"]}}"
                .formatted(version, configured, available));

        var log = JSON.valueToTree(LogDrivers.of(info)
                .choose(
                        new DockerParameters(DockerParametersTest.parse(parameter)),
                        DockerConfig.of("owner", Path.of("/state"), "127.0.0.1")));

        assertThat(log.path("Type").asText("")).isEqualTo(driver);
        assertThat(log.path("Config").has(option)).isTrue();
    }

    @Test
    void shouldSetTheMacAddressOnTheContainerAndItsEndpoint() throws IOException {
        // given
        List<byte[]> bodies = new ArrayList<>();
        var recorder = new DockerHttpClient() {
            @Override
            public Response execute(Request request) {
                bodies.add(request.bodyBytes());
                throw new IllegalStateException("recorded");
            }

            @Override
            public void close() {}
        };
        var config = DefaultDockerClientConfig.createDefaultConfigBuilder().build();
        var host = new HostConfig().withNetworkMode("blue");
        var create = DockerClientImpl.getInstance(config, new EndpointMacAddress(recorder))
                .createContainerCmd("image")
                .withHostConfig(host);
        new DockerParameters(DockerParametersTest.parse("mac-address=02:00:00:00:00:07", "network-alias=web"))
                .apply(create, host);

        // when
        assertThatThrownBy(create::exec).hasMessage("recorded");

        // then
        var body = JSON.readTree(bodies.getFirst());
        var endpoint = body.at("/NetworkingConfig/EndpointsConfig/blue");
        assertThat(body.path("MacAddress").asText()).isEqualTo("02:00:00:00:00:07");
        assertThat(endpoint.path("MacAddress").asText()).isEqualTo("02:00:00:00:00:07");
        assertThat(endpoint.at("/Aliases/0").asText()).isEqualTo("web");
    }
}
