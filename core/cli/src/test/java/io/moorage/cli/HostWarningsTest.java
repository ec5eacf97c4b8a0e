package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warnings of {@code moor run} about a definition that does not suit the cluster's hosts. */
class HostWarningsTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"local,10.0.0.2:5050,true", "local,10.0.0.1:5060,false", "ec2,10.0.0.2:5050,false"})
    void shouldWarnOfTheLocalProviderOnSeveralHosts(String provider, String standby, boolean warns) throws IOException {
        var errors = run("pool", "provider: " + provider, standby);

        assertThat(errors.contains("use another provider")).as(errors).isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.1.0.0/16           | (10.1.2.3)
            192.0.2.1, 10.0.0.1   | (10.0.0.1)
            0.0.0.0/0             | (10.0.0.1, 10.1.2.3)
            10.1.2.4/31, 10.1.2.2 |
            10.1.0.0/99, nonsense |
            """)
    void shouldNameTheHostsInAnEnginesAllowedNetworks(String networks, String hosts) throws IOException {
        var errors = run("engine", "env: {MOORAGE_PROTECT_ALLOW: '%s'}".formatted(networks), "master.example:5050");

        if (hosts == null) {
            assertThat(errors).isEmpty();
        } else {
            assertThat(errors).contains("includes masters or agents " + hosts);
        }
    }

    private String run(String kind, String fields, String standby) throws IOException {
        try (var master = new FakeMaster()) {
            master.answer("GET /moorage/v1/workloads", 200, """
                    {"kinds":[{"name":"%s","plugin":"p","frameworkId":"f"}]}""".formatted(kind));
            master.answer("POST /moorage/v1/workloads/" + kind, 200, "{}");
            master.answer("GET /moorage/v1/masters", 200, """
                    {"masters":[{"address":"10.0.0.1:5050"},{"address":"%s"}]}""".formatted(standby));
            master.answerNow("GET /moorage/v1/state", 200, """
                    {"agents":[{"ip":"10.1.2.3"},{"ip":"::1"}]}""");
            var file = Files.writeString(home.resolve("one.yaml"), "kind: %s%nid: one%n%s".formatted(kind, fields));

            var result = Terminal.at(master, home).run("run", "--dry-run", file.toString());

            assertThat(result.exitCode()).as(result.errors()).isZero();
            return result.errors();
        }
    }
}
