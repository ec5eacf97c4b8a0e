package io.moorage.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import io.moorage.workload.format.bundled.BundledFields;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchRunVerbTest {
    private static final String ROOT = "/moorage/v1/batch";

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"batch run -- true, 300s", "batch run --unreachable-timeout 5 -- true, 5s"})
    void shouldLimitTheWaitForAnUnreachableAgent(String command, String lostAfter) throws IOException {
        try (var master = new FakeMaster()) {
            // given a task that the framework has given up
            master.answer("PUT /moorage/v1/workloads/batch", 201, "{\"id\":\"run\"}")
                    .answer("GET " + ROOT, 200, "{\"frameworkId\":\"fw-2\"}")
                    .answer("GET " + ROOT + "/run/results", 200, """
                            {"results":[{"index":0,"outcome":"unknown","taskId":"run.0","agentId":"dead"}]}""")
                    .answer("GET " + ROOT + "/run", 200, """
                            {"id":"run","definition":{"cpus":0.1,"mem":1},"lastFailures":[{"sentence":"Agent 'dead' is unreachable."}]}""")
                    .answer("DELETE " + ROOT + "/run", 200, "{}");

            // when
            var result = Terminal.at(master, home).run(command.split(" ", -1));

            // then
            assertThat(result.exitCode()).as(result.errors()).isEqualTo(125);
            assertThat(result.errors()).contains("Agent 'dead' is unreachable.");
            assertThat(Json.read(master.bodies().getFirst()).path("lostAfter").asText())
                    .isEqualTo(lostAfter);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            --cpus 2                            | {'cpus':2,'mem':'128MiB','stopTimeout':'3s','forgetAfter':'1h'}
            --nodes 2 --output absent           | {'gang':true,'array':2,'outputsFrom':0,'partialOutputs':true}
            -i --time-limit 90                  | {'lease':'30s','timeout':'90s'}
            --image a                           | {'network':'host'}
            --image a --image-user              | {'network':'own'}
            --image a --shm-size 64             | {'image':{'name':'a','pull':'missing','privileged':false,'options':['shm-size=64m']}}
            --attempts 3 --no-restart           | {'retries':{'count':2,'timedOut':true,'lost':false,'disrupted':false}}
            --volume /srv:data:ro               | {'volumes':{'data':{'host':'/srv','readOnly':true}}}
            --constraint a:IS:1                 | {'constraints':[['a','EQUALS','1']]}
            --constraint a:UNLIKE:b             | {'constraints':[['a','UNLIKE','b'],['a','LIKE','.*']]}
            """)
    void shouldSendItsFlagsInTheFormatAndNeverReplaceAJob(String flags, String expected) throws IOException {
        try (var master = new FakeMaster()) {
            master.answer("PUT /moorage/v1/workloads/batch", 422, "{}");

            Terminal.at(master, home)
                    .run("batch run %s -- true".formatted(flags).split(" ", -1));

            var sent = BundledFields.job()
                    .read(Json.read(master.bodies().getFirst()))
                    .json();
            Json.read(expected.replace('\'', '"'))
                    .forEachEntry((name, value) ->
                            assertThat(sent.path(name)).as(name).isEqualTo(value));
            assertThat(master.requests()).contains("PUT /moorage/v1/workloads/batch?revision=none");
        }
    }
}
