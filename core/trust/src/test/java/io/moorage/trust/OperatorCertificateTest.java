package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatorCertificateTest {
    private static final String EC = "ec -pkeyopt ec_paramgen_curve:P-256";

    @TempDir
    Path dir;

    private Authority authority;
    private Instant now = Instant.now();

    @BeforeEach
    void createCluster() {
        authority = new TestCluster(dir, "secret").authority;
    }

    @ParameterizedTest
    @CsvSource({"rsa:2048, pkey", "rsa:2048, pkey -traditional", EC + ", pkey", EC + ", ec", "ed25519, pkey"})
    void shouldReadCommonKeyFormatsFromOneFileSavedOnWindows(String type, String converter) throws Exception {
        // given
        var files = generate("own", type);
        var text = Files.readString(files.certificate()) + new OpenSsl(dir).run(converter + " -in own.key");
        var both = Files.writeString(dir.resolve("both.pem"), "\uFEFF" + text.replace("\n", "\r\n"));

        // when
        var certificate = load(new CertificateFiles(both, both));

        // then
        assertThat(chain(certificate)[0]).isEqualTo(Certificates.parse(Files.readString(files.certificate())));
        assertThat(certificate.reload()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldReadEveryBlockOfJoinedFiles(boolean finalNewline) throws Exception {
        // given
        var files = generate("own", EC);
        var first = Files.readString(files.certificate());
        var second = Files.readString(generate("other", EC).certificate());
        var start = "\uFEFF" + (finalNewline ? first : first.strip()) + "\uFEFF";
        var both = Files.writeString(dir.resolve("both.pem"), start + Files.readString(files.key()));

        // when
        var certificate = load(new CertificateFiles(both, both));

        // then
        assertThat(chain(certificate)[0]).isEqualTo(Certificates.parse(first));
        assertThat(Pem.certificates(start + second))
                .containsExactly(Certificates.parse(first), Certificates.parse(second));
    }

    @Test
    void shouldSkipABlockThatIsCommentedOut() throws Exception {
        // given
        var files = generate("own", EC);
        var current = Files.readString(files.certificate());
        var text = Files.readString(generate("old", EC).certificate()).replaceAll("(?m)^", "# ") + current;
        Files.writeString(files.certificate(), text);

        // then
        assertThat(chain(load(files))[0]).isEqualTo(Certificates.parse(current));
        assertThat(Pem.certificates(text)).containsExactly(Certificates.parse(current));
    }

    @Test
    void shouldNameTheEncodingOfAFileInUtf16() throws Exception {
        var files = generate("own", EC);
        Files.writeString(files.certificate(), Files.readString(files.certificate()), StandardCharsets.UTF_16);

        assertThatThrownBy(() -> load(files)).hasMessageContaining("not UTF-8");
    }

    @Test
    void shouldIdentifyAMasterOnlyAsAServerAndOnlyForItsOwnKeyAndCluster() throws Exception {
        // given
        var certificate = load(generate("own", EC));
        now = now.plus(Authority.LIFE.multipliedBy(2));
        var chain = chain(certificate);
        var stranger = chain(load(generate("stranger", EC)))[0];
        var masters = new TrustedPeers(authority.certificate(), Set.of(PeerRole.MASTER), () -> now);
        var foreign = new TrustedPeers(
                new TestCluster(dir, "other").authority.certificate(), Set.of(PeerRole.MASTER), () -> now);
        var pinned = new KnownAuthorities(Set.of(Certificates.fingerprint(authority.certificate())), () -> now);

        // when, then
        assertThatCode(() -> pinned.checkServer(chain)).doesNotThrowAnyException();
        assertThatThrownBy(() -> masters.checkClient(chain)).hasMessageContaining("unknown authority");
        assertThatThrownBy(() -> masters.checkClient(chain[1])).hasMessageContaining("not allowed to act as master");
        assertThatThrownBy(() -> masters.checkServer(stranger, chain[1])).hasMessageContaining("unknown authority");
        assertThatThrownBy(() -> foreign.checkServer(chain)).hasMessageContaining("unknown authority");
    }

    @Test
    void shouldKeepTheOldCertificateUntilBothFilesAreRenewed() throws Exception {
        // given
        var files = generate("own", EC);
        var certificate = load(files);
        var renewed = generate("renewed", EC);

        // when
        Files.write(files.certificate(), Files.readAllBytes(renewed.certificate()));

        // then
        assertThatThrownBy(certificate::reload).hasMessageContaining("does not match");
        assertThat(chain(certificate)[0].getSubjectX500Principal()).hasToString("CN=own");
        Files.write(files.key(), Files.readAllBytes(renewed.key()));
        assertThat(certificate.reload()).isTrue();
        assertThat(chain(certificate)[0].getSubjectX500Principal()).hasToString("CN=renewed");
    }

    @ParameterizedTest
    @CsvSource({
        "none, own.key, does not exist",
        "own.key, own.key, found 0",
        "long, own.key, found 9",
        "cut, own.key, not a valid PEM",
        "own.pem, locked, no unencrypted"
    })
    void shouldExplainInvalidFiles(String certificate, String key, String cause) throws Exception {
        var pem = Files.readString(generate("own", EC).certificate());
        Files.writeString(dir.resolve("cut"), pem.substring(0, 100));
        Files.writeString(dir.resolve("long"), pem.repeat(9));
        new OpenSsl(dir).run("pkey -in own.key -aes128 -passout pass:test -out locked");

        assertThatThrownBy(() -> load(new CertificateFiles(dir.resolve(certificate), dir.resolve(key))))
                .hasMessageContaining(cause);
    }

    private CertificateFiles generate(String name, String type) throws Exception {
        new OpenSsl(dir)
                .run("req -x509 -nodes -newkey %2$s -subj /CN=%1$s -keyout %1$s.key -out %1$s.pem"
                        .formatted(name, type));
        return new CertificateFiles(dir.resolve(name + ".pem"), dir.resolve(name + ".key"));
    }

    private OperatorCertificate load(CertificateFiles files) throws IOException {
        return new OperatorCertificate(files, authority, () -> now);
    }

    private static X509Certificate[] chain(OperatorCertificate certificate) {
        return certificate.presented().chain().toArray(X509Certificate[]::new);
    }
}
