package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.api.Blob;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Converting an engine to the format 'moorage: 1' keeps its tasks and their settings. */
@Tag("slow")
class ConversionTest {
    private static final JsonMapper JSON = new JsonMapper();

    /** The examples and the guides' definitions of release 0.4, and definitions that use every field. */
    private static List<JsonNode> olderDefinitions() throws IOException {
        var definitions = new ArrayList<JsonNode>();
        new Load(LoadSettings.builder().build())
                .loadAllFromString(Files.readString(Path.of("src/test/resources/older-definitions.yaml")))
                .forEach(document -> definitions.add(JSON.valueToTree(document)));
        return definitions;
    }

    private static EngineHost started(JsonNode definition) {
        var engine = new EngineHost();
        for (var name : List.of("c", "d", "e", "f", "g")) {
            engine.host.addAgent(name, 16, 100_000, Map.of());
        }
        send(engine, "POST", "", definition);
        engine.converge();
        return engine;
    }

    private static JsonNode send(EngineHost engine, String method, String query, JsonNode body) {
        var response = engine.host.requestExactly(method, EngineHost.PATH + query, body.toString());
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        return SchedulerHost.json(response);
    }

    private static List<TaskInfo> tasks(EngineHost engine) {
        return engine.host.live().stream().map(SimTask::info).toList();
    }

    private static JsonNode parse(String text) throws IOException {
        return JSON.readTree(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @MethodSource("olderDefinitions")
    void neitherTheFileNorItsConvertedFormRestartsAnything(JsonNode older) {
        var engine = started(older);
        var before = tasks(engine);
        var file = send(engine, "PUT", "?convert=true", older);
        var running = engine.host.get(EngineHost.PATH + "/" + older.path("id").asText() + "?view=definition");
        assertThat(List.of(file.path("lost"), running.path("lost"))).allMatch(JsonNode::isEmpty);

        send(engine, "POST", "", older);
        for (var converted : List.of(file, running)) {
            send(engine, "PUT", "", converted.path("definition"));
            engine.host.restart();
            engine.converge();
            assertThat(tasks(engine)).isNotEmpty().isEqualTo(before);
        }
        assertThat(send(engine, "PUT", "", file.path("definition"))
                        .path("changed")
                        .asBoolean())
                .isFalse();
    }

    @Test
    void theResultHasOnlyWhatDiffersFromTheTemplate() throws IOException {
        var older = parse(
                "{'id': 'ray', 'template': 'ray', 'version': '2.60.0', 'components': {'worker': {'count': 1, 'max': 8, 'cpus': 2, 'mem': 4096}}}");

        assertThat(send(new EngineHost(), "PUT", "?convert=true", older).path("definition"))
                .isEqualTo(parse("""
                {'moorage': 1, 'kind': 'engine', 'id': 'ray', 'template': 'ray', 'version': '2.60.0', 'stopTimeout': '10s',
                 'components': {'worker': {'cpus': 2, 'mem': '4GiB', 'scale': {'min': 1, 'max': 8}}}}"""));
    }

    @Test
    void aSettingThatTheFormatLacksIsRejected() {
        var response = new EngineHost()
                .submit(
                        "'container': {'volumes': [{'containerPath': 'a', 'hostPath': '/a', 'mode': 'RO'}, {'containerPath': 'a', 'hostPath': '/b', 'mode': 'RO'}]}");

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("two volumes have the path 'a'");
    }

    @Test
    void notificationsAreKept() throws IOException {
        var older = parse("{'id': 'ray', 'template': 'ray', 'notify': {'url': 'https://hooks.example.org/x'}}");

        var converted = send(new EngineHost(), "PUT", "?convert=true", older).path("definition");

        assertThat(converted.path("notify").asText()).isEqualTo("https://hooks.example.org/x");
    }

    @Test
    void anEarlierReleasesTemplateIsKeptUntilEverythingRestartsAnyway() throws IOException {
        var engine = started(parse("{'id': 'c', 'template': 'ray'}"));
        var state = new TreeMap<>(engine.host.committed());
        state.computeIfPresent(
                "cluster/c",
                (key, record) ->
                        Blob.utf8(record.toUtf8().replace("\"IDLE_SECONDS\":\"60\"", "\"IDLE_SECONDS\":\"7\"")));
        state.keySet().removeIf(key -> !key.equals("cluster/c"));
        var upgraded = new EngineHost(new SchedulerFactory() {
            private final SchedulerFactory engines = new EnginesSchedulerFactory();

            @Override
            public SchedulerDescription describe() {
                return engines.describe();
            }

            @Override
            public Scheduler create(Start start) {
                return engines.create(
                        new Start(start.incarnation(), state, start.now(), start.entropy(), start.config()));
            }
        });
        upgraded.converge();
        var head = upgraded.task("head-0").info();

        upgraded.host.request("POST", EngineHost.PATH, "{'id': 'c', 'template': 'ray'}");
        upgraded.converge();
        assertThat(upgraded.task("head-0").info()).isEqualTo(head);

        var response = upgraded.put("'template': 'ray', 'stopTimeout': '10s', 'instances': 2");
        upgraded.converge();
        assertThat(SchedulerHost.json(response).at("/warnings/0").asText())
                .contains("earlier release's template 'ray'");
        assertThat(upgraded.task("head-0").info()).isEqualTo(head);
        assertThat(upgraded.env("worker-1")).containsEntry("IDLE_SECONDS", "7");

        upgraded.put("'template': 'ray', 'version': '2.60.0'");
        upgraded.converge();
        assertThat(upgraded.env("head-0")).containsEntry("IDLE_SECONDS", "60");
    }
}
