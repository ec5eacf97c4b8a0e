package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.testkit.SchedulerHost;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierGangsTest {
    private static final String PATH = "/moorage/v1/batch";
    private static final String GANG = "'command':'x','array':2,'gang':true";

    private final Map<String, Blob> earlier = new HashMap<>();

    /** The columns are the cluster's defaults, those in the job's record and in its course, and further fields. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            0.3     | ""      | ""  | ""                     | false
            0.2     | ""      | ""  | ""                     | false
            0.5     | ""      | 0.3 | ""                     | false
            0.5     | 0.2     | 0.2 | ""                     | false
            0.5     | 0.3     | 0.3 | ,'torchVariables':true | true
            0.5     | 0.3     | 0.3 | ,'ports':1             | true
            0.5     | 0.3+0.4 | ""  | ""                     | true
            0.3+0.4 | ""      | ""  | ""                     | true
            0.4     | ""      | ""  | ""                     | true
            0.3     | 0.5     | ""  | ""                     | true
            """)
    void shouldGiveTorchVariablesToAllButTheGangsOfRelease03(
            String cluster, String job, String course, String fields, boolean torch) {
        put("job:j", job, "'definition':{'id':'j',%s%s},'tag':'00000000','createdAt':0".formatted(GANG, fields));
        put("course:j", course, "'removing':false,'agents':[]");
        put(
                "stored:_s",
                job.isEmpty() ? course : job,
                "'definition':{'id':'s',%s%s,'parameters':[]}".formatted(GANG, fields));
        var host = open(cluster);
        host.settle(3);
        var running = host.live().stream().map(task -> task.info().taskId()).toList();

        host.restart();
        assertThat(host.request("POST", PATH + "/_stored/s/runs", "{}").status())
                .isEqualTo(201);
        host.settle(3);

        assertThat(running).hasSize(2);
        assertThat(host.live()).map(task -> task.info().taskId()).hasSize(4).containsAll(running);
        assertThat(host.live())
                .allSatisfy(
                        task -> assertThat(task.info().command().environment().containsKey("WORLD_SIZE"))
                                .isEqualTo(torch));
        assertThat(host.get(PATH + "/j").findPath("torchVariables").asBoolean(true))
                .isEqualTo(torch);
    }

    @Test
    void shouldNotTakeANewGangForAnEarlierOne() {
        var host = open("0.3");
        host.request("POST", PATH, "{'id':'j',%s}".formatted(GANG));

        host.restart();
        host.settle(3);

        assertThat(host.live())
                .hasSize(2)
                .allSatisfy(
                        task -> assertThat(task.info().command().environment()).containsKey("WORLD_SIZE"));
    }

    @Test
    void shouldCorrectAWorkflowWithTheUnchangedStepOfAMigratedGang() {
        put(
                "job:w--a",
                "0.3",
                "'definition':{'id':'w--a',%s},'step':{'name':'a','workflow':'w','position':0},'tag':'00000000','createdAt':0"
                        .formatted(GANG));
        var host = open("0.5");
        host.settle(3);

        var response = host.request(
                "PUT", PATH + "/w", "{'id':'w','steps':[{'name':'a',%s},{'name':'b','command':'y'}]}".formatted(GANG));

        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(200);
        assertThat(host.live()).hasSizeGreaterThan(1).noneMatch(task -> task.killWanted());
    }

    @Test
    void shouldReadTheFieldsThatRelease05StoredBesideADefinition() {
        put(
                "job:j",
                "0.5",
                "'definition':{'id':'j',%s},'torchVariables':false,'tag':'00000000','createdAt':0".formatted(GANG));

        assertThat(open("0.5").get(PATH + "/j").findPath("torchVariables").toString())
                .isEqualTo("false");
    }

    private void put(String key, String defaults, String fields) {
        var mark = defaults.isEmpty() ? "" : ",'defaults':'%s'".formatted(defaults);
        earlier.put(key, Blob.utf8("{'v':1,%s%s}".formatted(fields, mark).replace('\'', '"')));
    }

    private SchedulerHost open(String defaults) {
        var host = new SchedulerHost(new Upgraded(earlier, defaults), 1);
        host.allowHeldOffers();
        host.addAgent("a", 16);
        return host;
    }

    /** The framework with the records of an earlier release, until it has replaced them. */
    private record Upgraded(Map<String, Blob> earlier, String defaults) implements SchedulerFactory {
        @Override
        public SchedulerDescription describe() {
            return new BatchSchedulerFactory().describe();
        }

        @Override
        public Scheduler create(Start start) {
            SortedMap<String, Blob> state = new TreeMap<>(earlier);
            state.putAll(start.state());
            var config = Map.of("cluster_defaults", defaults);
            return new BatchSchedulerFactory()
                    .create(new Start(start.incarnation(), state, start.now(), start.entropy(), config));
        }
    }
}
