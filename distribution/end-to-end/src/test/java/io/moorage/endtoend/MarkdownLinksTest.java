package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkdownLinksTest {
    @Test
    void shouldFindNoBrokenLinkInTheRepository() throws IOException {
        assertThat(MarkdownLinks.broken(Path.of("../..").toRealPath())).isEmpty();
    }

    @Test
    void shouldReportMissingFilesAndAnchors(@TempDir Path root) throws IOException {
        // given
        Files.writeString(Files.createDirectory(root.resolve("docs")).resolve("a.md"), """
                ## The `up` command
                [valid](a.md#the-up-command) [external](https://example.org/x)
                [file](b.md) [anchor](#down) [outside](../..)
                """);

        // when
        var broken = MarkdownLinks.broken(root);

        // then
        assertThat(broken).containsExactly("docs/a.md: (b.md)", "docs/a.md: (#down)", "docs/a.md: (../..)");
    }
}
