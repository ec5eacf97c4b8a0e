package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workload.RunVerb;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CommandsWithoutArgumentsTest {
    static List<String> commands() {
        return Moor.COMPLETE_WITHOUT_ARGUMENTS;
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldSkipTheParserOnlyWhereItWouldSetNothing(String name) throws ReflectiveOperationException {
        var invocation = Invocation.ofThisProcess();
        var line = Moor.commands(invocation).get(name);
        Verb parsed = line.getCommand();

        line.parseArgs();

        var unparsed = parsed.getClass().getConstructor(Invocation.class).newInstance(invocation);
        assertThat(parsed)
                .usingRecursiveComparison()
                .withEqualsForType((a, b) -> true, Invocation.class)
                .isEqualTo(unparsed);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldFailAsWithArguments(String name, @TempDir Path home) {
        var terminal = new Terminal(home, Map.of());

        var result = terminal.run(name);

        assertThat(result.errors()).contains("No master is configured.");
        assertThat(result).isEqualTo(terminal.run(name, "--output", "text"));
    }

    @Test
    void shouldRunAFileAsTheParserWould() {
        var invocation = Invocation.ofThisProcess();
        var line = Moor.commands(invocation).get("run");
        Verb parsed = line.getCommand();

        line.parseArgs("web.yaml");

        assertThat(parsed)
                .usingRecursiveComparison()
                .withEqualsForType((a, b) -> true, Invocation.class)
                .isEqualTo(new RunVerb(invocation, "web.yaml"));
    }
}
