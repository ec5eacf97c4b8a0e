package io.moorage.server.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.discovery.proxy.ProxyConfig;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The settings that the flags of {@code moor proxy} result in. */
class ProxyVerbTest {
    private static final String HTTP = "--http 127.0.0.1:0";
    private static final String HTTPS = "--https 127.0.0.1:0";

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --http 127.0.0.1:0                                    | true  | true
            --https 127.0.0.1:0                                   | false | false
            --trust-forwarded none                                | false | false
            --trust-forwarded 127.0.0.0/8                         | true  | false
            --https 127.0.0.1:0 --trust-forwarded 127.0.0.0/8,::1 | true  | true
            """)
    void shouldTrustAllClientsByDefaultOnlyWithoutHttps(String flags, boolean ipv4, boolean ipv6) {
        var trusted = config(flags).trusted();

        assertThat(trusted.contains(client("127.0.0.1"))).isEqualTo(ipv4);
        assertThat(trusted.contains(client("::1"))).isEqualTo(ipv6);
    }

    @Test
    void shouldWarnOfUnsafeDefaultsOnlyBeyondLoopback() {
        assertThat(String.join(" ", verb("--http 0.0.0.0:80").warnings()))
                .contains("--trust-forwarded", "--client-timeout");
        assertThat(verb(HTTP).warnings()).isEmpty();
        assertThat(verb("--http 0.0.0.0:80 --https 0.0.0.0:443 --group public").warnings())
                .isEmpty();
        assertThat(verb("--http 0.0.0.0:80 --service-ports 1-65535 --trust-forwarded none --client-timeout 3600")
                        .warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "--http 127.0.0.1:80, true",
        "--http 0.0.0.0:80, false",
        "--http 0.0.0.0:80 --group public, true",
        "--http 0.0.0.0:80 --service-ports 5000-6000, true"
    })
    void shouldOpenServicePortsToTheNetworkOnlyOnRequest(String flags, boolean open) {
        assertThat(verb(flags).portRange().test(5432)).isEqualTo(open);
    }

    @Test
    void shouldRejectAnInvalidNetwork() {
        assertThatThrownBy(() -> config("--trust-forwarded 127.0.0.0/33"))
                .isInstanceOf(FailedException.class)
                .hasMessageContaining("--trust-forwarded");
    }

    @Test
    void shouldWaitAnHourAsEarlierReleasesDidExceptForHttpsClients() {
        var minute = Duration.ofMinutes(1);
        var hour = Duration.ofHours(1);

        assertThat(config(HTTP).timeouts()).isEqualTo(new ProxyConfig.Timeouts(minute, hour, hour));
        assertThat(config(HTTPS).timeouts()).isEqualTo(new ProxyConfig.Timeouts(minute, minute, hour));
        assertThat(config(HTTPS + " --client-timeout 3600 --server-timeout 60").timeouts())
                .isEqualTo(new ProxyConfig.Timeouts(minute, hour, minute));
    }

    private static InetSocketAddress client(String address) {
        return new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(address), 1);
    }

    private ProxyConfig config(String flags) {
        return verb(flags).config();
    }

    private ProxyVerb verb(String flags) {
        var verb = new ProxyVerb(
                new Invocation(System.out, System.err, Map.of(), home, InstantSource.system(), List.of()));
        new CommandLine(verb).parseArgs(flags.split(" ", -1));
        return verb;
    }
}
