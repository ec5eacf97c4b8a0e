package io.moorage.launcher.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Compares the generated pages of the manual with the code, and rewrites them on request. */
class GeneratedReferenceTest {
    private static final Path PAGES = Path.of("../../docs/reference/generated");
    private static final String REWRITE = "MOORAGE_WRITE_REFERENCE";

    @Test
    void shouldListTheCurrentCommands() throws IOException, InterruptedException {
        assertCurrent(PAGES.resolve("commands.md"), CommandsPage.generate());
    }

    @Test
    void shouldListTheCurrentFields() throws IOException {
        assertCurrent(PAGES.resolve("fields.md"), FieldsPage.generate());
        assertCurrent(PAGES.resolve("format.md"), FieldsPage.generateFormat());
    }

    @Test
    void shouldListTheCurrentRoutes() throws IOException {
        assertCurrent(PAGES.resolve("routes.md"), RoutesPage.generate());
    }

    @Test
    void shouldListTheCurrentMesosFlags() throws IOException {
        assertCurrent(PAGES.resolve("mesos-flags.md"), MesosFlagsPage.generate());
    }

    private static void assertCurrent(Path file, Page page) throws IOException {
        if ("1".equals(System.getenv(REWRITE))) {
            Files.createDirectories(PAGES);
            Files.writeString(file, page.text());
        }
        assertThat(file)
                .as("The page is outdated. Rewrite it with: %s=1 ./moor test launcher GeneratedReferenceTest", REWRITE)
                .hasContent(page.text());
    }
}
