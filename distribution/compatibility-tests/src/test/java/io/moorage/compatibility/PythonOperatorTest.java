package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.hosting.process.OperatorProcess;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.cluster.CommandResult;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.testkit.kind.KindContract;
import io.moorage.workload.operator.ProgramOperator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The example operator in Python, as a real process, on the simulated cluster. */
@Tag("gate")
class PythonOperatorTest extends KindContract {
    private static final String SITE = "/moorage/v1/workloads/site/hello";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The example, which runs the rest of a text that starts with an exclamation mark. */
    private static final String FAULTY = """
            import os, time, site_operator
            from moorage.operators import serve
            def reconcile(site, status, context):
                print("This is no response.")
                if site.text.startswith("!"):
                    exec(site.text[1:])
                return site_operator.reconcile(site, status, context)
            serve("site", site_operator.Site, reconcile)
            """;

    private static OperatorProcess example;
    private SimulatedCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        example = python("../../examples/site_operator.py");
    }

    @AfterAll
    static void stop() {
        example.close();
    }

    @BeforeEach
    void hostExample() {
        host(example);
    }

    @Test
    void shouldRunItsOwnActionAndKeepItsStatusThroughAFailover() {
        create();
        cluster.onCommand((task, command) -> new CommandResult(0, String.join(" ", command)));

        act("check", "");
        cluster.settle();
        failOver();
        act("check", "");
        cluster.settle();

        var run = cluster.get(SITE + "?view=actions").json().at("/runs/0");
        assertThat(run.path("state").asText()).isEqualTo("SUCCEEDED");
        assertThat(run.path("message").asText()).isEqualTo("cat index.html");
        assertThat(site().at("/status/checks").asInt()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"instances, 10", "mem, true", "colour, 1"})
    void shouldRejectADefinitionThatItsFieldsDoNotAllow(String field, String value) {
        var response = submit(definition().replace("}", ", \"%s\": %s}".formatted(field, value)));

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body()).contains(field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1 / 0                                  | failed with ZeroDivisionError: division by zero.
            os._exit(3)                            | no response: it exited with code 3.
            context.note(None)                     | 'output.notes[0]' is missing.
            context.child(1, 'a', {})              | 'output.children[0].kind' must be a string.
            context._output['childs'] = []         | 'output.childs' is unknown.
            context.state('FINE', '')              | an invalid response
            """)
    void shouldKeepTheChildrenAndShowTheErrorOfAWrongProgram(String code, String error) throws IOException {
        try (var program = python("-c", FAULTY)) {
            host(program);
            create();
            var tasks = cluster.tasks();

            var response = submit(withText("!" + code));
            cluster.settle();

            assertThat(response.status()).isEqualTo(422);
            assertThat(response.json().path("message").asText()).contains("site 'hello'", error);
            assertThat(cluster.tasks()).isEqualTo(tasks);
            assertThat(submit(definition()).status()).isEqualTo(200);
            cluster.settle();
            assertThat(site().path("state").asText()).isEqualTo("READY");
            assertThat(cluster.tasks()).isEqualTo(tasks);
        }
    }

    @Test
    void shouldCarryEveryTypeOfFieldAndRequest() throws IOException {
        var source = """
                from dataclasses import asdict, dataclass
                from datetime import timedelta
                from typing import Optional
                from moorage.operators import field, serve
                @dataclass
                class Site:
                    text: str = field("A.")
                    tags: list[str] = field("B.", default=["x"])
                    limits: dict[str, int] = field("C.", default={})
                    owner: Optional[str] = field("D.", default=None)
                    share: float = field("E.", default=0.5, max=1)
                    fast: bool = field("F.", default=True)
                    pause: str = field("G.", default="5m", unit="duration")
                def reconcile(site, status, context):
                    web = context.child("service", "hello/web", {"command": "serve"}, revert=True)
                    context.ask_again_after(timedelta(seconds=10))
                    status["site"] = asdict(site)
                    if web.ready and "probed" not in status:
                        if outcome := context.probe(web.instances[0], timedelta(seconds=1), "true"):
                            status["probed"] = outcome.succeeded
                    elif web.exists and "probed" in status and "restarted" not in status:
                        if outcome := context.act(web, "restart"):
                            status["restarted"] = outcome.succeeded
                    return status
                serve("site", Site, reconcile)
                """;
        try (var program = python("-c", source)) {
            host(program);

            submit(withText("a").replace("}", ", \"limits\": {\"b\": 2}}"));
            cluster.advance(Duration.ofSeconds(30));

            assertThat(site().path("status")).as("%s", site()).isEqualTo(new SimulatedResponse(200, """
                    {"probed": true, "restarted": true, "site": {"text": "a", "tags": ["x"], "limits": {"b": 2},
                     "owner": null, "share": 0.5, "fast": true, "pause": "5m"}}""").json());
        }
    }

    @Test
    void shouldReplaceASlowProgramAndNeverUseItsLateResponse() throws IOException {
        var script = "echo first; while read line; do case $line in slow*) sleep 600;; esac; echo $line; done";
        try (var program = new OperatorProcess(List.of("sh", "-c", script), OperatorProcess.CALL_TIMEOUT)) {
            assertThatThrownBy(() -> program.call("slow")).hasMessage("it did not respond within 2000 ms");

            assertThat(program.call("fast")).isEqualTo("fast");
        }
    }

    @Test
    void shouldNotBlockOnAProgramThatReadsNothing() throws IOException {
        try (var program = new OperatorProcess(List.of("sh", "-c", "echo first; sleep 600"), Duration.ofMillis(200))) {
            assertThatThrownBy(() -> program.call("x".repeat(1 << 20))).hasMessageContaining("did not respond");
        }
    }

    @Test
    void shouldRefuseAProgramThatComesBackWithAnotherDeclaration(@TempDir Path directory) throws IOException {
        var script = Files.writeString(directory.resolve("program"), "echo one; exec cat");
        try (var program = new OperatorProcess(List.of("sh", script.toString()), PATIENCE)) {
            program.close();
            Files.writeString(script, "echo two; exec cat");

            assertThatThrownBy(() -> program.call("x")).hasMessageContaining("its declaration has changed");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Hello                                                   | is not JSON
            {"protocol": 2}                                         | 'declaration.protocol' must be 1
            {"protocol": 1, "kind": "a", "actions": {}}             | 'declaration.fields' is missing
            {"protocol": 1, "kind": "A", "fields": [], "actions": {}} | 'declaration.kind' must start
            """)
    void shouldRefuseAnInvalidDeclaration(String declaration, String error) {
        assertThatThrownBy(() -> new ProgramOperator(declaration, example::call))
                .hasMessageContaining(error);
    }

    private static OperatorProcess python(String... arguments) throws IOException {
        var python = Stream.of("env", "PYTHONPATH=../python/src:../../examples", "python3", "-B");
        return new OperatorProcess(Stream.concat(python, Stream.of(arguments)).toList(), PATIENCE);
    }

    private void host(OperatorProcess program) {
        var operator = new ProgramOperator(program.declaration(), program::call);
        cluster = SimulatedCluster.hosting(operator, List.of(new ServiceSchedulerFactory()), 1);
        Stream.of("a", "b", "c").forEach(cluster::addAgent);
        cluster.settle();
    }

    private SimulatedResponse submit(String definition) {
        return cluster.put("/moorage/v1/workloads/site", definition);
    }

    private JsonNode site() {
        return cluster.get(SITE).json();
    }

    private static String withText(String text) {
        return "{\"moorage\": 1, \"kind\": \"site\", \"id\": \"hello\", \"text\": \"%s\"}".formatted(text);
    }

    @Override
    protected SimulatedResponse request(String method, String pathAndQuery, String body) {
        return cluster.request(method, pathAndQuery, body);
    }

    @Override
    protected void advance() {
        cluster.advance(Duration.ofSeconds(1));
    }

    @Override
    protected void failOver() {
        cluster.restartMaster();
        cluster.settle();
    }

    @Override
    protected String definition() {
        return withText("Grüße");
    }

    @Override
    protected String changedDefinition() {
        return withText("Hello");
    }
}
