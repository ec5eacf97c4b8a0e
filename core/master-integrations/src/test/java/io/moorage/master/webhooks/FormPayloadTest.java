package io.moorage.master.webhooks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FormPayloadTest {
    @Test
    void shouldDecodeAnyValueWhereverTheChunksEnd() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var value = new byte[random.nextInt(100)];
            random.nextBytes(value);
            var form = ("payload=" + URLEncoder.encode(new String(value, ISO_8859_1), ISO_8859_1)).getBytes(ISO_8859_1);
            var decoder = new FormPayload();
            var decoded = new ByteArrayOutputStream();

            for (int from = 0; from < form.length; ) {
                int to = Math.min(form.length, from + random.nextInt(6));
                decoded.writeBytes(decoder.decode(Arrays.copyOfRange(form, from, to)));
                from = to;
            }

            assertThat(decoded.toByteArray()).as("seed %d", seed).isEqualTo(value);
            assertThat(decoder.decode(value)).as("seed %d, not encoded", seed).hasSizeLessThanOrEqualTo(value.length);
        }
    }
}
