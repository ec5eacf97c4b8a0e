package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.CommandInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a command and an image's settings combine in a container of type MESOS. */
class MesosImageTest {
    private static final MesosImage BARE = new MesosImage(List.of(), List.of(), "");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | ''  | ''     | ''  | c d | c d
            false | ''  | ''     | e f | ''  | e f
            false | ''  | ''     | e f | c d | e f c d
            false | ''  | a b    | ''  | c d | c a b
            false | ''  | a b    | e f | ''  | e f a b
            false | ''  | a b    | e f | c d | e f a b
            false | run | ''     | e f | c d | run
            false | run | name a | e f | c d | run a
            false | run | name a | ''  | ''  | run a
            true  | run | a b    | e f | c d | /bin/sh -c run
            """)
    void shouldChooseTheProgramAsMesosDoes(
            boolean shell, String value, String arguments, String entrypoint, String cmd, String expected) {
        var image = new MesosImage(words(entrypoint), words(cmd), "");

        assertThat(image.argv(new CommandInfo(shell, value, words(arguments), new TreeMap<>())))
                .isEqualTo(words(expected));
    }

    @Test
    void shouldRejectACommandWithoutAProgram() {
        assertThatThrownBy(() -> BARE.argv(new CommandInfo(false, "", List.of("a"), new TreeMap<>())))
                .hasMessageContaining("neither Entrypoint nor Cmd");
        assertThatThrownBy(() -> BARE.argv(CommandInfo.shell("", Map.of()))).hasMessageContaining("is empty");
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }
}
