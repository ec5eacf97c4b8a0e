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

class DoctorVerbTest {
    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldListPluginsAndFindNothingWrong() throws IOException {
        // when
        var plugins = terminal.run("plugin", "list");
        var doctor = terminal.run("doctor");

        // then
        assertThat(plugins.output()).containsPattern("service +0.1.0 +running +master");
        assertThat(doctor.exitCode()).isZero();
        assertThat(doctor.output())
                .contains("2 agents connected", "'service' is running")
                .contains("42 entries of 0.03 MiB, 0 turns behind (0 ms), 0 followers")
                .doesNotContain("BAD");
    }

    @Test
    void shouldWarnOfFailingPoolsWrongClocksAndTwoMastersWithoutFailing() {
        master.answer("GET /moorage/v1/lists/workloads", 200, """
                {"items": [{"id": "burst", "status": "unhealthy", "message": "No capacity."},
                  {"id": "wrong", "status": "failed", "message": "No key."}, {"id": "fine", "status": "running"}]}""");
        master.answer("GET /moorage/v1/masters", 200, """
                {"masters": [{"address": "%1$s", "state": "LEADS"}, {"address": "%1$s", "state": "STANDS_BY"}]}""".formatted(master.address()));
        // The fake ignores queries, and the first two are for problems that would change the exit code.
        master.answer("GET /moorage/v1/lists/problems", 200, "{}").answer("GET /moorage/v1/lists/problems", 200, "{}");
        master.answer("GET /moorage/v1/lists/problems", 200, """
                {"items": [{"type": "clock", "title": "Clocks differ", "message": "Agent 'a' is ahead."}]}""");

        var doctor = terminal.run("doctor");

        assertThat(doctor.exitCode()).as(doctor.output()).isZero();
        assertThat(doctor.output())
                .contains("warn pool     'burst' has a problem. No capacity.", "'wrong' has a problem. No key.")
                .contains("warn clock    Clocks differ. Agent 'a' is ahead.", "warn masters  the loss of either")
                .doesNotContain("'fine'");
    }

    @Test
    void shouldReportWhereReclaimIsOffWithoutFailing() throws IOException {
        // given
        master.answerNow("GET /moorage/v1/state", 200, """
                {"agents": [{"hostname": "a", "reclaim": {"enabled": true}},
                            {"hostname": "b", "reclaim": {"enabled": false, "reason": "it is disabled"}},
                            {"hostname": "c", "reclaim": {"enabled": false, "reason": "it is disabled"}}]}""");

        // when
        var doctor = terminal.run("doctor");

        // then
        assertThat(doctor.exitCode()).isZero();
        assertThat(doctor.output()).contains("enabled on 1 of 3 agents.", "warn reclaim  off on b, c: it is disabled.");
    }

    @Test
    void shouldWarnOfAMissingFirewallOnlyIfOtherAgentsHaveIt() throws IOException {
        var state = """
                {"agents": [{"hostname": "a", "plugins": [{"id": "%s"}]}, {"hostname": "b", "plugins": []}]}""";

        master.answerNow("GET /moorage/v1/state", 200, state.formatted("firewall"));
        assertThat(terminal.run("doctor").output()).contains("warn firewall missing on b, where");

        master.answerNow("GET /moorage/v1/state", 200, state.formatted("gpu"));
        assertThat(terminal.run("doctor").output()).doesNotContain("firewall");
    }

    @Test
    void shouldNotGuessThePluginsOfAnUnreachableAgent() {
        master.answerNow("GET /moorage/v1/state", 200, """
                {"agents": [{"hostname": "a", "plugins": [{"id": "firewall"}]}, {"hostname": "b", "connected": false}]}""");

        assertThat(terminal.run("doctor").output())
                .contains("1 of 2 disconnected")
                .doesNotContain("firewall");
    }

    @Test
    void shouldWarnOfAmbiguousHostnamesAndIgnoreGoneAgents() {
        master.answerNow("GET /moorage/v1/state", 200, """
                {"agents": [{"id": "c-A0", "hostname": "localhost", "ip": "127.0.0.1"},
                  {"id": "c-A1", "hostname": "localhost", "ip": "10.0.0.2"}, {"id": "c-A2", "hostname": "b"},
                  {"id": "c-A3", "hostname": "b", "standing": "GONE", "connected": false}]}""");

        assertThat(terminal.run("doctor").output())
                .contains("agents A0, A1 share the name 'localhost'", "agent A1 at 10.0.0.2", "3 agents connected")
                .doesNotContain("agent A0", "'b'");
    }

