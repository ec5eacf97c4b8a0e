package io.moorage.server.mesos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MesosArgumentsTest {
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    private List<String> translated(Map<String, String> environment, String... arguments) {
        var err = new PrintStream(errors, true, StandardCharsets.UTF_8);
        var invocation = new Invocation(err, err, environment, Path.of("/"), () -> Instant.EPOCH, List.of());
        return List.of(MesosArguments.translate(invocation, arguments));
    }

    private List<String> translated(String... arguments) {
        return translated(Map.of(), arguments);
    }

    @Test
    void shouldStartAMasterByAMesosCommandLine() {
        // when
        var ours = translated(
                "master",
                "--ip=10.0.0.1",
                "--port=5050",
                "--work_dir=/var/lib/mesos",
                "--quorum=1",
                "--registry=replicated_log",
                "--agent_ping_timeout=15secs",
                "--max_agent_ping_timeouts=5",
                "--agent_reregister_timeout=10mins",
                "--offer_timeout",
                "1500ms",
                "--min_allocatable_resources=cpus:0.5|mem:256",
                "--no-filter_gpu_resources",
                "--allocator=HierarchicalDRF",
                "--domain={\"fault_domain\":{\"region\":{\"name\":\"eu\"},\"zone\":{\"name\":\"a\"}}}",
                "--no-authenticate_http_readonly",
                "--authenticate_http_frameworks",
                "--credentials=file:///etc/mesos/credentials",
                "--insecure-listen");

        // then
        assertThat(ours)
                .containsExactlyInAnyOrder(
                        "master",
                        "--http=10.0.0.1:5050",
                        "--data=/var/lib/mesos",
                        "--quorum=1",
                        "--agent-ping-timeout=15",
                        "--max-agent-ping-timeouts=5",
                        "--agent-reregister-timeout=600",
                        "--offer-timeout=2",
                        "--min-allocatable-resources=cpus:0.5|mem:256",
                        "--filter-gpu-resources=false",
                        "--allocator=drf",
                        "--domain=eu/a",
                        "--authenticate-http-readonly=false",
                        "--authenticate-http-frameworks=true",
                        "--credentials=/etc/mesos/credentials",
                        "--insecure-listen");
        assertThat(errors.toString(StandardCharsets.UTF_8))
                .isEqualToIgnoringNewLines("moor: ignoring --registry: the registry is always stored on disk.\n");
    }

    @Test
    void shouldStartAnAgentByFilesAndVariables(@TempDir Path directory) throws IOException {
        // given
        var zk = Files.writeString(directory.resolve("zk"), "10.0.0.1:5050\n");
        var resources = Files.writeString(
                directory.resolve("resources"), "[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":4}}]");

        // when
        var ours = translated(
                Map.of(
                        "MESOS_MASTER", "file://" + zk,
                        "MESOS_RESOURCES", "file://" + resources,
                        "MESOS_IP", "10.0.0.2",
                        "MESOS_WORK_DIR", "/not/this",
                        "MESOS_MEMORY_PROFILING", "0",
                        "MESOS_NATIVE_JAVA_LIBRARY", "/usr/lib/libmesos.so"),
                "agent",
                "--work_dir=file:///var/lib/mesos",
                "--containerizers=docker,mesos",
                "--isolation=cgroups/cpu,cgroups/mem",
                "--attributes=rack:r1",
                "--no-switch_user");

        // then
        assertThat(ours)
                .containsExactlyInAnyOrder(
                        "agent",
                        "--switch-user=false",
                        "--master=10.0.0.1:5050",
                        "--resources=[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":4}}]",
                        "--ip=10.0.0.2",
                        "--http=10.0.0.2:5051",
                        "--data=/var/lib/mesos",
                        "--runtime=auto",
                        "--attributes=rack:r1");
        assertThat(errors.size()).isZero();
    }

    @Test
    void shouldUseDockerIfTheMesosContainerizerRanImages() {
        assertThat(translated("agent", "--containerizers=mesos", "--isolation=filesystem/linux,docker/runtime"))
                .contains("--runtime=auto");
        assertThat(translated("agent", "--containerizers=mesos")).contains("--runtime=process");
    }

    @Test
    void shouldLeaveOurOwnFlagsAlone() {
        // when, then
        assertThat(translated("agent", "-m", "h:1", "--ip", "10.0.0.2", "--http", "127.0.0.1:0", "--data", "/d"))
                .containsExactly("agent", "-m", "h:1", "--http", "127.0.0.1:0", "--data", "/d", "--ip=10.0.0.2");
        assertThat(translated(Map.of("MESOS_WORK_DIR", "/m", "MESOS_PORT", "1"), "master", "--data=/d", "--http=h:2"))
                .containsExactly("master", "--data=/d", "--http=h:2");
        assertThat(translated("master", "--help")).containsExactly("master", "--help");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    master | --authorizers=external         | Native Mesos modules are not supported
                    master | --modules=file:///m.json       | use plugins
                    agent  | --credential=hunter2           | do not use SASL
                    master | --authenticate_frameworks      | only over HTTP
                    master | --no_such_flag=1               | nor a recognized Mesos flag
                    master | --offer_timeout=soon           | is not a valid duration
                    agent  | --isolation=cgroups/mem,gpu/nvidia | other isolators are plugins
                    agent  | --containerizers=external      | mesos and docker
                    agent  | --resources=file:///no/such    | Cannot read file
                    """)
    void shouldRefuseWhatThereIsNot(String verb, String argument, String sentence) {
        assertThatThrownBy(() -> translated(verb, argument))
                .isInstanceOfSatisfying(
                        FailedException.class,
                        failed -> assertThat(String.join(" ", failed.what(), failed.why(), failed.remedy()))
                                .contains(sentence)
                                .doesNotContain("hunter2"));
    }

    /** All that a real master and a real agent listed as their flags, with the values that they had. */
    @ParameterizedTest
    @ValueSource(strings = {"master", "agent"})
    void shouldTakeEachFlagOfARealMesosAsItWas(String verb) throws IOException {
        // given
        var flags = Files.readAllLines(Path.of("src/test/resources/mesos-flags/" + verb + ".txt"));

        // when
        var ours = translated(
                Stream.concat(Stream.of(verb), flags.stream().map("--"::concat)).toArray(String[]::new));

        // then
        assertThat(ours).noneMatch(argument -> argument.contains("_") && !argument.contains("{WORK_DIR}"));
        assertThat(ours).contains(verb, "--http=127.0.0.1:" + (verb.equals("master") ? 15050 : 15051));
    }
}
