package io.moorage.server.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.discovery.traefik.IngressSettings;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The settings that the flags of {@code moor ingress} result in. */
class IngressVerbTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --https 127.0.0.1:9443                       | 8000 | 9443
            --https 127.0.0.1:9443 --public-ports 80,443 | 80   | 443
            """)
    void shouldPublishTheListeningPortsUnlessOthersAreGiven(String flags, int http, int https) {
        var settings = settings(flags);

        assertThat(settings.publicHttpPort()).isEqualTo(http);
        assertThat(settings.publicHttpsPort()).isEqualTo(https);
        assertThat(settings.https().getPort()).isEqualTo(9443);
    }

    @ParameterizedTest
    @ValueSource(strings = {"443", "0,443", "80,65536", "80,443,8080", "a,b"})
    void shouldRejectInvalidPublicPorts(String ports) {
        assertThatThrownBy(() -> settings("--public-ports " + ports))
                .isInstanceOf(FailedException.class)
                .hasMessageContaining("--public-ports");
    }

    private IngressSettings settings(String flags) {
        var verb = new IngressVerb(
                new Invocation(System.out, System.err, Map.of(), home, InstantSource.system(), List.of()));
        new CommandLine(verb).parseArgs(flags.split(" ", -1));
        return verb.settings();
    }
}
