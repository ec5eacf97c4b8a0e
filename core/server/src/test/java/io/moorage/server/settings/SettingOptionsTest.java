package io.moorage.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.engine.EngineConfig;
import io.moorage.master.acme.AcmeConfig;
import io.moorage.master.agents.AgentLinkConfig;
import io.moorage.master.alerts.AlertConfig;
import io.moorage.master.settings.Settings;
import io.moorage.master.taskhistory.HistoryConfig;
import io.moorage.server.options.ConfigFile;
import io.moorage.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class SettingOptionsTest {
    @TempDir
    private Path directory;

    @Test
    void shouldHaveSafeDefaultsWithoutFlags() {
        var settings = new Settings(values());

        assertThat(values()).isEmpty();
        assertThat(settings.renewsExpired()).isTrue();
        assertThat(HistoryConfig.of(settings, true)).isEqualTo(HistoryConfig.DEFAULT);
        assertThat(settings.archivesLogs()).isTrue();
        assertThat(settings.allowsTls12()).isFalse();
        assertThat(settings.trusted()).isEmpty();
        assertThat(AcmeConfig.of(settings)).isEmpty();
        assertThat(AlertConfig.of(settings)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --no-root-submissions        | root-submissions           | false
            --root-submissions=false     | root-submissions           | false
            --root-submissions           | root-submissions           | true
            --renew-expired-certificates | renew-expired-certificates | true
            --roles=a,b --roles=c        | roles                      | a,b,c
            --trust=a --trust=b          | trust                      | a,b
            --archive=/a/../b/           | archive                    | /b
            --history-days=0             | history-days               | 0
            """)
    void shouldReadAFlag(String flags, String name, String value) {
        assertThat(values(flags.split(" ", -1))).isEqualTo(Map.of(name, value));
    }

    @Test
    void shouldReadAConfigFile() throws IOException {
        var file = Files.writeString(directory.resolve("config"), "root-submissions=false\nroles=a,b\nbackup-keep=3\n");
        var options = new SettingOptions();
        var command = new CommandLine(options);
        ConfigFile.apply(command, warning -> {}, "--config=" + file);

        command.parseArgs("--backup-keep=4");

        assertThat(options.values(false))
                .isEqualTo(Map.of("root-submissions", "false", "roles", "a,b", "backup-keep", "4"));
    }

    @Test
    void shouldReadFiles() throws Exception {
        var url = Files.writeString(directory.resolve("url"), "\uFEFFhttps://example.org/k4711\r\n");
        var authorities = Files.writeString(
                directory.resolve("ca.pem"),
                TestCertificate.of("a").certificatePem()
                        + TestCertificate.of("b").certificatePem());

        var settings = new Settings(values(
                "--alert-webhook=file://" + url, "--acme-directory=https://ca.test/dir", "--acme-ca=" + authorities));

        assertThat(AcmeConfig.of(settings).orElseThrow().authorities()).hasSize(2);
        assertThat(AlertConfig.of(settings).orElseThrow().toString())
                .contains("example.org")
                .doesNotContain("k4711");
        assertThat(values("--alert-webhook=" + url)).containsValue("https://example.org/k4711");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--alert-webhook=example.org/k4711",
                "--alert-webhook=file:///absent",
                "--alert-webhook=/hooks/k4711",
                "--alert-after=0s",
                "--alert-after=2h",
                "--acme-directory=",
                "--acme-directory=http://ca.test",
                "--acme-directory=https://[",
                "--acme-email=a@b.test,c@b.test",
                "--acme-ca=absent.pem",
                "--acme-ca=pom.xml",
                "--backup-keep=0",
                "--history-max=1KB",
                "--archive=",
                "--archive-wait=0",
                "--allow-http=k4711",
                "--renewed-token-ttl=9s",
                "--store-settings=absent",
                "--roles=-"
            })
    void shouldRejectAValueWithoutRepeatingIt(String flag) {
        assertThatThrownBy(() -> values(flag))
                .hasMessageNotContaining("k4711")
                .isInstanceOfSatisfying(
                        FailedException.class,
                        failure -> assertThat(failure.why()).doesNotContain("k4711"));
    }

    /** Mesos takes no less than ten minutes for the first, and finds a dead host by its pings all the same. */
    @ParameterizedTest
    @CsvSource({"600, 75", "75, 75", "5, 5"})
    void shouldWaitForAnAgentThatIsAwayNoLongerThanForItsPings(int reregisterSeconds, int awaySeconds) {
        var settings = new Settings(values("--agent-reregister-timeout=" + reregisterSeconds));

        assertThat(settings.engine(EngineConfig.DEFAULT, AgentLinkConfig.DEFAULT)
                        .agentAwayMax())
                .hasSeconds(awaySeconds);
    }

    @Test
    void shouldRejectAnArchiveWithoutAHistory() {
        assertThatThrownBy(() -> values("--archive=/a", "--history-days=0")).hasMessageContaining("Cannot combine");
    }

    private static Map<String, String> values(String... flags) {
        return CommandLine.populateCommand(new SettingOptions(), flags).values(false);
    }
}
