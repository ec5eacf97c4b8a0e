package io.moorage.benchmarks.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageServiceTest {
    @Test
    void shouldFindStaleMixedAndDamagedPages(@TempDir Path directory) throws IOException {
        var layout = new PageLayout(300, 50);
        var service = new PageService(directory, layout);
        service.write(0);
        service.write(1);
        assertThat(service.findDamage(1)).isEmpty();
        assertThat(service.findDamage(2)).startsWith("Page 0 is from round 1");

        try (var file = FileChannel.open(directory.resolve("table.0"), StandardOpenOption.WRITE)) {
            file.write(layout.fill(ByteBuffer.allocate(PageLayout.PAGE_BYTES), 200, 2), 200L * PageLayout.PAGE_BYTES);
            assertThat(service.findDamage(1)).startsWith("Page 200 is from round 2");

            file.write(ByteBuffer.allocate(1), 8L * PageLayout.PAGE_BYTES - 1);
            assertThat(service.findDamage(1)).isEqualTo("Page 7 is damaged.");
        }
    }
}
