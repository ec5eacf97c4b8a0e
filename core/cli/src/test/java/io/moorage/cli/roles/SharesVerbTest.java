package io.moorage.cli.roles;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import io.moorage.protocol.api.RoleApi;
import io.moorage.protocol.api.SharingApi.PreemptionFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharesVerbTest {
    private static final String NOTHING = """
            {"at":"2026-01-01T00:01:00Z","roles":[],"rolesInAll":0,"waiting":[],"waitingInAll":0,"holds":[],"holdsInAll":0,
             "preemption":%s}""";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
    }

    @AfterEach
    void close() {
        master.close();
    }

    @Test
    void shouldListRolesWaitingWorkAndHolds() {
        master.answer("GET /moorage/v1/shares", 200, """
                {"at":"2026-01-01T00:01:00Z","rolesInAll":3,"waitingInAll":1,"holdsInAll":1,
                 "roles":[{"role":"eng","weight":2,"share":0.125,"fairShare":0.6667,"waitingTasks":4,
                           "demanded":{"cpus":8},"held":{"cpus":2}}],
                 "waiting":[{"frameworkId":"f","framework":"batch","id":"ring","role":"eng","tasks":4,"together":true,
                             "resources":{"cpus":8},"since":"2026-01-01T00:00:30Z","remedy":"holding",
                             "expectedStart":"2026-01-01T00:01:45Z","message":"Held.","fix":""}],
                 "holds":[{"agentId":"a","hostname":"node1","frameworkId":"f","role":"eng","id":"web.1","replacement":true,
                           "resources":{"cpus":2},"awaitedTasks":0}]}""");

        assertThat(terminal.run("shares", "eng").output())
                .containsPattern("eng +2 +12.5% +66.7% +4 +cpus=8 +cpus=2\nand 2 more")
                .containsPattern("ring +batch +eng +4 together +30.* ago +holding +in 45")
                .containsPattern("replacement of web.1 +eng +node1 +cpus=2 +0")
                .doesNotContain("REVOCABLE");
    }

    @Test
    void shouldListTheRevocableSharesOfTheRolesThatHaveAny() {
        master.answer("GET /moorage/v1/shares", 200, """
                {"at":"2026-01-01T00:01:00Z","rolesInAll":2,"waiting":[],"waitingInAll":0,"holds":[],"holdsInAll":0,
                 "roles":[{"role":"lab","weight":1,"share":0,"fairShare":0,"waitingTasks":0,"demanded":{},"held":{},
                           "revocableShare":0.9,"fairRevocableShare":0.475},
                          {"role":"web","weight":1,"share":1,"fairShare":1,"waitingTasks":0,"demanded":{},"held":{}}]}""");

        assertThat(terminal.run("shares").output().strip())
                .containsPattern("ROLE +REVOCABLE SHARE +FAIR REVOCABLE SHARE\nlab +90% +47.5%$");
    }

    @Test
    void shouldWarnIfAPreemptibleRoleCannotBePreempted() {
        master.answer("PUT /moorage/v1/priorities/eng", 200, "{}");
        master.answer("GET /moorage/v1/shares", 200, NOTHING.formatted("{}"));
        assertThat(terminal.run("priority", "set", "eng", "0", "--preemptible").errors())
                .contains(PreemptionCheck.OFF);

        master.answerNow("GET /moorage/v1/shares", 200, NOTHING.formatted("{\"fairShareAfterSeconds\":5}"));
        assertThat(terminal.run("priority", "set", "eng", "0", "--preemptible").errors())
                .isEmpty();
    }

    @Test
    void shouldWarnIfPreemptionIsHalfConfigured() {
        var off = new PreemptionFlags(Optional.empty(), Optional.empty());
        var on = new PreemptionFlags(Optional.empty(), Optional.of(5L));
        var spark = List.of(new RoleApi.Priority("spark", 0, true));

        assertThat(PreemptionCheck.warning(off, spark)).get().asString().startsWith("role 'spark' is preemptible.");
        assertThat(PreemptionCheck.warning(on, List.of())).get().asString().contains("--preemptible");
        assertThat(PreemptionCheck.warning(on, spark)).isEmpty();
        assertThat(PreemptionCheck.warning(off, List.of())).isEmpty();
    }
}
