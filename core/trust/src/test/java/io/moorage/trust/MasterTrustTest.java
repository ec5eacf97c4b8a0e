package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A master's certificate follows its lifetime and the clock. */
class MasterTrustTest {
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "PT1M, PT19S, false",
        "PT1M, PT21S, true",
        "P90D, P29D, false",
        "P90D, P31D, true",
        "P90D, P400D, true",
        "P90D, -PT5M, false",
        "P90D, -P1D, true",
        "P90D, P36500D, true"
    })
    void shouldRenewOnceAfterAThirdOfTheLifetimeOrAClockStep(
            Duration ttl, Duration step, boolean renewed, @TempDir Path dir) throws Exception {
        var trust = new MasterTrust(ClusterSecret.create(dir.resolve("secret")), List.of(), () -> now);
        trust.issueFor(() -> ttl);
        var first = presented(trust);
        assertThat(first.getNotAfter().toInstant()).isEqualTo(now.plus(ttl));

        now = now.plus(step);
        var second = presented(trust);

        assertThat(!second.equals(first)).isEqualTo(renewed);
        assertThat(presented(trust)).isEqualTo(second);
        second.checkValidity(Date.from(now));
        trust.authority().certificate().checkValidity(Date.from(now));
    }

    private static X509Certificate presented(MasterTrust trust) {
        return trust.keys().getCertificateChain(trust.keys().chooseServerAlias("EC", null, null))[0];
    }
}
