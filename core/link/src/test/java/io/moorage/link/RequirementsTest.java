package io.moorage.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.format.Requires;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RequirementsTest {
    sealed interface Step {}

    record Run(
            @Requires("secrets") List<String> secrets,
            @Requires("tty") boolean tty,
            Mode mode) implements Step {}

    @Requires("groups")
    record Group(Map<String, Optional<Step>> steps) implements Step {}

    enum Mode {
        PLAIN,
        @Requires("nesting")
        NESTED
    }

    @Test
    void shouldRequireNothingForUnsetComponents() {
        assertThat(Requirements.of(new Run(List.of(), false, Mode.PLAIN))).isEmpty();
    }

    @Test
    void shouldFindRecordsComponentsAndConstantsAtAnyDepth() {
        var group = new Group(Map.of("a", Optional.of(new Run(List.of("key"), true, Mode.NESTED))));

        assertThat(Requirements.of(List.of(group))).containsExactly("groups", "nesting", "secrets", "tty");
    }

    @Test
    void shouldReportOnlyWhatThePeerLacks() {
        var run = new Run(List.of("key"), true, Mode.PLAIN);

        assertThat(Requirements.missing(run, Set.of("tty", "unknown"))).containsExactly("secrets");
        assertThat(Requirements.missing(run, Set.of("tty", "secrets"))).isEmpty();
    }
}
