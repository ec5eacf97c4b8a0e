package io.moorage.cli.workload.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Projects of several files: {@code extends}, {@code include} and overrides. */
class ComposeFilesTest {
    private Translation translation;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        translation = new Translation(directory)
                .write("a/f", "")
                .write("b/f", "")
                .write("a/env", "A=a")
                .write("b/env", "B=b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            command: [a, b]                  | command: [c]                        | /command         | [c]
            healthcheck: {test: [CMD, a], interval: 1s} | healthcheck: {test: [CMD, b]} | /health/command | b
            healthcheck: {test: [CMD, a], interval: 1s} | healthcheck: {test: [CMD, b]} | /health/every | 1s
            environment: [A=1, B=2]          | environment: {B: 3}                 | /env/A           | 1
            environment: {A: $$x, B: 2}      | environment: [B=3]                  | /env/A           | $x
            environment: {A: 1}              | environment: [A=2]                  | /env/A           | 2
            environment: {A: 1}              | environment: {A: !reset null}       | /env/A           | -
            environment: {A: 1}              | environment:                        | /env/A           | 1
            environment: {A: 1}              | environment: !override {B: 1}       | /env/A           | -
            env_file: a/env                  | env_file: [b/env]                   | /env/A           | a
            ports: ['80:80']                 | ports: ['81:81', '80:80']           | /ports           | {tcp81:{port:81,publish:81},tcp80:{port:80,publish:80}}
            ports: ['80:80']                 | ports: !override ['81:80']          | /ports           | {tcp80:{port:80,publish:81}}
            ports: ['80:80']                 | ports: !reset []                    | /ports           | -
            volumes: ['./a:/d']              | volumes: ['./b:/d/:ro']             | /volumes         | {/d:{upload:./b,readOnly:true}}
            build: a                         | build: {target: t}                  | /build           | {context:./a,target:t}
            dns: 192.0.2.1, hostname: h      | dns: [192.0.2.2]                    | /image/options   | [dns=192.0.2.1,dns=192.0.2.2,hostname=h]
            sysctls: [a=1], hostname: h      | sysctls: {b: 2}                     | /image/options   | [hostname=h,sysctl=a=1,sysctl=b=2]
            depends_on: [db]                 | depends_on: {other: {condition: service_started}} | /after | [/p/db,/p/other]
            volumes_from: [db]               | user: a                             | /volumes/~1v/name | p_db.v
            networks: [back]                 | networks: {default: {aliases: [w]}} | /image/aliases | {db:/p/db,other:/p/other,w:/p/web}
            """)
    void shouldMergeAlikeInAnOverrideAndThroughExtends(String base, String override, String pointer, String expected)
            throws IOException {
        var others = "  db: {image: d, volumes: [/v]}\n  other: {image: o, networks: [back]}\nnetworks: {back: }";
        translation.write("base.yaml", "services:\n  base: {image: w, %s }".formatted(base));
        translation.web("extends: {file: base.yaml, service: base}, %s ".formatted(override), others);
        assertThat(translation.field("web", pointer)).as("extends").isEqualTo(expected);

        translation.write("compose.override.yml", "services:\n  web: {%s }".formatted(override));
        translation.web(base, others);
        assertThat(translation.field("web", pointer)).as("override").isEqualTo(expected);
    }

    @Test
    void shouldExtendOneServiceSeveralTimesWithItsOwnPaths() throws IOException {
        translation.write(
                "a/base.yaml",
                "services:\n  base: {image: w, env_file: env, volumes: ['./f:/f:ro'], x-moorage: {env: {D: $$$$}}}");

        translation.services("""
                services:
                  one: {extends: {file: a/base.yaml, service: base}, volumes: ['./b:/b:ro']}
                  two: {extends: {file: a/base.yaml, service: base}}
                """);

        assertThat(translation.field("two", "/volumes")).isEqualTo("{/f:{upload:./a/f,readOnly:true}}");
        assertThat(translation.field("one", "/volumes/~1b/upload")).isEqualTo("./b");
        assertThat(translation.field("two", "/env/A")).isEqualTo("a");
        assertThat(translation.field("two", "/env/D")).isEqualTo("$$");
    }

    @Test
    void shouldApplyATagOnlyAtItsOwnStepOfAChain() {
        translation.web("extends: second, depends_on: [c]", """
                  first: {image: w, depends_on: [a]}
                  second: {extends: first, depends_on: !override [b]}
                  a: {image: a}
                  b: {image: b}
                  c: {image: c}
                """);

        assertThat(translation.field("web", "/after")).isEqualTo("[/p/b,/p/c]");
    }

    @Test
    void shouldReadAnIncludedFileOnceWithItsOwnDirectoryAndVariablesAndLetItBeOverridden() throws IOException {
        translation
                .write(".env", "SHARED=outer")
                .write("a/.env", "SHARED=inner\nOWN=inner")
                .write(
                        "a/db.yaml",
                        "services:\n  db: {env_file: env, command: a, build: {target: t}}\n  plain: {image: $OWN-$SHARED}")
                .write("b/more.yaml", "include: [../a/db.yaml]")
                .write("compose.override.yaml", "services: {db: {command: b}}");

        translation.web("environment: ['OWN=${OWN:-unset}']", "include: [a/db.yaml, {path: b/more.yaml}]");

        assertThat(translation.field("plain", "/image/name")).isEqualTo("inner-outer");
        assertThat(translation.field("db", "/build/context")).isEqualTo("./a");
        assertThat(translation.field("db", "/env/A")).isEqualTo("a");
        assertThat(translation.field("db", "/command")).isEqualTo("[b]");
        assertThat(translation.field("web", "/env/OWN")).isEqualTo("unset");
    }

    @ParameterizedTest
    @CsvSource({"'', override", "compose.yaml, base", "compose.yaml:production.yaml, production"})
    void shouldChooseTheOverrides(String composeFile, String user, @TempDir Path directory) throws IOException {
        var chosen = new Translation(directory)
                .write("compose.override.yaml", "services: {web: {user: override}}")
                .write("production.yaml", "services: {web: {user: production}}");
        chosen.environment.put("COMPOSE_FILE", composeFile);

        assertThat(chosen.web("user: base").json().path("user").asText()).isEqualTo(user);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            extends: web                            | ``                | ``                              | forms a cycle
            extends: absent                         | ``                | ``                              | which is not a service
            extends: {file: absent.yaml, service: a} | ``               | ``                              | does not exist
            extends: {file: o.yaml, service: a}     | ``                | services: {a: {extends: {file: o.yaml, service: a}}} | forms a cycle
            init: false                             | include: [o.yaml] | include: [o.yaml]               | in itself
            init: false                             | include: [o.yaml] | services: {web: {image: other}} | already has
            init: false                             | include: [o.yaml] | [a]                             | not one YAML mapping
            init: false                             | include: [o.yaml] | ~~services: {a: {image: a, prots: []}} | o.yaml'. Line 3
            """)
    void shouldRejectWithTheCause(String settings, String rest, String other, String message) throws IOException {
        translation.write("o.yaml", other.replace('~', '\n'));

        var failure = catchThrowable(() -> translation.web(settings, rest));

        assertThat(
                        failure instanceof FailedException failed
                                ? failed.what() + " " + failed.why()
                                : failure.getMessage())
                .contains(message);
    }

    @Test
    void shouldLimitTheNumberOfFiles() throws IOException {
        for (int i = 0; i <= 200; i++) {
            translation.write(i + ".yaml", "include: [%d.yaml]".formatted(i + 1));
        }

        var failure = (FailedException) catchThrowable(() -> translation.web("init: false", "include: [0.yaml]"));

        assertThat(failure.why()).contains("more than 200 files");
    }
}
