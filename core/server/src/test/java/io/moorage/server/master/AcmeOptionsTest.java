package io.moorage.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.master.acme.AcmeConfig;
import io.moorage.testing.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class AcmeOptionsTest {
    @Test
    void shouldHaveNoDefaultService() {
        assertThat(parse()).isEmpty();
    }

    @Test
    void shouldReadEveryAuthority(@TempDir Path directory) throws Exception {
        var file = Files.writeString(
                directory.resolve("ca.pem"),
                TestCertificate.of("a").certificatePem()
                        + TestCertificate.of("b").certificatePem());

        assertThat(parse("--acme-directory=https://ca.test/dir", "--acme-ca=" + file)
                        .orElseThrow()
                        .authorities())
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--acme-email=a@b.test",
                "--acme-directory=",
                "--acme-directory=http://ca.test",
                "--acme-directory=https://[",
                "--acme-directory=https://ca.test --acme-email=a@b.test,c@b.test",
                "--acme-directory=https://ca.test --acme-ca=absent.pem",
                "--acme-directory=https://ca.test --acme-ca=pom.xml"
            })
    void shouldRejectInvalidFlags(String flags) {
        assertThatThrownBy(() -> parse(flags.split(" ", -1))).isInstanceOf(FailedException.class);
    }

    private static Optional<AcmeConfig> parse(String... flags) {
        return CommandLine.populateCommand(new AcmeOptions(), flags).config();
    }
}
