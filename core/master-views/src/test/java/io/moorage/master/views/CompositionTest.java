package io.moorage.master.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompositionTest {
    @TempDir
    private Path home;

    @Test
    void shouldEndADescriptionWithTheDefinition() throws IOException {
        try (var master = FakeViews.master()) {
            master.answer(
                    FakeMaster.SERVICES + "/a",
                    200,
                    "{\"id\": \"a\", \"converted\": false, \"definition\": {\"moorage\": 1, \"source\": \"x\"}}");

            assertThat(Terminal.at(master, home).run("describe", "service:a").output())
                    .endsWith("Definition:\n  moorage: 1\n  source: x\n");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "description, 2, The parameter 'id' is missing",
        "explanation?format=json, 2, The parameter 'id' is missing",
        "workloads?format=yaml, 2, Expected 'text' or 'json'",
        "workloads?id=web&kind=service, 2, selects one workload",
        "workloads?kind=nope, 1, Available kinds: service",
        "workloads?kind=job, 1, Jobs and workflows run as",
        "workloads?id=nope, 1, No workload or task has this ID"
    })
    void shouldNameWhatIsWrongWithARequest(String view, int exitCode, String why) throws IOException {
        try (var master = FakeViews.master()) {
            var answer = new MasterClient(MasterAddress.parse(master.address(), "test"), "test")
                    .get("/moorage/v1/views/" + view);

            assertThat(answer.json().at("/failure/exitCode").asInt()).isEqualTo(exitCode);
            assertThat(answer.json().at("/failure/why").asText()).contains(why);
        }
    }
}
