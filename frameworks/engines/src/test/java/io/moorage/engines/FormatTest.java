package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engines.template.Templates;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.bundled.BundledFields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Engines that are defined in the format 'moorage: 1'. */
class FormatTest {
    private static final String TOY = """
            'template': {'name': 'toy', 'cpus': 0.5, 'command': 'serve', 'ports': {'rpc': 1}, 'env': {'A': 'template', 'B': 'template'},
              'requires': [{'check': 'test -x toy', 'message': 'Toy is missing.'}],
              'components': {'head': {'mem': '1GiB', 'volumes': {'data': {'size': '16MiB'}}},
                'worker': {'instances': 2, 'scalable': true, 'after': ['head'], 'demandFrom': 'head', 'stop': 'leave'}}}""";

    private final EngineHost engine = new EngineHost();
    private final SchedulerHost host = engine.host;

    private JsonNode run(String fields) {
        var response = engine.put(fields);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        engine.converge();
        return SchedulerHost.json(response);
    }

    @Test
    void shouldWarnOfAnEmptyAddressOfHadoopsHistoryServer() {
        var fields = TOY + ", 'config': {'conf/mapred-site.xml': {'mapreduce.jobhistory.address': 'ADDRESS'}}";

        assertThat(run(fields.replace("ADDRESS", "history:10020")).path("warnings"))
                .isEmpty();
        assertThat(run(fields.replace("ADDRESS", "")).at("/warnings/0").asText())
                .contains("a failed job as successful");
    }

    private List<TaskId> ids() {
        return host.live().stream().map(task -> task.info().taskId()).toList();
    }

