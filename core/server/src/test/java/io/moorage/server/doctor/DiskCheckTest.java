package io.moorage.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskCheckTest {
    @ParameterizedTest
    @CsvSource({
        "2.0E9, 0.0, 0.0, false, false, free on the master m:1",
        "0.0, 0.0, 0.0, true, false, when the disk is full",
        "2.0E9, 1000.0, 200.0, false, true, only 200 of 1000 inodes",
        "2.0E9, 1000.0, 0.0, true, true, only 0 of 1000 inodes",
        "2.0E9, 1.0E7, 1.0E6, false, true, only 1000000 of 10000000 inodes"
    })
    void shouldReportBytesAndInodes(
            String bytes, String inodes, String freeInodes, boolean critical, boolean few, String text) {
        var check = DiskCheck.ofMetrics("m:1", """
                        moorage_disk_size_bytes 4.0E9
                        moorage_disk_free_bytes %s
                        moorage_disk_inodes %s
                        moorage_disk_free_inodes %s
                        """.formatted(bytes, inodes, freeInodes))
                .orElseThrow();

        assertThat(check.critical()).isEqualTo(critical);
        assertThat(check.fewInodes()).isEqualTo(few);
        assertThat(check.sentence()).contains(text);
    }

    @Test
    void shouldReportNothingWithoutAccessToMetrics() {
        assertThat(DiskCheck.ofMetrics("m:1", "Forbidden")).isEmpty();
    }
}
