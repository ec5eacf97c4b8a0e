package io.moorage.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code moor doctor} through a standby. */
class MasterDisksTest {
    private static final String METRICS = "moorage_disk_size_bytes 4.0E9\nmoorage_disk_free_bytes %s\n";

    private FakeMaster standby;
    private FakeMaster leader;
    private Terminal terminal;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        leader = new FakeMaster().answer("GET /metrics", 200, METRICS.formatted("0.0"));
        standby = new FakeMaster().answer("GET /metrics", 200, METRICS.formatted("2.0E9"));
        standby.answer("GET /moorage/v1/masters", 200, """
                {"masters": [{"address": "%s", "state": "STANDS_BY"}, {"address": "%s", "state": "LEADS"}]}""".formatted(standby.address(), leader.address()));
        terminal = Terminal.at(standby, home);
    }

    @AfterEach
    void stop() {
        standby.close();
        leader.close();
    }

    @Test
    void shouldCheckAndNameEveryMaster() {
        var doctor = terminal.run("doctor");

        assertThat(doctor.exitCode()).isEqualTo(1);
        assertThat(doctor.output())
                .containsPattern("ok +disk .* free on the master " + standby.address())
                .containsPattern("BAD +disk +only 0 MiB free on the master " + leader.address());
    }

    @Test
    void shouldWarnOfAMasterThatOnlyTheClientCannotReach() {
        leader.close();

        var doctor = terminal.run("doctor");

        assertThat(doctor.exitCode()).isZero();
        assertThat(doctor.output()).contains("warn disk     not checked on the master " + leader.address());
    }

    @Test
    void shouldWarnOfAMasterThatNeedsAnotherToken() {
        leader.answerNow("GET /metrics", 401, "{}");

        assertThat(terminal.run("doctor").output()).contains("not checked on the master " + leader.address());
    }

    @Test
    void shouldNameTheMasterThatItChecksWhileThereIsNoLeader() {
        standby.answerNow("GET /moorage/v1/masters", 503, "{}");

        assertThat(terminal.run("doctor").output()).contains("free on the master " + standby.address());
    }
}
