package io.moorage.cli.workload.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.codec.text.InvalidTextException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a Compose file is read, and what is reported about it. */
class ProjectTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path directory;

    private Project project;

    @Test
    void shouldPreferEnvironmentToItsFilesAndTheShellToDotEnv() throws IOException {
        write(".env", "TAG=1.10\nSHELL_VALUE=file\nCOMPOSE_PROJECT_NAME=My_Shop");
        write("a.env", "A=first\nB=first\nUNSET=first\nC=${TAG}");

        var web = translate("""
                services:
                  web:
                    image: app:${TAG}
                    env_file: [a.env, {path: absent.env, required: false}]
                    environment: {B: 010, UNSET: , SHELL_VALUE: , D: $$x}
                """).getFirst();

        assertThat(web.path("id").asText()).isEqualTo("/my-shop/web");
        assertThat(web.at("/image/name").asText()).isEqualTo("app:1.10");
        assertThat(web.get("env")).isEqualTo(json("{'A':'first','B':'010','C':'1.10','D':'$x','SHELL_VALUE':'shell'}"));
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            command: a "b c"d \\; ""                      | /command          | ["a","b cd",";",""]
            entrypoint: [""], command: g                  | /image/options/0  | "entrypoint=g"
            ulimits: {nofile: {soft: 1, hard: 2}}         | /image/options/0  | "ulimit=nofile=1:2"
            extra_hosts: ["a=[::1]"]                      | /image/options/0  | "add-host=a:::1"
            healthcheck: {test: [CMD, a, b c]}            | /health/command   | "a 'b c'"
            healthcheck: {test: a, interval: 1m0.5s}      | /health/every     | "61s"
            deploy: {resources: {limits: {memory: 1.5G}}} | /limits/mem       | "1536MiB"
            scale: 3                                      | /instances        | 3
            ports: ["80-81:90-91"]                        | /ports/tcp91      | {"port":91,"publish":81}
            ports: [{target: 90, published: "80"}]        | /ports/tcp90      | {"port":90,"publish":80}
            x-moorage: {mem: 64MiB}                       | /mem              | "64MiB"
            """)
    void shouldTranslate(String settings, String pointer, String expected) {
        assertThat(Json.compact(web(settings).at(pointer))).isEqualTo(expected);
    }

    @Test
    void shouldWarnOfIgnoredFilesInAMountedDirectory() throws IOException {
        Files.createDirectory(directory.resolve("app"));
        write("app/main.py", "print()");
        write("app/secret.key", "hidden");
        write("app/.moorignore", "*.key");

        web("volumes: ['./app:/app:ro']");

        assertThat(warnings).singleElement().asString().contains("'secret.key'");
    }

    @Test
    void shouldGiveShortNamesToServicesWithUnlistedPorts() {
        var apps = translate("""
                name: p
                services:
                  web: {image: w, environment: {A: "http://api/x", B: "x:y@my_cache:7000", API_HOST: api, API_PORT: 81, C: "myapi:1"}}
                  api: {image: a}
                  my_cache: {image: "registry:5000/redis:7", networks: {default: {aliases: [kv]}}}
                """);

        assertThat(apps.get(1).findValuesAsText("port")).containsExactly("80", "81");
        assertThat(apps.get(2).findValuesAsText("port")).containsExactly("6379", "7000");
        assertThat(apps.get(0).at("/image/aliases").toString().replace("\"", ""))
                .isEqualTo("{api:/p/api,kv:/p/my-cache,my_cache:/p/my-cache}");
    }

    @Test
    void shouldLeaveOutTheServicesOfInactiveProfiles() {
        assertThat(translate("services: {web: {image: w}, debug: {image: d, profiles: [debug]}}"))
                .hasSize(1);
        assertThat(warnings).anyMatch(warning -> warning.contains("COMPOSE_PROFILES=debug"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            enviroment: {}                     | correct it to 'environment'
            healthcheck: {test: a, retry: 1}   | 'services.web.healthcheck.retry' is not a key
            command: a && b                    | write sh -c
            ports: ["80:70000"]                | a port from 1 to 65535
            mem_limit: lots                    | a size such as
            volumes: [data:/data]              | add it to the top-level 'volumes'
            depends_on: [web]                  | cycle web -> web
            depends_on: [db]                   | which is not a service
            extends: other                     | which is not a service of
            pre_start: [{command: a}]          | run the hook from the image
            ports: ["1-60", "101-160"]         | more than 100 ports
            volumes_from: [db]                 | which is not a service
            user: "${NAME:?who}"               | needs the variable 'NAME' (who)
            """)
    void shouldRejectWithTheLineAndTheWayOut(String settings, String message) {
        assertThatThrownBy(() -> web(settings))
                .isInstanceOf(InvalidTextException.class)
                .hasMessageContainingAll("Line 3:", message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"logging: {driver: none}", "deploy: {placement: {}}", "restart: no", "volumes: [./new:/data]"})
    void shouldWarnOfWhatDiffers(String settings) {
        web(settings);

        assertThat(warnings).singleElement().asString().startsWith("compose.yaml, line 3: 'services.web.");
    }

    @Test
    void shouldLetAnEnvironmentFileReferToTheEnvironment() throws IOException {
        write("a.env", "USER=file\nEARLY=early\nURL=${USER}.${EARLY}.${SHELL_VALUE}");

        var web = web("env_file: a.env, environment: {USER: app, SHELL_VALUE: own}");

        assertThat(web.at("/env/URL").asText()).isEqualTo("app.early.shell");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Services: {a: {image: a}}                            | Line 1: | correct it to 'services'
            name: p~SERVICES: {a: {image: a}}                    | Line 2: | correct it to 'services'
            services: {a: {image: a}}~---~services: {b: {image: b}} | Line 3: | a second YAML document
            name: p~---~services: {b: {image: b}}                | Line 3: | a second YAML document
            """)
    void shouldNameWhatKeepsAFileFromBeingCompose(String text, String line, String cause) {
        assertThatThrownBy(() -> translate(text.replace('~', '\n'))).hasMessageContainingAll(line, cause);
    }

    @ParameterizedTest
    @CsvSource({"40, 1", "16, 100"})
    void shouldLimitWhatVariablesExpandTo(int doublings, int uses) throws IOException {
        write(".env", "A=xxxxxxxxxx\n" + "A=$A$A\n".repeat(doublings));

        assertThatThrownBy(() -> web("command: [%s]".formatted("$A,".repeat(uses))))
                .isInstanceOf(InvalidTextException.class)
                .hasMessageContaining("expand to more than 16777216 characters");
    }

    @Test
    void shouldLimitTheNumberOfServices() {
        var services = IntStream.rangeClosed(0, 500).mapToObj(" s%d: {image: a}\n"::formatted);

        assertThatThrownBy(() -> translate(services.collect(Collectors.joining("", "services:\n", ""))))
                .hasMessageContaining("more than 500 services");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{id: a, services: {}}",
                "{name: a, schedule: R1//P1D, services: {}}",
                "{apps: [{id: a}], services: {}}"
            })
    void shouldLeaveOtherFilesAlone(String text) {
        assertThat(translate(text)).hasSize(1);
        assertThat(project).isNull();
    }

    private JsonNode web(String settings) {
        return translate("services:\n  web:\n    {<<: {image: w}, %s}".formatted(settings))
                .getFirst();
    }

    private List<JsonNode> translate(String text) {
        var inputs = new Project.Inputs(
                "compose.yaml",
                new LocalFiles(directory, directory),
                Map.of("SHELL_VALUE", "shell"),
                Optional.of(Instant.EPOCH),
                new Translation(directory),
                warnings::add);
        DefinitionFile.Translator translator = (documents, source) -> {
            if (!Project.isCompose(documents, source)) {
                return Optional.empty();
            }
            project = new Project(documents.getFirst(), source, inputs);
            return Optional.of(Json.object()
                    .arrayNode()
                    .addAll(project.services().stream().map(Service::json).toList()));
        };
        return DefinitionFile.parse("compose.yaml", text, Optional.empty(), warnings::add, translator).stream()
                .<JsonNode>map(Definition::json)
                .toList();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        Files.writeString(directory.resolve(path), text);
    }

    private static JsonNode json(String text) {
        return Json.read(text.replace('\'', '"'));
    }
}
