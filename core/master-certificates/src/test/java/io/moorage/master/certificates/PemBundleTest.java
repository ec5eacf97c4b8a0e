package io.moorage.master.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.TestCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PemBundleTest {
    private static final Instant END = Instant.parse("2030-01-03T00:00:00Z");
    private static final Instant NOW = END.minus(Duration.ofDays(1));

    private final TestCertificate own = TestCertificate.expiringAt(END, "Shop.test", "*.shop.test");
    private final TestCertificate other = TestCertificate.expiringAt(END, "shop.test");

    PemBundleTest() throws Exception {}

    @Test
    void shouldAcceptOnlyItsHostNamesAndPeriod() throws Exception {
        var bundle = PemBundle.parse("A comment\n" + own.keyPem() + own.certificatePem());
        var chain = bundle.chain();

        assertThat(bundle.key()).isEqualTo(own.key());
        assertThat(chain.serial()).isEqualTo(own.serial());
        assertThat(chain.problem("shop.test", NOW)).isEmpty();
        assertThat(chain.problem("www.shop.test", NOW)).isEmpty();
        assertThat(chain.problem("a.b.shop.test", NOW)).hasValue("the certificate is only for shop.test, *.shop.test");
        assertThat(chain.problem("myshop.test", NOW)).isPresent();
        assertThat(chain.problem("shop.test", END.plusSeconds(1))).hasValue("the certificate expired at " + END);
        assertThat(chain.problem("shop.test", END.minus(Duration.ofDays(3))).orElseThrow())
                .contains("not valid before");
    }

    @Test
    void shouldReadEveryBlockOfFilesThatWereJoinedWithoutNewlines() throws Exception {
        assertThat(PemBundle.parse("\uFEFF" + own.certificatePem().strip() + own.keyPem())
                        .key())
                .isEqualTo(own.key());
        assertRejected(
                own.certificatePem().strip() + other.certificatePem() + own.keyPem(),
                "certificate 2 is not the issuer");
    }

    @Test
    void shouldNameTheCause() throws Exception {
        assertRejected(own.certificatePem() + other.keyPem(), "does not match");
        assertRejected(own.certificatePem(), "1 certificates and 0 keys");
        assertRejected(own.pem() + other.keyPem(), "2 keys");
        assertRejected("hunter2", "must be PEM");
        assertRejected(own.pem() + other.certificatePem(), "certificate 2 is not the issuer");
        assertRejected(own.pem() + own.certificatePem(), "list each once");
        assertRejected(own.pem().substring(0, 200), "malformed");
    }

    @Test
    void shouldNeverQuoteADamagedText() throws Exception {
        var random = new Random(1);
        int rejected = 0;
        for (int i = 0; i < 100; i++) {
            var text = new StringBuilder(own.pem());
            text.setCharAt(random.nextInt(text.length()), (char) random.nextInt(128));
            try {
                PemBundle.parse(text.toString());
            } catch (PemBundle.InvalidException e) {
                assertThat(e).hasNoCause().message().doesNotContainPattern("[\\w+/]{16}");
                rejected++;
            }
        }
        assertThat(rejected).isGreaterThan(30);
    }

    private static void assertRejected(String text, String cause) {
        assertThatThrownBy(() -> PemBundle.parse(text))
                .isInstanceOf(PemBundle.InvalidException.class)
                .hasMessageContaining(cause);
    }
}
