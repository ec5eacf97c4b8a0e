package io.moorage.api.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputChecksumTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 511, 512, 10_240, 130_559, 130_560, 130_561, 131_072, 261_120, 400_000})
    void shouldReturnAFileWithOrWithoutAChecksumAndRejectAChangedByte(int size) throws IOException {
        var random = new Random(size);
        var tar = new byte[size];
        random.nextBytes(tar);
        var out = new ByteArrayOutputStream();
        assertThat(OutputChecksum.copy(new ByteArrayInputStream(tar), out, size + 512L))
                .isTrue();
        var file = out.toByteArray();

        assertThat(read(file)).isEqualTo(tar);
        assertThat(read(tar)).isEqualTo(tar);
        file[random.nextInt(size)]++;
        assertThatThrownBy(() -> read(file)).hasMessageContaining("damaged");
        assertThat(OutputChecksum.copy(new ByteArrayInputStream(tar), out, size + 511L))
                .isFalse();
    }

    private static byte[] read(byte[] file) throws IOException {
        return OutputChecksum.verifying(new ByteArrayInputStream(file)).readAllBytes();
    }
}
