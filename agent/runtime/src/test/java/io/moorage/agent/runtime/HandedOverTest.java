package io.moorage.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HandedOverTest {
    private static final String VALUE = "secret \"${HOME}\" \\c #\n'";

    @Test
    void shouldSetVariablesOfAnyNameWithoutShowingThemAsArguments() throws IOException {
        var command = HandedOver.of(
                "", List.of("/usr/bin/env", "-0"), Map.of("PW", VALUE, "db.password", VALUE, "UID", VALUE, "-i", ""));
        var builder = new ProcessBuilder(command.argv()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(command.environment());

        var output = new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(command.argv()).noneMatch(argument -> argument.contains("secret"));
        assertThat(output.split("\0", -1))
                .contains("PW=" + VALUE, "db.password=" + VALUE, "UID=" + VALUE, "-i=")
                .noneMatch(entry -> entry.startsWith(HandedOver.CARRIER));
    }
}
