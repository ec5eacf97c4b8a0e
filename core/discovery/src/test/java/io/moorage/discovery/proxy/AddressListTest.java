package io.moorage.discovery.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.discovery.catalog.Service;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressListTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # list                | trusted        | peer            | X-Forwarded-For headers | allowed
            0.0.0.0/0             | ''             | 203.0.113.9     | ''                      | true
            0.0.0.0/0             | ''             | 2001:db8::1     | ''                      | false
            ::/0                  | ''             | 203.0.113.9     | ''                      | false
            ::/0                  | ''             | 8000::1         | ''                      | true
            0.0.0.0/0 ::/0        | ''             | fe80::1%1       | ''                      | true
            10.1.0.7 fd00::/8     | ''             | fd12::1         | ''                      | true
            10.1.0.7 fd00::/8     | ''             | 10.1.0.7        | ''                      | true
            10.1.0.7 fd00::/8     | ''             | 10.1.0.70       | ''                      | false
            2001:db8:1::/48       | ''             | 2001:db8:3::1   | ''                      | false
            10.1.0.1/25           | ''             | 10.1.0.127      | ''                      | true
            10.1.0.0/16           | ''             | ::ffff:10.1.0.7 | ''                      | true
            ::ffff:a01:0/112      | ''             | 10.1.0.7        | ''                      | true
            10.1.0.0/16,          | ''             | 203.0.113.9     | ''                      | false
            10.1.0.7              | ''             | 203.0.113.9     | 10.1.0.7                | false
            10.1.0.7              | 0.0.0.0/0 ::/0 | 203.0.113.9     | 10.1.0.7                | false
            10.1.0.7              | 0.0.0.0/0 ::/0 | 10.1.0.7        | 203.0.113.9             | true
            10.1.0.7              | 10.9.0.0/24    | 203.0.113.9     | 10.1.0.7                | false
            10.1.0.7              | 10.9.0.0/24    | 10.9.0.1        | 10.1.0.7                | true
            10.1.0.7              | 10.9.0.0/24    | 10.9.0.1        | 10.1.0.7, 10.9.0.2      | true
            10.1.0.7              | 10.9.0.0/24    | 10.9.0.1        | 10.1.0.7, 203.0.113.9   | false
            10.1.0.7              | 10.9.0.0/24    | 10.9.0.1        | 10.1.0.7;203.0.113.9    | false
            10.1.0.7              | 10.9.0.0/24    | 10.9.0.1        | 10.1.0.7:51000          | true
            fd00::/8              | 10.9.0.0/24    | 10.9.0.1        | [fd00::7]:51000         | true
            10.0.0.0/8            | 10.9.0.0/24    | 10.9.0.1        | 203.0.113.9             | false
            10.0.0.0/8            | 10.9.0.0/24    | 10.9.0.1        | 10.1.0.7, unknown       | false
            10.0.0.0/8            | 10.9.0.0/24    | 10.9.0.1        | 10.1.0.7,               | false
            10.0.0.0/8            | 10.9.0.0/24    | 10.9.0.1        | ''                      | true
            """)
    void shouldAllowOnlyListedOrigins(String list, String trusted, String peer, String headers, boolean allowed) {
        var port = new Service.Port(0, true, List.of(), List.of(), List.of(), List.of(), split(list, " "));
        var origin = TrustedClients.parse(split(trusted, " "))
                .origin(NetUtil.createInetAddressFromIpAddressString(peer), split(headers, ";"));

        assertThat(new Routes.Route("/web", port).allows(() -> origin)).isEqualTo(allowed);
    }

    @Test
    void shouldContainAnAddressExactlyIfItDiffersAfterThePrefix() throws UnknownHostException {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            var bytes = new byte[random.nextBoolean() ? 4 : 16];
            random.nextBytes(bytes);
            int prefix = random.nextInt(bytes.length * 8 + 1);
            var network = InetAddress.getByAddress(bytes).getHostAddress() + "/" + prefix;
            int flipped = random.nextInt(bytes.length * 8);
            bytes[flipped / 8] ^= (byte) (0x80 >> (flipped % 8));

            assertThat(Networks.parse(List.of(network)).contains(InetAddress.getByAddress(bytes)))
                    .as("%s with bit %d changed", network, flipped)
                    .isEqualTo(flipped >= prefix);
        }
    }

    private static List<String> split(String text, String separator) {
        return text.isEmpty() ? List.of() : List.of(text.split(separator, -1));
    }
}