    @Test
    void shouldWarnIfProtectionKeepsMonitoringOut() {
        var rules = """
                {"version": 1, "idPrefixes": [], "files": [
                  {"kind": "launchPolicy", "stored": true, "source": "applied", "text": "{\\"protect_services\\": {%s}}"}]}""";
        master.answerNow("GET /v2/discovery/prometheus", 200, """
                [{"labels": {"__meta_marathon_app": "/open"}},
                 {"labels": {"__meta_marathon_app": "/closed", "__meta_marathon_protected": "true"}}]""");
        master.answerNow("GET /moorage/v1/state", 200, """
                {"agents": [{"hostname": "new"},
                  {"hostname": "old-zip", "plugins": [{"id": "firewall", "version": "0.4.0"}]}]}""");

        master.answerNow("GET /moorage/v1/rules", 200, rules.formatted(""));
        assertThat(terminal.run("doctor").output()).contains("admits no monitoring to the port 'metrics' of /closed.");

        master.answerNow("GET /moorage/v1/rules", 200, rules.formatted("\\\"monitoring_roles\\\": [\\\"watch\\\"]"));
        assertThat(terminal.run("doctor").output())
                .contains("firewall old-zip cannot admit monitoring")
                .doesNotContain("/closed");
    }

    @Test
    void shouldNameTheConnectedAgentsThatCannotProtectServices() throws IOException {
        master.answerNow("GET /moorage/v1/rules", 200, """
                {"version": 1, "idPrefixes": [], "files": [
                  {"kind": "launchPolicy", "stored": true, "source": "applied", "text": "{\\"protect_services\\": {}}"}]}""");
        master.answerNow("GET /moorage/v1/state", 200, """
                {"agents": [{"hostname": "new", "plugins": [{"provides": "port filter firewall", "state": "RUNNING"}]},
                  {"hostname": "old", "plugins": [{"provides": "isolator firewall", "state": "RUNNING"}]},
                  {"hostname": "sick", "plugins": [{"provides": "port filter firewall", "state": "UNHEALTHY"}]},
                  {"hostname": "away", "connected": false}]}""");

        assertThat(terminal.run("doctor").output()).contains("firewall old, sick cannot enforce");
    }

    @Test
    void shouldFindTheProtectionInAPolicyWithComments() {
        master.answerNow("GET /moorage/v1/rules", 200, """
                {"version": 1, "idPrefixes": [], "files": [
                  {"kind": "launchPolicy", "stored": true, "source": "applied", "text": "{/* closed */ protect_services: {},}"}]}""");
        master.answerNow("GET /moorage/v1/state", 200, """
                {"agents": [{"hostname": "bare"}]}""");

        assertThat(terminal.run("doctor").output()).contains("firewall bare cannot enforce");
    }

    @Test
    void shouldSayWhichMastersDoNotAnswer() throws IOException {
        // given
        master.answerNow(
                "GET /moorage/v1/masters",
                200,
                "{\"masters\":[{\"address\":\"m1:5050\",\"state\":\"LEADS\"},{\"address\":\"m2:5050\",\"state\":\"STANDS_BY\"},"
                        + "{\"address\":\"m3:5050\",\"state\":\"SILENT\",\"silentMillis\":12000}]}");

        // when
        var masters = terminal.run("masters");
        var doctor = terminal.run("doctor");

        // then
        assertThat(masters.output())
                .containsPattern("m1:5050 +leader")
                .containsPattern("m2:5050 +standby")
                .containsPattern("m3:5050 +no response for 12 s");
        assertThat(doctor.exitCode()).isEqualTo(1);
        assertThat(doctor.output()).contains("1 of 3 not responding to the leader: m3:5050.");
    }

    @Test
    void shouldAskForATokenInsteadOfReportingNoAgents() throws IOException {
        master.answerNow("GET /moorage/v1/state", 401, "{}");

        assertThat(terminal.run("doctor").output())
                .contains("Cannot authenticate to the master.")
                .doesNotContain("none registered");
    }

    @Test
    void shouldSayWhatTheMasterIsStillMissing() throws IOException {
        // given
        master.answerNow("GET /moorage/v1/ready", 503, "{\"missing\":[\"no agent is registered\"]}");
        master.answerNow("GET /moorage/v1/state", 200, "{\"agents\":[]}");

        // when
        var doctor = terminal.run("doctor", "-o", "json");

        // then
        assertThat(doctor.exitCode()).isEqualTo(1);
        assertThat(doctor.json().path("ok").asBoolean()).isFalse();
        assertThat(doctor.output()).contains("not yet: no agent is registered.");
    }

    @Test
    void shouldSayThatTheGridFailed() {
        // given
        master.answerNow(
                "GET /moorage/v1/grid",
                200,
                "{\"phase\":\"FAILED\",\"reason\":\"No port from 5701 on is free for the grid.\"}");

        // when
        var doctor = terminal.run("doctor");

        // then
        assertThat(doctor.exitCode()).isEqualTo(1);
        assertThat(doctor.output())
                .contains(
                        "BAD  grid     No port from 5701 on is free for the grid. The master continues without the grid");
    }
}
