package io.moorage.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SignalsTest {
    @Test
    void shouldParseNamesAndNumbers() {
        assertThat(Stream.of("hup", "SIGKILL", "Usr1", "TERM", "WINCH", "SYS", "34")
                        .map(Signals::parse))
                .containsExactly(1, 9, 10, 15, 28, 31, 34);
        assertThat(IntStream.rangeClosed(1, 64)).allMatch(number -> Signals.parse(Signals.name(number)) == number);
    }

    @Test
    void shouldRejectAnythingElse() {
        Stream.of("", "SIG", "0", "65", "-1", "99999999999", "HUP ")
                .forEach(text -> assertThatIllegalArgumentException().as(text).isThrownBy(() -> Signals.parse(text)));
    }
}
