package io.moorage.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.master.identity.GroupMapping;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.OidcConfig;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import io.moorage.master.settings.Settings;
import io.moorage.server.options.ConfigFile;
import io.moorage.server.settings.SettingOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Flags and lines of a config file say the same. */
class IdentityOptionsTest {
    @TempDir
    private Path dir;

    @Command(name = "host")
    private static final class Host {
        @Mixin
        private IdentityOptions identity = new IdentityOptions();

        @Mixin
        private SettingOptions settings = new SettingOptions();

        @Option(names = "--config")
        private Optional<Path> config = Optional.empty();
    }

    private record Parsed(IdentityConfig identity, Settings settings) {
        Optional<OidcConfig> oidc() {
            return settings.oidc(() -> new GroupMapping(Map.of()));
        }
    }

    private static Parsed parsed(String... args) {
        var host = new Host();
        var line = new CommandLine(host);
        ConfigFile.apply(line, warning -> {}, args);
        line.parseArgs(args);
        var values = host.settings.values(false);
        host.identity.checkGroups(values.containsKey("oidc-issuer"));
        return new Parsed(host.identity.config(), new Settings(values));
    }

    private static String asked(Parsed parsed) {
        var config = parsed.settings().authentication(parsed.identity());
        return "%b %b %b".formatted(config.readonly(), config.readwrite(), config.frameworks());
    }

    @Test
    void shouldReadSingleSignOnFromFlagsOrAFile() throws IOException {
        var groups = Files.writeString(dir.resolve("groups.json"), "{\"groups\": {\"ops\": {\"operator\": true}}}");
        var secret = Files.writeString(dir.resolve("client.secret"), "hidden\n");
        var flags = "--oidc-issuer=https://idp.invalid --oidc-client-id=moorage --oidc-groups=" + groups;
        var file = Files.writeString(
                dir.resolve("master.conf"),
                "%s --authenticate=true --oidc-client-secret=%s --oidc-token-ttl=30m"
                        .formatted(flags, secret)
                        .replace(" ", "\n")
                        .replace("--", ""));

        var config = parsed("--config", file.toString()).oidc().orElseThrow();

        assertThat(config.clientSecret()).contains("hidden");
        assertThat(config.tokenLifetime()).hasMinutes(30);
        assertThat(parsed("--config", file.toString()).identity().ruleFlags())
                .map(RuleContent::kind)
                .containsExactly(RuleKind.OIDC_GROUPS);
        assertThat(parsed("--authenticate").oidc()).isEmpty();
        Map.of(
                        flags,
                        "--authenticate",
                        "--authenticate --oidc-issuer=https://idp.invalid --oidc-groups=" + groups,
                        "needs 'oidc-client-id'",
                        "--authenticate --oidc-issuer=https://idp.invalid --oidc-client-id=moorage",
                        "needs --oidc-groups",
                        "--authenticate " + flags.replace("https", "http"),
                        "https URL",
                        "--authenticate --oidc-token-ttl=91d " + flags,
                        "90d",
                        "--authenticate --oidc-ca=" + secret + " " + flags,
                        "PEM")
                .forEach((line, cause) -> assertThatThrownBy(() -> parsed(line.split(" ", -1)))
                        .isInstanceOfSatisfying(
                                FailedException.class,
                                failed -> assertThat(failed.why()).contains(cause)));
    }

    @Test
    void shouldAskWhomFlagsOrAFileSay() throws IOException {
        assertThat(asked(parsed())).isEqualTo("false false false");
        assertThat(asked(parsed("--authenticate"))).isEqualTo("true true true");
        assertThat(asked(parsed("--authenticate-http-readonly", "--authenticate-http-readwrite=true")))
                .isEqualTo("true true false");
        assertThat(asked(parsed("--authenticate-http-frameworks", "--no-authenticate-http-readonly")))
                .isEqualTo("false false true");
        assertThat(asked(parsed("--authenticate-http-frameworks=false"))).isEqualTo("false false false");
        assertThat(parsed("--acls={\"permissive\":false}").identity().acls().permissive())
                .isFalse();

        // given
        var credentials = Files.writeString(dir.resolve("credentials"), "ann secret");
        var config = dir.resolve("config");
        Files.writeString(config, """
                authenticate-http-readonly=true
                authenticate-http-frameworks=true
                credentials=file://%s
                """.formatted(credentials));

        // when
        var said = parsed("--config", config.toString());

        // then
        assertThat(asked(said)).isEqualTo("true false true");
        assertThat(said.identity().credentials()).hasToString("Credentials of 1 principals");
    }
}
