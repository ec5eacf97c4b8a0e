package io.moorage.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.Invocation;
import io.moorage.master.MasterConfig;
import io.moorage.master.settings.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class TlsOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "--certificate-ttl=1m, PT1M, P3650D",
        "--renew-expired-certificates, P90D, P3650D",
        "--renew-expired-certificates --registry-max-agent-age=60, P90D, PT1M"
    })
    void shouldKeepUnreachableAgentsBecauseTheyCanRenew(String flags, Duration ttl, Duration agentAge) {
        var config = parse("--cluster-secret=secret " + flags);
        var settings = new Settings(config.settings());

        assertThat(settings.certificateTtl()).isEqualTo(ttl);
        assertThat(settings.engine(config.limits().engine(), config.limits().agentLinks())
                        .unreachableAgentAge())
                .isEqualTo(agentAge);
    }

    @ParameterizedTest
    @ValueSource(strings = {"59s", "91d", "-1h", "soon", "99999999999999999999d"})
    void shouldRejectAnInvalidLifetime(String ttl) {
        assertThatThrownBy(() -> parse("--cluster-secret=secret --certificate-ttl=" + ttl))
                .hasMessageContaining("Invalid value for --certificate-ttl");
    }

    @Test
    void shouldRequireAClusterSecret() {
        assertThatThrownBy(() -> parse("--certificate-ttl=1d")).hasMessageContaining("Cannot combine these flags");
    }

    private static MasterConfig parse(String flags) {
        var home = Path.of("/nowhere");
        var verb = new MasterVerb(
                new Invocation(System.out, System.err, Map.of(), home, InstantSource.system(), List.of()));
        return CommandLine.populateCommand(new MasterOptions(), flags.split(" ", -1))
                .flags(CommandLine.populateCommand(verb), home, Optional.empty())
                .config();
    }
}
