package io.moorage.engines;

import static io.moorage.engines.EngineHost.PATH;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.testkit.SchedulerHost;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class DefinitionTest {
    private final EngineHost engine = new EngineHost();
    private final SchedulerHost host = engine.host;

    @ParameterizedTest
    @ValueSource(strings = {"ray", "dask", "slurm"})
    void shouldLaunchABundledTemplateAndAnEqualCopy(String name) {
        var example = new ObjectMapper()
                .createObjectNode()
                .put("moorage", 1)
                .put("kind", "engine")
                .put("id", "c");
        assertThat(host.requestExactly(
                                "PUT", PATH, example.put("template", name).toString())
                        .status())
                .isEqualTo(201);
        engine.converge();
        var tasks = host.live();

        example.set("template", host.get("/moorage/v1/engines/templates/" + name));
        assertThat(host.requestExactly("PUT", PATH, example.toString()).status())
                .isEqualTo(200);
        engine.converge();

        assertThat(host.live()).isEqualTo(tasks);
        assertThat(engine.field("/state")).isEqualTo("READY");
    }

    @Test
    void shouldLaunchTheCustomEngineExample() throws IOException {
        var yaml = Files.readString(Path.of("../../examples/custom-engine.yaml"));
        ObjectNode example =
                new ObjectMapper().valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));

        var response = host.requestExactly("PUT", PATH, example.put("id", "c").toString());
        engine.converge();

        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
        assertThat(engine.names()).containsExactly("server-0", "worker-0", "worker-1");
        assertThat(engine.env("server-0")).containsValue("Hello from c\n");
        assertThat(engine.field("/hints/0/command"))
                .isEqualTo("moor exec %s -- curl -s http://10.0.0.1:%s/starts"
                        .formatted(
                                engine.task("server-0").info().taskId().value(),
                                engine.env("worker-0").get("SERVER_PORT_HTTP")));
    }

    @Test
    void shouldKeepTheResourceManagersAddressWhenItGainsAHistoryServer() {
        var hadoop = "{'id': 'c', 'template': 'hadoop', 'volume': 10%s}";
        host.request("POST", PATH, hadoop.formatted("""
                , 'config': {'conf/mapred-site.xml': null}, 'components': {'resourcemanager': {
                  'ports': {'yarn_history': null, 'yarn_history_admin': null, 'yarn_history_http': null}}}"""));
        engine.converge();
        var before = host.get(PATH + "/c").path("endpoints");
        assertThat(engine.env("resourcemanager-0")).doesNotContainKey("PORT_YARN_HISTORY");

        host.request("POST", PATH, hadoop.formatted(""));
        engine.converge();

        assertThat(engine.env("resourcemanager-0")).containsKey("PORT_YARN_HISTORY");
        assertThat(host.get(PATH + "/c").path("endpoints")).hasSize(4).isEqualTo(before);
    }

    @Test
    void shouldNameReplicationWhenADataNodeIsSlowToDecommission() {
        host.request("POST", PATH, "{'id': 'c', 'template': 'hadoop', 'volume': 10}");
        engine.converge();

        host.request("PATCH", PATH + "/c", "{'component': 'datanode', 'count': 1}");
        host.advance(Duration.ofSeconds(15));

        assertThat(engine.field("/message"))
                .startsWith("Decommissioning datanode-1")
                .contains("dfs.replication", "-setrep");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'memory': 1                                    | /memory                      | Unknown field
            'components': {'wroker': {'count': 1}}         | /components/wroker           | [head, worker]
            'components': {'head': {'after': ['worker']}}  | /components/head             | cycle
            'components': {'worker': {'uses': ['db']}}     | /components/worker           | not a component
            'components': {'head': {'count': 2}}           | /components/head/count       | not scalable
            'components': {'head': {'max': 2}}             | /components/head/max         | demandFrom
            'components': {'worker': {'count': 2000}}      | /components                  | limit 2000
            'command': null                                | /components/head/command     | empty
            'files': {'../x': ''}                          | /components/head/files/../x  | in the sandbox
            'files': {'x': '{{HEAD_PROT}}'}                | /components/head/files/x     | HEAD_PORT_RPC
            'endpoints': {'x': '{{WORKER_IP}}'}            | /endpoints                   | Unknown variable
            'ports': {'many': 1024}                        | /ports                       | limit 1024
            'version': '../1'                              | /version                     | letters
            'version': '1'                                 | /components/head/version     | install
            'env': {'ENGINE_HOME': '/x'}                   | /env                         | reserved
            """)
    void shouldNameTheInvalidField(String fields, String path, String message) {
        var detail = SchedulerHost.json(engine.submit(fields)).at("/details/0");

        assertThat(detail.path("path").asText()).isEqualTo(path);
        assertThat(detail.at("/errors/0").asText()).contains(message);
        assertThat(host.committed()).isEmpty();
    }

    @Test
    void shouldRejectAnUnknownTemplateAndOversizedText() {
        assertThat(host.request("POST", PATH, "{'id': 'c', 'template': 'rey'}")
                        .body()
                        .toUtf8())
                .contains("'rey'", "[dask, flink, hadoop, ray, slurm]");
        assertThat(engine.submit("'env': {'A': '%s'}, 'files': {'x': '%s'}"
                                .formatted("a".repeat(1000), "{{A}}".repeat(1000)))
                        .body()
                        .toUtf8())
                .contains("Too long");
        assertThat(engine.submit("'home': '%s'".formatted("a".repeat(140_000)))
                        .body()
                        .toUtf8())
                .contains("exceeds");
    }

    @Test
    void shouldEscapeValuesForEachFormat() throws IOException {
        engine.start("""
                'env': {'A': ' <$1&\\n{{IP}}'}, 'files': {'x': '\\\\{{A}}'},
                'config': {'a.xml': {'k': '{{A}}'}, 'a.yaml': {'k': '{{A}}', 'n': 2}, 'a.conf': {'key =': '{{A}}'}}""");

        var files = engine.env("head-0").values();
        var properties = new Properties();
        properties.load(new StringReader(files.stream()
                .filter(text -> text.startsWith("key"))
                .findFirst()
                .orElseThrow()));
        assertThat(properties).containsEntry("key =", " <$1&\n{{IP}}");
        assertThat(files)
                .contains("{{A}}", "\"k\": \" <$1&\\n{{IP}}\"\n\"n\": 2\n")
                .anyMatch(text -> text.contains("<value> &lt;$1&amp;\n{{IP}}</value>"));
    }

    @Test
    void shouldRejectOrLaunchAnyDefinition() {
        var random = new Random(1);
        var fields = List.of(
                "components",
                "ports",
                "files",
                "config",
                "after",
                "uses",
                "count",
                "max",
                "scalable",
                "java",
                "requires",
                "demandFrom",
                "endpoints",
                "env",
                "name");
        var values = List.of(
                "null",
                "0",
                "3",
                "true",
                "'head'",
                "[]",
                "['head']",
                "[{}]",
                "{}",
                "{'head': null}",
                "{'rpc': 2}",
                "{'head': {'a': []}}",
                "{'a': '{{IP}}'}");
        for (int i = 0; i < 400; i++) {
            var field = "'%s': %s"
                    .formatted(fields.get(random.nextInt(fields.size())), values.get(random.nextInt(values.size())));
            var definition = random.nextBoolean()
                    ? field
                    : "'components': {'%s': {%s}}".formatted(random.nextBoolean() ? "head" : "worker", field);

            int status = engine.submit(definition).status();

            assertThat(status).as(definition).isIn(200, 201, 422);
            if (status != 422) {
                engine.converge();
                assertThat(engine.field("/state")).as(definition).isEqualTo("READY");
            }
        }
    }
}
