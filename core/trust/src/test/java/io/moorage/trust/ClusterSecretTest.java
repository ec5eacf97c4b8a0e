package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSecretTest {
    @TempDir
    Path dir;

    @Test
    void shouldDeriveTheSameKeysFromTheFileAndOthersForOtherPurposes() throws IOException {
        // given
        var file = dir.resolve("new/cluster.secret");
        var created = ClusterSecret.create(file);

        // when
        var read = ClusterSecret.read(file);

        // then
        assertThat(read.derive("tokens")).hasSize(32).isEqualTo(created.derive("tokens"));
        assertThat(read.derive("authority")).isNotEqualTo(read.derive("tokens"));
        assertThat(ClusterSecret.create(dir.resolve("other")).derive("tokens")).isNotEqualTo(read.derive("tokens"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(file)).doesNotContain(read.toString());
    }

    @Test
    void shouldNeverOverwriteASecret() throws IOException {
        // given
        var file = dir.resolve("cluster.secret");
        ClusterSecret.create(file);
        var before = Files.readString(file);

        // when / then
        assertThatThrownBy(() -> ClusterSecret.create(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("already exists");
        assertThat(Files.readString(file)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r-----", "rw----r--", "rw--w----", "rw-rw-rw-"})
    void shouldRefuseAFileThatOthersMayReadOrChange(String permissions) throws IOException {
        // given
        var file = dir.resolve("cluster.secret");
        ClusterSecret.create(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));

        // when / then
        assertThatThrownBy(() -> ClusterSecret.read(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(permissions)
                .hasMessageContaining("chmod 600");
    }

    @Test
    void shouldSayWhatIsMissingOrDamagedWithoutQuotingIt() throws IOException {
        // given
        var file = dir.resolve("cluster.secret");

        // when / then
        assertThatThrownBy(() -> ClusterSecret.read(file)).hasMessageContaining("moor cluster init");
        ClusterSecret.create(file);
        var text = Files.readString(file);
        for (var damaged :
                new String[] {"", text.substring(0, 40), text.replace("-1 ", "-2 "), "moorage-cluster-secret-1 ?"}) {
            Files.writeString(file, damaged);
            assertThatThrownBy(() -> ClusterSecret.read(file))
                    .hasMessageContaining("is not a valid cluster secret")
                    .hasNoCause();
        }
    }

    /** RFC 5869, appendix A.1 and A.3: the first block of each. */
    @Test
    void shouldDeriveWhatTheRfcSays() {
        // given
        var hex = HexFormat.of();
        var secret = hex.parseHex("0b".repeat(22));

        // when
        var salted =
                Hkdf.derive(secret, hex.parseHex("000102030405060708090a0b0c"), hex.parseHex("f0f1f2f3f4f5f6f7f8f9"));
        var bare = Hkdf.derive(secret, new byte[0], new byte[0]);

        // then
        assertThat(hex.formatHex(salted)).isEqualTo("3cb25f25faacd57a90434f64d0362f2a2d2d0a90cf1a5a4c5db02d56ecc4c5bf");
        assertThat(hex.formatHex(bare)).isEqualTo("8da4e775a563c18f715f802a063c5a31b8a11f5c5ee1879ec3454e5f3c738d2d");
    }
}