    private double amount(String task, String resource) {
        return engine.task(task).info().resources().thousandths(resource) / 1000.0;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'python': {}, 'version': '2.60.0' | List the engine in the requirements",
                "'python': {}, 'image': 'ray' | Cannot be combined with an image",
                "'python': 'requirements.txt' | Is not resolved",
                "'python': {'version': '2.7'} | Must be a version of Python 3",
                "'python': {'lock': 'uv.lock'} | Must be the ID of a bundle",
                "'python': {'extras': ['gpu']} | Needs 'requirements'"
            })
    void anInvalidPythonEnvironmentIsRejected(String fields, String message) {
        var response = engine.put("'template': 'ray', " + fields);

        assertThat(response.status()).isBetween(400, 422);
        assertThat(response.body().toUtf8()).contains(message);
    }

    @Test
    void theTemplateReplacesDefaultsAndTheDefinitionReplacesTheTemplate() {
        run(
                "'template': 'ray', 'env': {'A': 'all', 'B': 'all'}, 'cpus': 0.25, 'components': {'worker': {'mem': '1.5GiB', 'env': {'B': 'own'}}}");

        assertThat(engine.names()).containsExactly("head-0", "worker-0");
        assertThat(List.of(amount("head-0", "cpus"), amount("head-0", "mem"), amount("worker-0", "mem")))
                .containsExactly(0.25, 3072.0, 1536.0);
        assertThat(engine.env("worker-0"))
                .containsEntry("A", "all")
                .containsEntry("B", "own")
                .containsEntry("OBJECT_STORE_PERCENT", "30");
        assertThat(engine.task("head-0").info().killGracePeriod()).contains(Duration.ofSeconds(30));
    }

    @Test
    void componentsHaveTheFieldsOfEveryTask() {
        run(
                TOY
                        + ", 'image': 'toy:1', 'stopTimeout': '1m', 'files': {'peers': '{{HEAD_IP}}', 'key': {'secret': 'toy-key'}}");

        var task = engine.task("worker-0").info();
        assertThat(task.container().orElseThrow().image()).isEqualTo("toy:1");
        assertThat(task.container().orElseThrow().network()).isEqualTo(ContainerInfo.Network.HOST);
        assertThat(task.configFiles()).containsOnlyKeys("peers");
        assertThat(task.secretFiles()).containsOnlyKeys("key");
        host.takeCalls();
        host.request("DELETE", EngineHost.PATH + "/c?force=true", "");
        assertThat(host.takeCalls())
                .filteredOn(SchedulerCall.Kill.class::isInstance)
                .isNotEmpty()
                .allSatisfy(call ->
                        assertThat(((SchedulerCall.Kill) call).gracePeriod()).contains(Duration.ofMinutes(1)));
    }

    @Test
    void anUnchangedFileKeepsAddedWorkersAlsoAfterAFailover() {
        var fields = TOY + ", 'scale': {'max': 4}";
        run(fields);
        engine.report(engine.task("head-0"), 14);
        engine.converge();
        var before = ids();
        assertThat(before).hasSize(5);
        host.restart();

        assertThat(run(fields).path("changed").asBoolean()).isFalse();
        assertThat(ids()).isEqualTo(before);
    }

    @Test
    void aNewRangeAppliesWithoutARestart() {
        run(TOY + ", 'scale': {'min': 1, 'max': 2}");
        var before = ids();

        run(TOY + ", 'scale': {'min': 3, 'max': 5}, 'drainTimeout': '1h'");

        assertThat(ids()).hasSize(4).containsAll(before);
    }

    @Test
    void aChangeRestartsOnlyItsComponentAndADeletedFieldReverts() {
        run(TOY + ", 'components': {'worker': {'env': {'A': 'own'}}}");
        var head = engine.task("head-0").info().taskId();

        run(TOY);

        assertThat(engine.env("worker-0")).containsEntry("A", "template");
        assertThat(engine.task("head-0").info().taskId()).isEqualTo(head);
    }

    @Test
    void scalingSetsTheMinimumUntilTheFileIsRunAgain() {
        var fields = TOY + ", 'scale': {'min': 1, 'max': 4}";
        run(fields);
        engine.scale(3, "");
        engine.converge();
        assertThat(engine.names()).hasSize(4);
        assertThat(host.get(EngineHost.PATH + "/c?view=definition").at("/definition/components/worker/scale"))
                .hasToString("{\"min\":3,\"max\":4}");

        run(fields);

        assertThat(engine.names()).hasSize(2);
    }

    @Test
    void anEmptyListReplacesThatOfTheTemplate() {
        run(TOY + ", 'requires': []");

        assertThat(engine.env("head-0").values()).doesNotContain("test -x toy");
    }

    @Test
    void theUnchangedFileRetriesAFailedEngineAndStartsARemovedOne() {
        engine.put(TOY);
        host.settle(3);
        engine.exit(engine.task("head-0"), 80);
        assertThat(engine.field("/state")).isEqualTo("FAILED");
        run(TOY + ", 'source': 'shop'");
        assertThat(engine.names()).hasSize(3);

        host.request("DELETE", EngineHost.PATH + "/c", "");
        engine.converge();
        assertThat(host.get(EngineHost.PATH + "?view=sources&source=shop").path("ids"))
                .isEmpty();
        engine.put(TOY);
        host.settle(3);
        engine.exit(engine.task("head-0"), 80);
        run(TOY);

        assertThat(engine.names()).hasSize(3);
    }

    @Test
    void theOlderSyntaxCannotReplaceIt() {
        run(TOY);

        assertThat(engine.submit("").status()).isEqualTo(409);
    }

    @Test
    void theStoredTemplateHasEveryDefault() {
        run(TOY);

        var stored = SchedulerHost.json(new Response(
                        200, Map.of(), Objects.requireNonNull(host.committed().get("cluster/c"))))
                .at("/fields/template");
        assertThat(Stream.of("mem", "stopTimeout", "drainTimeout", "readyTimeout")
                        .map(name -> stored.path(name).asText()))
                .containsExactly("256MiB", "30s", "1d", "10m");
    }

    @Test
    void theTableNamesTheBundledTemplatesAndEachIsValid() {
        var row = BundledFields.engine().rows().stream()
                .filter(one -> one.path().equals("template"))
                .findFirst()
                .orElseThrow();

        assertThat(row.type()).isEqualTo("'" + String.join("' or '", Templates.NAMES) + "' or object");
        Templates.NAMES.forEach(name -> assertThat(
                        new EngineHost().put("'template': '%s'".formatted(name)).status())
                .as(name)
                .isEqualTo(201));
    }

    @Test
    void everyRandomDefinitionIsRejectedOrStoredUnchanged() {
        var names = BundledFields.engine().rows().stream()
                .map(FieldTable.Row::path)
                .filter(path -> !path.matches(".*\\..*|moorage|kind|id|template|notify|components"))
                .toList();
        var values = List.of(
                "null",
                "''",
                "'head'",
                "0",
                "2",
                "0.5",
                "true",
                "'1GiB'",
                "'5m'",
                "[]",
                "['head']",
                "['worker']",
                "[['a', 'UNIQUE']]",
                "{}",
                "{'a': 1}",
                "{'a': {'b': 'c'}}",
                "{'max': 3}",
                "{'data': {'size': '1GiB'}}",
                "{'a': {'secret': 's'}}",
                "{'worker': null}");
        var random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 600; i++) {
            var field = "'%s': %s"
                    .formatted(names.get(random.nextInt(names.size())), values.get(random.nextInt(values.size())));
            var fields = List.of(
                            "'template': 'dask', %s",
                            "'template': 'dask', 'components': {'worker': {%s}}",
                            "'template': {%s, 'components': {'head': {'command': 'x'}}}",
                            "'template': {%s}")
                    .get(random.nextInt(4))
                    .formatted(field);
            var fresh = new EngineHost();
            int status = fresh.put(fields).status();
            assertThat(status).as(fields).isIn(201, 403, 422);
            if (status == 201) {
                accepted++;
                fresh.host.restart();
                fresh.host.settle(2);
                assertThat(SchedulerHost.json(fresh.put(fields)).path("changed"))
                        .as(fields)
                        .hasToString("false");
            }
        }
        assertThat(accepted).isGreaterThan(50);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'components': {'worker': {'count': 2}}                       | /components/worker/count     | Use 'instances'
            'components': {'worker': {'mem': 2048}}                      | /components/worker/mem       | 2048MiB
            'components': {'wroker': {'cpus': 2}}                        | /components/wroker           | [head, worker]
            'components': {'head': {'instances': 2}}                     | /components/head/instances   | Must be 1
            'components': {'head': {'scale': {'max': 2}}}                | /components/head/scale       | Needs a scalable
            'scale': {'min': 3, 'max': 2}                                | /scale                       | at least 'min'
            'scale': {'max': 2}, 'instances': 1                          | /scale                       | Cannot be combined
            'version': 2.60                                              | /version                     | in quotes
            'env': {'ENGINE_HOME': 'x'}                                  | /env                         | reserved
            'components': {'head': {'config': {'a': '{{NOPE}}'}}}        | /components/head/config/a    | Unknown variable
            'files': {'a': '{{NOPE}}'}                                   | /files/a                     | not a variable
            'files': {'node.py': 'x'}                                    | /files                       | Set it in 'config'
            'volumes': {'db': {'size': '1GiB'}}                          | /volumes/db                  | the path 'data'
            'network': 'own'                                             | /network                     | 'host'
            """)
    void errorsNameTheFieldThatTheUserWrote(String fields, String path, String message) {
        var response = engine.put("'template': 'ray', " + fields);

        assertThat(response.status()).isEqualTo(422);
        assertThat(SchedulerHost.json(response).path("details")).singleElement().satisfies(detail -> {
            assertThat(detail.path("path").asText()).isEqualTo(path);
            assertThat(detail.at("/errors/0").asText()).contains(message);
        });
    }

    @Test
    void aComponentFollowsItsNamedVolume() {
        run(TOY + ", 'components': {'head': {'volumes': {'data': {'name': 'meta', 'size': '16MiB'}}}}");
        var old = engine.task("head-0").info().agentId();
        var spare = host.addAgent("spare", 8);
        assertThat(host.reserved(old).isEmpty()).isTrue();

        host.agentDown(old);
        host.restart();
        host.settle(5);
        assertThat(host.tasksOn(spare)).allMatch(task -> task.info().volumes().isEmpty());
        host.volumes().set("meta", ClusterVolume.State.READY, spare);
        host.settle(4);
        assertThat(host.tasksOn(spare)).anyMatch(task -> !task.info().volumes().isEmpty());
    }

    @Test
    void aNamedVolumeCannotReplaceTheDataOfInstances() {
        run(TOY);

        for (var component : List.of("worker", "head")) {
            var response = engine.put(TOY
                    + ", 'components': {'%s': {'volumes': {'data': {'name': 'meta', 'size': '16MiB'}}}}"
                            .formatted(component));
            assertThat(response.status()).as(component).isIn(409, 422);
        }
    }
}
