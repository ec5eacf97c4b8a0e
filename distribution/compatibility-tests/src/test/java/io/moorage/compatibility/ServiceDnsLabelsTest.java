package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.protocol.dns.DnsLabels;
import io.moorage.service.model.AppId;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The service plugin finds conflicts between DNS names without the DNS server's code, so the two must agree. */
class ServiceDnsLabelsTest {
    @Test
    void shouldCutLabelsAsTheDnsServerDoes() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            var parts = new String[] {"a", "7", "-b", "--c", ".d", "/e"};
            var id = AppId.parse(random.ints(random.nextInt(60), 0, parts.length)
                            .mapToObj(i -> parts[i])
                            .collect(Collectors.joining("", "/x", "")))
                    .orElseThrow();
            var label = DnsLabels.label(id.taskName());

            assertThat(id.dnsLabel(63)).as(id.value()).isEqualTo(label);
            assertThat("_" + id.dnsLabel(62)).as(id.value()).isEqualTo(DnsLabels.underscored(label));
        }
    }
}
