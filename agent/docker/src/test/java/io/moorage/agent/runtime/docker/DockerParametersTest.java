package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.core.command.CreateContainerCmdImpl;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.DockerOptions;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DockerParametersTest {
    private static final ObjectMapper JSON = new ObjectMapper().disable(SerializationFeature.FAIL_ON_EMPTY_BEANS);

    @Test
    void shouldTranslateEveryOptionThatFrameworksAccept() {
        var appliedElsewhere =
                Set.of("cpu-shares cpus env label log-driver log-opt memory name network publish-all restart rm"
                        .split(" ", -1));
        var empty = request(create());
        for (var option : DockerOptions.names()) {
            var value = Stream.of("src=v,dst=/d", "chown", "true", "1", "/a:/b", "nofile=1", "none", "no", "false")
                    .filter(sample ->
                            DockerOptions.problem(new Parameter(option, sample)).isEmpty())
                    .findFirst()
                    .orElseThrow();

            assertThat(request(create(option + "=" + value)).equals(empty))
                    .as(option)
                    .isEqualTo(appliedElsewhere.contains(option));
        }
    }

    @Test
    void shouldReadSizesInEverySpellingOfDocker() {
        var random = new Random(1);
        for (int i = 0; i < 100; i++) {
            long halves = random.nextInt(10_000);
            int unit = random.nextInt(4);
            var size = String.valueOf(halves / 2.0)
                    + "kMgT".charAt(unit)
                    + List.of("", "b", "iB").get(i % 3);

            assertThat(create("shm-size=" + size))
                    .extracting("hostConfig.shmSize")
                    .isEqualTo(halves << (10 * unit + 9));
        }
        assertThat(create("memory-swap=-1")).extracting("hostConfig.memorySwap").isEqualTo(-1L);
    }

    @Test
    void shouldInstallNoSignalHandlerInASharedPidNamespace() {
        var shared = create("entrypoint=/bin/sh", "pid=host").withCmd("-c", "run");
        var own = create("entrypoint=/bin/sh").withCmd("-c", "run");

        ShellTermination.install(shared);
        ShellTermination.install(own);

        assertThat(shared.getCmd()).containsExactly("-c", "run");
        assertThat(own.getCmd()).anyMatch(word -> word.startsWith("trap"));
    }

    static List<Parameter> parse(String... pairs) {
        return Stream.of(pairs)
                .map(pair -> pair.split("=", 2))
                .map(parts -> new Parameter(parts[0], parts[1]))
                .toList();
    }

    private static CreateContainerCmd create(String... pairs) {
        var host = new HostConfig();
        var create = new CreateContainerCmdImpl(command -> null, null, "image").withHostConfig(host);
        new DockerParameters(parse(pairs)).apply(create, host);
        return create;
    }

    /** Executing the command completes its network settings. */
    private static JsonNode request(CreateContainerCmd create) {
        create.getHostConfig().withNetworkMode("named");
        create.exec();
        return JSON.valueToTree(create);
    }
}
