package io.moorage.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InvocationTest {
    @Test
    void shouldMeanByHomeWhatTheShellDoes() {
        assertThat(Invocation.home(Map.of("HOME", "/somewhere"))).isEqualTo(Path.of("/somewhere"));
    }

    @Test
    void shouldFallBackToThePasswordFile() {
        assertThat(Invocation.home(Map.of("HOME", " "))).isEqualTo(Path.of(System.getProperty("user.home")));
        assertThat(Invocation.home(Map.of())).isEqualTo(Path.of(System.getProperty("user.home")));
    }

    @Test
    void shouldHideTheLocaleThatTheLauncherChose() {
        assertThat(ProcessLocale.callerEnvironment(Map.of("LC_ALL", "C.UTF-8", "MOOR_CALLER_LC_ALL", "C")))
                .isEqualTo(Map.of("LC_ALL", "C"));
        assertThat(ProcessLocale.callerEnvironment(Map.of("LC_ALL", "C.UTF-8", "MOOR_CALLER_LC_ALL", "")))
                .isEmpty();
        assertThat(ProcessLocale.callerEnvironment(Map.of("LC_ALL", "C.UTF-8"))).isEqualTo(Map.of("LC_ALL", "C.UTF-8"));
    }
}
