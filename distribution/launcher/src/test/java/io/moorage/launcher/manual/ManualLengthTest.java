package io.moorage.launcher.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ManualLengthTest {
    private static final long WORDS_MAX = 30_000;
    private static final Path DOCS = Path.of("../../docs");
    private static final Pattern WRITTEN_PAGE =
            Pattern.compile("(?!reference/generated/)(start|workloads|operate|extend|reference)/.*\\.md");
    private static final Pattern WORD = Pattern.compile("\\S+");

    @Test
    void shouldKeepTheWrittenPagesWithinTheWordLimit() throws IOException {
        long words = 0;
        try (var files = Files.walk(DOCS)) {
            for (var file : files.toList()) {
                if (WRITTEN_PAGE.matcher(DOCS.relativize(file).toString()).matches()) {
                    words += WORD.matcher(Files.readString(file)).results().count();
                }
            }
        }

        assertThat(words)
                .as("The words of the manual. To add text, remove as much that matters less.")
                .isBetween(1L, WORDS_MAX);
    }
}
