package io.moorage.api.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SettingsTest {
    private static final Setting<Long> SEATS = Setting.integer("seats", "seat count", 1, 9);
    private static final Setting<Duration> WAIT =
            Setting.duration("wait", "pause").withDefault("5m");
    private static final Setting<Optional<Path>> FILE =
            Setting.path("file", "source").optional();
    private static final Setting<List<String>> TAGS =
            Setting.list("tags", "labels").withDefault("");
    private static final Setting<Boolean> STRICT =
            Setting.flag("strict", "checks").withDefault("false");
    private static final Setting<String> MODE =
            Setting.choice("mode", "access", "ro", "rw").withDefault("ro");
    private static final List<Setting<?>> ALL = List.of(SEATS, WAIT, FILE, TAGS, STRICT, MODE);

    @Test
    void shouldParseValuesAndAddDefaults() {
        var settings = Settings.of(ALL, Map.of("seats", "9", "tags", "a, b,", "strict", "true"));

        assertThat(settings.get(SEATS)).isEqualTo(9);
        assertThat(settings.get(WAIT)).isEqualTo(Duration.ofMinutes(5));
        assertThat(settings.get(FILE)).isEmpty();
        assertThat(settings.get(TAGS)).containsExactly("a", "b");
        assertThat(settings.get(STRICT)).isTrue();
        assertThat(settings.asText()).containsEntry("mode", "ro");
    }

    @Test
    void shouldReportEveryProblemWithoutRepeatingValues() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Settings.of(ALL, Map.of("seat", "1", "file", "hunter2", "mode", "hunter2")))
                .withMessageContainingAll(
                        "'seats' (seat count) is required",
                        "'file' is invalid: expected an absolute path",
                        "one of ro, rw",
                        "Unknown setting 'seat'. The plugin's settings are: seats (seat count), wait")
                .withMessageNotContaining("hunter2");
    }

    @Test
    void shouldRejectMistakesOfThePluginAuthor() {
        assertThatIllegalArgumentException().isThrownBy(() -> SEATS.withDefault("10"));
        assertThatIllegalArgumentException().isThrownBy(() -> Setting.text("a=b", "bad key"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Settings.of(List.of(), Map.of()).get(WAIT))
                .withMessageContaining("settings() does not return");
    }

    @Test
    void shouldAcceptAnyTextOrRejectItByKey() {
        var random = new Random(1);
        var parts = List.of("9", "999999999", "-", "ms", "h", "/", ",", " ", "\0", "true", "%s");
        for (int round = 0; round < 2000; round++) {
            var setting = ALL.get(random.nextInt(ALL.size()));
            var text = String.join(
                    "",
                    random.ints(random.nextInt(4), 0, parts.size())
                            .mapToObj(parts::get)
                            .toList());
            try {
                assertThat(Settings.of(List.of(setting), Map.of(setting.key(), text))
                                .asText())
                        .containsEntry(setting.key(), text);
            } catch (IllegalArgumentException e) {
                assertThat(e).as(text).hasMessageStartingWith("Setting '" + setting.key() + "' is invalid");
            }
        }
    }
}
