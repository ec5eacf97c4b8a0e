package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An app whose program is an archive, as Marathon's apps have been for years. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("system")
class FetchedFilesTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    @TempDir
    private Path directory;

    @Test
    void shouldRunWhatItFetchedAndSayWhatItCannotFetch() throws Exception {
        // given
        var tool = Files.createDirectory(directory.resolve("tool"));
        Files.writeString(tool.resolve("serve.sh"), "echo from the archive; exec sleep 600\n");
        var archive = directory.resolve("tool.tgz");
        assertThat(new ProcessBuilder("tar", "-C", directory.toString(), "-czf", archive.toString(), "tool")
                        .start()
                        .waitFor())
                .isZero();

        var cluster = SHARED.cluster();

        // when
        cluster.services()
                .create("{\"id\":\"/tool\",\"cmd\":\"sh tool/serve.sh\",\"cpus\":0.1,\"mem\":16,\"uris\":[\"%s\"]}"
                        .formatted(archive.toUri()));
        var task = cluster.services().awaitTask("tool", "").path("id").asText();

        // then
        var stdout = cluster.sandbox(task).resolve("stdout");
        cluster.awaitPresent(
                "it says where it is from",
                () -> Optional.of(stdout)
                        .filter(Files::exists)
                        .filter(file -> read(file).equals("from the archive\n")));

        // when
        cluster.services()
                .create(
                        "{\"id\":\"/none\",\"cmd\":\"true\",\"cpus\":0.1,\"mem\":16,\"fetch\":[{\"uri\":\"/no/such/file\"}]}");

        // then
        cluster.awaitPresent(
                "it says what is missing",
                () -> Optional.of(cluster.api()
                                .require("/v2/apps/none")
                                .at("/app/lastTaskFailure/message")
                                .asText())
                        .filter(message -> message.contains("failed to fetch '/no/such/file'")));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException notYet) {
            return "";
        }
    }
}
