package io.moorage.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.SharedCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pinned and generated secrets in real tasks, and the commands for versions. */
@Tag("system")
class SecretVersionsEndToEndTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private final LocalCluster cluster = SHARED.cluster();
    private final Terminal moor = Terminal.at(cluster);

    @Test
    void shouldRollBackAValueAndStillGiveTasksTheVersionsThatTheyName() throws IOException {
        var name = SHARED.id("pw");
        for (var value : List.of("one", "two", "two", "three")) {
            cluster.api().put("/moorage/v1/secrets/" + name, "{\"value\": \"%s\"}".formatted(value));
        }

        assertThat(moor.succeed("secret", "rollback", name, "--to", "1")).contains("receive version 4");

        assertThat(moor.succeed("secret", "list")).containsPattern(name + " +\\* +4 ");
        assertThat(moor.succeed("secret", "history", name)
                        .lines()
                        .map(line -> line.strip().split(" ", 2)[0]))
                .containsExactly("VERSION", "4", "3", "2", "1");
        var out = start("pinned", """
                kind: job
                env: {NEWEST: {secret: NAME}, OLD: {secret: NAME@2}}
                files: {file: {secret: NAME@3}, text: '{{secret NAME@2}}'}
                command: echo $NEWEST $OLD $(cat file) $(cat text) >>OUT
                """.replace("NAME", name));
        cluster.await("the job has run", () -> !Files.readAllLines(out).isEmpty());
        assertThat(out).hasContent("one two three two");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            array   | job     | array: 3
            service | service | instances: 3
            """)
    void shouldGenerateOneValueForTasksThatStartTogether(String id, String kind, String three) throws IOException {
        var name = SHARED.id(id);

        var out = start(id, """
                kind: %s
                %s
                env: {PW: {secret: %s, generate: true}}
                command: echo $PW >>OUT; exec sleep 600
                """.formatted(kind, three, name));

        cluster.await("all tasks have started", () -> Files.readAllLines(out).size() == 3);
        assertThat(Files.readAllLines(out).stream().distinct())
                .singleElement()
                .matches(value -> value.matches("[0-9a-f]{64}"));
        assertThat(moor.succeed("secret", "history", name).lines()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pod  | service  | containers: {a: {FIELDS}}
            flow | workflow | steps: {a: {FIELDS}}
            cron | job      | schedule: {at: R/2020-01-01T00:00:00Z/PT2S}
            """)
    void shouldGenerateAFileInEveryKindOfTask(String id, String kind, String shape) throws IOException {
        var files = "files: {key: {secret: %s, generate: true}}".formatted(SHARED.id(id));
        var command = "command: 'echo $(cat key) >>OUT; exec sleep 600'";
        var fields = shape.contains("FIELDS")
                ? shape.replace("FIELDS", files + ", " + command)
                : String.join("\n", shape, files, command);

        var out = start(id, "kind: %s\n%s\n".formatted(kind, fields));

        cluster.await("the task has started", () -> !Files.readAllLines(out).isEmpty());
        assertThat(Files.readAllLines(out).getFirst()).matches("[0-9a-f]{64}");
    }

    @ParameterizedTest
    @CsvSource({"env.shop.staging,--env shop/staging", "red/env.shop.staging,--env shop/staging --role red"})
    void shouldAdviseACommandThatSetsTheSecretOfAnEnvironment(String role, String options) throws Exception {
        var id = "waits-" + role.length();
        start(id, "kind: job\nrole: %s\nenv: {PW: {secret: %s}}\ncommand: 'true'\n".formatted(role, id));
        var advice = Pattern.compile("Run 'moor (secret set %s [^']*)'".formatted(id));
        var command = cluster.awaitPresent(
                "the task waits",
                () -> advice.matcher(moor.succeed("secret", "list"))
                        .results()
                        .map(match -> match.group(1))
                        .findFirst());
        assertThat(command).endsWith(id + " " + options);

        var input = System.in;
        System.setIn(new ByteArrayInputStream("value".getBytes(UTF_8)));
        try {
            assertThat(moor.succeed(command.split(" ", -1))).contains("receive version 1");
        } finally {
            System.setIn(input);
        }

        assertThat(moor.succeed(("secret list " + options).split(" ", -1))).containsPattern(id + " +" + role + " +1 ");
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldGenerateASecretForAStoredServiceAndKeepItAcrossRestarts() throws IOException {
        try (var own = new LocalCluster("marathon-like").start()) {
            var out = Files.createFile(own.home().resolve("out"));
            var file = Files.writeString(own.home().resolve("db.yaml"), """
                    moorage: 1
                    kind: service
                    id: db
                    instances: 0
                    env: {PW: {secret: db/password, generate: true}}
                    containers: {a: {command: 'echo $PW >>%s; exec sleep 600'}}
                    """.formatted(out));
            Terminal.at(own).succeed("run", "--detach", file.toString());

            for (int instances : List.of(1, 2)) {
                own.kill();
                own.startAgain();
                Terminal.at(own).succeed("scale", "db", Integer.toString(instances));
                own.await(
                        "the instance has started",
                        () -> Files.readAllLines(out).size() == instances);
            }

            assertThat(Files.readAllLines(out).stream().distinct())
                    .singleElement()
                    .matches(value -> value.matches("[0-9a-f]{64}"));
        }
    }

    /** Returns the file that the definition calls OUT. */
    private Path start(String id, String fields) throws IOException {
        var out = Files.createFile(cluster.home().resolve(SHARED.id(id) + ".out"));
        var definition =
                "moorage: 1\nid: %s\nmem: 32MiB\n%s".formatted(SHARED.id(id), fields.replace("OUT", out.toString()));
        var file = Files.writeString(cluster.home().resolve(SHARED.id(id) + ".yaml"), definition);
        moor.succeed("run", "--detach", file.toString());
        return out;
    }
}
