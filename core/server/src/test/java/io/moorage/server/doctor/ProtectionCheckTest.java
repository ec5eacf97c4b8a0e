package io.moorage.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProtectionCheckTest {
    @TempDir
    private Path home;

    private String doctor(boolean on, boolean localStore) throws IOException {
        try (var master = new FakeMaster()) {
            for (var route : List.of("backups", "alerts", "acme")) {
                master.answerNow(
                        "GET /moorage/v1/" + route, 200, "{\"enabled\": %s, \"local\": %s}".formatted(on, localStore));
            }
            master.answerNow("GET /moorage/v1/state", 200, "{\"agents\": [{\"hostname\": \"a\"}]}");
            var result = Terminal.at(master, home).run("doctor");
            assertThat(result.exitCode())
                    .as("missing protections do not change the exit code")
                    .isZero();
            return result.output();
        }
    }

    @Test
    void shouldNameEachMissingProtectionWithItsCommand() throws IOException {
        assertThat(doctor(false, false))
                .contains("moor cluster init", "moor settings set alert-webhook=URL", "acme-directory=URL");
    }

    @Test
    void shouldWarnOnlyOfALocalStoreOnceAllAreOn() throws IOException {
        assertThat(doctor(true, false)).doesNotContain("moor settings");
        assertThat(doctor(true, true)).contains("nothing survives").containsOnlyOnce("moor settings");
    }
}
