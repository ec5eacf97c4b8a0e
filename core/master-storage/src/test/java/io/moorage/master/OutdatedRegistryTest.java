package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedInputStream;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A single master whose registry has lost acknowledged changes. */
class OutdatedRegistryTest {
    @TempDir
    private Path data;

    /** A cut between two entries leaves a log without any sign of damage. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void shouldHoldAfterTheLogWasTruncated(int bytesIntoEntry) throws Exception {
        // given
        Path segment;
        int end;
        try (var master = start()) {
            setWeight(master, "kept");
            try (var files = Files.walk(data)) {
                segment = files.filter(file -> file.toString().contains("log_inprogress"))
                        .findFirst()
                        .orElseThrow();
            }
            end = endOfEntries(segment);
            setWeight(master, "lost");
        }
        try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(end + bytesIntoEntry);
        }

        // when, then also after another restart
        for (int life = 0; life < 2; life++) {
            try (var master = start()) {
                assertThat(master.get("/moorage/v1/weights").body())
                        .contains("kept")
                        .doesNotContain("lost");
                assertThat(master.json("/moorage/v1/restore").getMap())
                        .containsEntry("held", true)
                        .containsKey("restoredAt")
                        .doesNotContainKey("backupTakenAt");
            }
        }
        assertThat(data.toFile().list((directory, name) -> name.startsWith("registry.")))
                .hasSize(1);
    }

    @Test
    void shouldNotHoldAfterRestartsOrWithANewRegistry() throws Exception {
        for (int life = 0; life < 3; life++) {
            if (life == 2) {
                DiskFiles.deleteTree(data.resolve("registry"));
            }
            try (var master = start()) {
                setWeight(master, "role" + life);
                assertThat(master.json("/moorage/v1/restore").getBoolean("held"))
                        .isFalse();
            }
        }
    }

    private RunningMaster start() throws IOException {
        return RunningMaster.start(data, Map.of());
    }

    private static void setWeight(RunningMaster master, String role) {
        var response = master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/weights/" + role))
                .PUT(HttpRequest.BodyPublishers.ofString("{\"weight\": 2}")));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /** Follows the frames after the header: a length as a varint, the entry, and a checksum. Zeros follow the last. */
    private static int endOfEntries(Path segment) throws IOException {
        var bytes = Files.readAllBytes(segment);
        int end = 8;
        while (end < bytes.length && bytes[end] != 0) {
            var frame = CodedInputStream.newInstance(bytes, end, bytes.length - end);
            end += frame.readRawVarint32() + frame.getTotalBytesRead() + Integer.BYTES;
        }
        return end;
    }
}
