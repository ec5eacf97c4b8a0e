package io.moorage.agent.runtime.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class HostsFileTest {
    private static final String OTHERS = "127.0.0.1\tlocalhost\n10.0.0.1\town.moorage\n172.17.0.2\tcontainer";

    @TempDir
    Path directory;

    @Test
    void shouldListExactlyTheServicesAndMoveNoLine() {
        var random = new Random(1);
        var text = OTHERS;
        for (int step = 0; step < 200; step++) {
            var services = new TreeMap<String, String>();
            random.ints(5, 0, 9).forEach(n -> services.put("s" + n + ".moorage", "127.200.0." + n));

            var next = HostsFile.updated(text, services, Set.of());

            assertThat(next).startsWith(OTHERS + "\n");
            assertThat(next.replace('#', '1')).startsWith(text.replace('#', '1'));
            assertThat(next.lines().skip(3).filter(line -> !line.startsWith("#")))
                    .containsExactlyInAnyOrderElementsOf(services.entrySet().stream()
                            .map(service -> service.getValue() + "\t" + service.getKey())
                            .toList());
            text = next;
        }
        assertThat(text.lines()).hasSize(3 + 9);
    }

    @Test
    void shouldDropRemovedLinesOnceThereAreTooMany() {
        var many = new HashMap<String, String>();
        for (int n = 0; n <= HostsFile.REMOVED_LINES_MAX; n++) {
            many.put("s" + n + ".moorage", "127.200.0.1");
        }

        assertThat(HostsFile.updated(HostsFile.updated(OTHERS, many, Set.of()), Map.of(), Set.of()))
                .isEqualTo(OTHERS + "\n");
    }

    @Test
    void shouldFollowTheOriginalInPlaceAndKeepTheServices() throws IOException {
        var original = Files.writeString(directory.resolve("original"), OTHERS);
        var file = directory.resolve("hosts");
        HostsFile.copy(original, file);
        HostsFile.update(file, Map.of("db.moorage", "127.200.0.1"), Set.of());
        var inode = Files.getAttribute(file, "unix:ino");

        HostsFile.copy(Files.writeString(original, "10.0.0.2 new\n"), file);

        assertThat(file).hasContent("10.0.0.2 new\n\n# Moorage services\n127.200.0.1\tdb.moorage\n");
        assertThat(Files.getAttribute(file, "unix:ino")).isEqualTo(inode);
    }

    @Test
    void shouldRejectAFileThatATaskHasInflated() throws IOException {
        var file = Files.write(directory.resolve("hosts"), new byte[HostsFile.BYTES_MAX + 1]);

        assertThatThrownBy(() -> HostsFile.update(file, Map.of(), Set.of())).hasMessageContaining("larger than");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldNotWaitForAPipe(@TempDir Path sandbox) throws Exception {
        var pipe = sandbox.resolve("hosts");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThatThrownBy(() -> HostsFile.update(pipe, Map.of(), Set.of())).hasMessageContaining("not a regular file");
    }
}
