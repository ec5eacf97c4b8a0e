package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorityTest {
    private final Instant now = Instant.now();

    @TempDir
    Path dir;

    @Test
    void shouldBeTheSameOnEveryMasterThatHasTheSecret() throws Exception {
        // given
        var cluster = new TestCluster(dir, "one");

        // when
        var elsewhere = Authority.of(ClusterSecret.read(dir.resolve("one")));

        // then
        assertThat(elsewhere.certificate()).isEqualTo(cluster.authority.certificate());
        assertThat(new TestCluster(dir, "two").authority.certificate().getPublicKey())
                .isNotEqualTo(elsewhere.certificate().getPublicKey());
        assertThat(Certificates.parse(Certificates.pem(elsewhere.certificate())))
                .isEqualTo(elsewhere.certificate());
    }

    /** What browsers and curl do, who know nothing of roles. */
    @Test
    void shouldIssueWhatTheJdkTakesForAValidPath() throws Exception {
        // given
        var cluster = new TestCluster(dir, "one");
        var master = cluster.identity(PeerRole.MASTER, "m1", now).certificate();
        var parameters = new PKIXParameters(Set.of(new TrustAnchor(cluster.authority.certificate(), null)));
        parameters.setRevocationEnabled(false);

        // when
        var path = CertificateFactory.getInstance("X.509").generateCertPath(List.of(master));
        var result = (PKIXCertPathValidatorResult)
                CertPathValidator.getInstance("PKIX").validate(path, parameters);

        // then
        assertThat(result.getPublicKey()).isEqualTo(master.getPublicKey());
        assertThat(master.getSubjectAlternativeNames())
                .contains(List.of(2, "localhost"), List.of(7, "127.0.0.1"), List.of(6, "moorage:master:m1"));
    }

    @Test
    void shouldGiveAgentsNoCertificateToServeWith() throws Exception {
        // given
        var cluster = new TestCluster(dir, "one");

        // when
        var agent = cluster.identity(PeerRole.AGENT, "a1", now);
        var master = cluster.identity(PeerRole.MASTER, "m1", now);

        // then
        var serving = "1.3.6.1.5.5.7.3.1"; // RFC 5280, section 4.2.1.12
        assertThat(agent.certificate().getExtendedKeyUsage()).isNotEmpty().doesNotContain(serving);
        assertThat(master.certificate().getExtendedKeyUsage()).contains(serving);
        assertThat(agent.certificate().getBasicConstraints()).isEqualTo(-1);
    }

    @Test
    void shouldAgeAfterAThirdOfItsLife() {
        // given
        var identity = new TestCluster(dir, "one").identity(PeerRole.AGENT, "a1", now);

        // when / then
        assertThat(identity.ages(now.plus(Duration.ofDays(29)))).isFalse();
        assertThat(identity.ages(now.plus(Duration.ofDays(31)))).isTrue();
    }
}
