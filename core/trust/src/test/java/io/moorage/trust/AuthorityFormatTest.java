package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorityFormatTest {
    /** What the first release derives from a secret of zero bytes. */
    private static final String RELEASED = """
            -----BEGIN CERTIFICATE-----
            MIIBXzCCAQWgAwIBAgIBATAKBggqhkjOPQQDAjAkMSIwIAYDVQQDDBlNb29yYWdl
            IGNsdXN0ZXIgYXV0aG9yaXR5MCAXDTI2MDEwMTAwMDAwMFoYDzk5OTkxMjMxMjM1
            OTU5WjAkMSIwIAYDVQQDDBlNb29yYWdlIGNsdXN0ZXIgYXV0aG9yaXR5MFkwEwYH
            KoZIzj0CAQYIKoZIzj0DAQcDQgAEXziI+xU0+V9sF7fCUq1Jjv2TAebQSqgeVGpx
            oWnRcWsOo7S692BYyBifGE6FbBXu0+h7M+WVewwvLBYQUZiUTKMmMCQwEgYDVR0T
            AQH/BAgwBgEB/wIBADAOBgNVHQ8BAf8EBAMCAQYwCgYIKoZIzj0EAwIDSAAwRQIh
            AKwH8EbZ2SPWp6lMte327/p5hwjqGKn+1rkDujsW2Q3VAiAQHk4YCF28wbDRpc3l
            YxeqmhA2wh5fyCYkRphZ9GgQ6w==
            -----END CERTIFICATE-----
            """;

    private static final String OK = "leaf.pem: OK";
    private static final String STRICT = "verify -x509_strict -purpose sslserver";

    @TempDir
    Path dir;

    @Test
    void shouldKeepTheCertificateOfAnExistingCluster() throws Exception {
        var authority = Authority.of(ClusterSecret.read(releasedSecret()));

        assertThat(Certificates.pem(authority.certificate())).isEqualTo(RELEASED);
        assertThat(verify("verify", authority, authority)).contains(OK);
    }

    @Test
    void shouldVerifyTwoNewClustersStrictlyFromOneBundle() throws Exception {
        var one = new TestCluster(dir, "one").authority;
        var two = new TestCluster(dir, "two").authority;

        assertThat(one.certificate().getSubjectX500Principal())
                .isNotEqualTo(two.certificate().getSubjectX500Principal());
        assertThat(one.certificate().getSerialNumber())
                .isNotEqualTo(two.certificate().getSerialNumber());
        assertThat(verify(STRICT, one, one, two)).contains(OK);
        assertThat(verify(STRICT, two, one, two)).contains(OK);
        assertThat(verify(STRICT, two, one)).contains("verification failed");
    }

    @Test
    void shouldTrustBothCertificatesDuringARotation() throws Exception {
        // given
        var file = releasedSecret();
        var before = Authority.of(ClusterSecret.read(file));

        // when
        assertThat(ClusterSecret.rotateAuthority(Files.createSymbolicLink(dir.resolve("link"), file)))
                .isTrue();

        // then
        var after = Authority.of(ClusterSecret.read(file));
        assertThat(Certificates.fingerprint(after.certificate()))
                .isEqualTo(Certificates.fingerprint(before.certificate()));
        assertThat(verify("verify", after, before)).contains(OK);
        assertThat(verify(STRICT, before, after)).contains(OK);
        var other = Authority.of(ClusterSecret.create(dir.resolve("other"), AuthorityFormat.ROTATED));
        assertThat(verify(STRICT, after, other, after)).contains(OK);
        assertThat(ClusterSecret.rotateAuthority(file)).isFalse();
    }

    private Path releasedSecret() throws IOException {
        var file = dir.resolve("secret");
        OwnedFile.create(file, "moorage-cluster-secret-1 " + "A".repeat(43) + "\n");
        return file;
    }

    private String verify(String command, Authority issuer, Authority... trusted) throws Exception {
        var leaf = issuer.issue(
                Identity.newKey().getPublic(), new Peer(PeerRole.MASTER, "m"), List.of("localhost"), Instant.now());
        Files.writeString(dir.resolve("leaf.pem"), Certificates.pem(leaf));
        Files.writeString(
                dir.resolve("ca.pem"),
                Stream.of(trusted)
                        .map(one -> Certificates.pem(one.certificate()))
                        .collect(Collectors.joining()));
        return new OpenSsl(dir).run(command + " -CAfile ca.pem leaf.pem");
    }
}
