package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryKeyTest {
    @TempDir
    private Path dir;

    @Test
    void shouldStayTheSameWhenTheAuthorityIsRotated() throws IOException {
        var file = dir.resolve("secret");
        var text = RecoveryKey.of(ClusterSecret.create(file, AuthorityFormat.LEGACY))
                .text();
        ClusterSecret.rotateAuthority(file);

        assertThat(RecoveryKey.of(ClusterSecret.read(file)).text()).isEqualTo(text);
        assertThat(RecoveryKey.of(ClusterSecret.create(dir.resolve("other"))).text())
                .isNotEqualTo(text);
    }

    @Test
    void shouldAcceptARetypedKeyAndRejectEveryTypo() throws IOException {
        var text = RecoveryKey.of(ClusterSecret.create(dir.resolve("secret"))).text();

        assertThat(RecoveryKey.parse(text.toUpperCase(Locale.ROOT).replace("-", " -\r\n"))
                        .text())
                .isEqualTo(text);
        for (int at = 0; at < text.length(); at++) {
            var start = text.substring(0, at);
            for (var wrong : List.of(start, start + (text.charAt(at) == '0' ? '1' : '0') + text.substring(at + 1))) {
                assertThatThrownBy(() -> RecoveryKey.parse(wrong)).hasMessageContaining("recovery key");
            }
        }
    }
}
