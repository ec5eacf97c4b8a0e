package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.workload.format.bundled.BundledFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code moor pool check} against a master whose machine has joined the mesh, and runs the task. */
class PoolCheckVerbTest {
    private static final String ID = "check-" + Long.toString(Terminal.NOW.toEpochMilli(), Character.MAX_RADIX);
    private static final String KINDS = "/moorage/v1/workloads";
    private static final String MACHINES = "GET /moorage/v1/pools/machines";
    private static final String CALLER = "GET " + KINDS + "/batch/" + ID + "-connect";
    private static final String REMOVAL = "DELETE " + KINDS + "/pool/" + ID + "?purge=false";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Path file;

    @BeforeEach
    void prepare() throws IOException {
        file = Files.writeString(home.resolve("pool.yaml"), """
                moorage: 1
                kind: pool
                id: burst
                provider: gce
                min: 4
                max: 9
                budgetPerHour: 4
                types:
                  large: {cpus: 8, mem: 4GiB, pricePerHour: 2}
                  small: {cpus: 1, mem: 1GiB, pricePerHour: 1}
                """);
        var given = DefinitionFile.parse("pool.yaml", Files.readString(file), warning -> {})
                .getFirst();
        var converted = Json.object()
                .set("complete", BundledFields.pool().read(given.json()).json());
        master = new FakeMaster()
                .answer("GET " + KINDS, 200, """
                        {"kinds":[{"name":"pool"},{"name":"batch","frameworkId":"f"}]}""")
                .answer("PUT " + KINDS + "/pool", 200, converted.toString())
                .answer("PUT " + KINDS + "/batch", 201, "{}")
                .answer(MACHINES, 200, """
                        {"machines":[{"id":"m","state":"BUSY","providerId":"i","agentId":"A2"}]}""")
                .answer("GET /moorage/v1/agents/A2", 200, """
                        {"id":"A2","ip":"10.213.0.2"}""")
                .answer("GET /moorage/v1/agents", 200, """
                        {"agents":[{"id":"A1","connected":true},{"id":"A2","connected":true}]}""")
                .answer("GET " + KINDS + "/batch/" + ID + "-listen", 200, """
                        {"state":"RUNNING","tasks":[{"id":"t","agentId":"A2","state":"TASK_RUNNING"}]}""")
                .answer("GET /moorage/v1/tasks/f/t/file", 200, "31005")
                .answer(CALLER, 200, "{\"state\":\"SUCCEEDED\"}")
                .answer("GET /moorage/v1/mesh", 200, """
                        {"members":[{"agentId":"A2","problems":["No relay reaches it."]}]}""");
    }

    @AfterEach
    void close() {
        master.close();
    }

    @Test
    void shouldRentOneMachineInAPoolThatRemovesItselfAndReachItThroughTheMesh() throws IOException {
        var result = check("--type", "large", "-o", "json");

        assertThat(result.exitCode()).as(result.errors() + master.requests()).isZero();
        assertThat(result.json().path("steps").findValuesAsText("step"))
                .containsExactly("account", "rent", "join", "run", "connect", "return");
        assertThat(result.output()).contains("10.213.0.2:31005 through the mesh");
        assertThat(master.bodies())
                .filteredOn(body -> body.contains("removeAfter"))
                .singleElement()
                .asString()
                .contains(ID, "\"min\":1", "\"max\":1", "large")
                .doesNotContain("small", "budget");
        assertThat(master.requests()).contains(REMOVAL);
    }

    @Test
    void shouldReportWhatTheMeshKnowsAndReturnTheMachineWhenNoConnectionWorks() {
        master.answerNow(CALLER, 200, "{\"state\":\"FAILED\"}");

        var result = check();

        assertThat(result.exitCode()).isOne();
        assertThat(result.errors()).contains("step 'connect'", "No relay reaches it.");
        assertThat(master.requests()).contains(REMOVAL);
        assertThat(check("--no-connect").exitCode()).isZero();
    }

    @Test
    void shouldNameBothAMachineThatDoesNotJoinAndThePermissionToReturnIt() {
        master.answerNow(MACHINES, 200, """
                {"machines":[],"failures":[{"step":"delete","attempts":3,"message":"Required 'instances.delete'."},{"step":"join","message":"Too late."}]}""");

        assertThat(check().errors())
                .contains("step 'join'", "Too late.", "step 'return'", "instances.delete", "billed");
    }

    @Test
    void shouldPassAlthoughSingleCallsWereThrottled() {
        master.answerNow(MACHINES, 200, """
                {"machines":[{"id":"m","state":"BUSY","providerId":"i","agentId":"A2"}],
                 "failures":[{"step":"list","attempts":2,"message":"Slow down."},{"step":"delete","attempts":1,"message":"Not ready."}]}""");

        assertThat(check().exitCode()).isZero();
    }

    @Test
    void shouldRentNothingForAWrongFileOrType() throws IOException {
        assertThat(check("--type", "huge").errors()).contains("It has no type 'huge'.");
        master.answerNow("PUT " + KINDS + "/pool", 422, "{\"message\":\"Wrong budget.\"}");
        assertThat(check().errors()).contains("Wrong budget.");
        Files.writeString(file, "{id: web, cmd: serve}");
        assertThat(check().errors()).contains("'kind: pool'");

        assertThat(master.requests()).noneMatch(request -> request.contains("dryRun=false"));
    }

    @Test
    void shouldLeaveOtherActionsToTheKindAndListThem() {
        var terminal = Terminal.at(master, home);
        master.answerNow("GET " + KINDS, 200, "{\"kinds\":[]}");

        assertThat(terminal.run("help", "pool").output()).contains("pause ID", "resume ID", "terminate-unknown ID");
        for (var line : new String[] {"pool", "pool pause", "pool pause burst"}) {
            assertThat(terminal.run(line.split(" ")).errors()).startsWith("moor: Unknown kind 'pool'.");
        }
    }

    private Terminal.Result check(String... flags) {
        return Terminal.at(master, home)
                .run(Stream.concat(Stream.of("pool", "check", file.toString()), Stream.of(flags))
                        .toArray(String[]::new));
    }
}
