package io.moorage.master.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code describe} and {@code usage} show of rented machines. */
class NodePoolVerbsTest {
    private static final String KINDS = "GET /moorage/v1/workloads";
    private static final String COSTS = KINDS + "/pool";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        master = FakeViews.master();
        terminal = Terminal.at(master, home);
        master.answer(KINDS, 200, """
                {"kinds":[{"name":"pool","plugin":"pools","frameworkId":"f"}]}""");
        master.answer("GET /moorage/v1/usage/report", 200, """
                {"from":"2026-01-01T00:00:00Z","to":"2026-01-02T00:00:00Z","recordedSeconds":60,"total":0,"items":[]}""");
        master.answer(COSTS, 200, """
                {"rows":[{"workload":"burst","role":"eng/web","machineHours":1.5,"cost":0.075},
                         {"workload":"burst","role":"engine","machineHours":1,"cost":0.05},
                         {"workload":"burst","role":"=a,\\"b","machineHours":1,"cost":0.05},
                         {"workload":"burst","role":null,"machineHours":0.5,"cost":0.025}]}""");
    }

    @AfterEach
    void close() {
        master.close();
    }

    @Test
    void shouldAddTheCostsOfTheReportsPeriod() throws IOException {
        assertThat(terminal.run("usage").output())
                .containsPattern("burst +eng/web +1.500 +0.0750")
                .containsPattern("burst +\\(unused\\) +0.500 +0.0250")
                .containsPattern("TOTAL .* 4.000 +0.2000");
        assertThat(master.requests())
                .anyMatch(line -> line.matches(COSTS + "\\?view=costs&from=2026-01-01T.*&to=2026-01-02T.*"));
        assertThat(terminal.run("usage", "--role", "eng", "--json").json().path("machines"))
                .map(row -> row.path("role").asText())
                .containsExactly("eng/web");
    }

    @Test
    void shouldSumTheCostsOfEachProvider() {
        master.answerNow(COSTS, 200, """
                {"rows":[{"workload":"a","provider":"gce","role":"x","machineHours":1,"cost":2},
                         {"workload":"b","provider":"ec2","role":"x","machineHours":1,"cost":3},
                         {"workload":"c","provider":"gce","role":null,"machineHours":2,"cost":4}]}""");

        assertThat(terminal.run("usage", "machines").output())
                .containsPattern("b +x +1.000 +3.0000 +ec2")
                .containsPattern("SUBTOTAL .* 3.000 +6.0000 +gce")
                .containsPattern("TOTAL .* 4.000 +9.0000");
    }

    @Test
    void shouldPrintCostsAsCsvWithoutFormulas() {
        assertThat(terminal.run("usage", "machines", "--csv").output().lines())
                .startsWith("pool,role,machineHours,cost")
                .endsWith("\"burst\",\"'=a,\"\"b\",1.000000,0.050000", "\"burst\",,0.500000,0.025000");
    }

    @Test
    void shouldNotRequestCostsForAWorkloadOrForACallerWhoMayNotSeePools() throws IOException {
        assertThat(terminal.run("usage", "--workload", "web").output()).doesNotContain("Rented");
        assertThat(terminal.run("usage", "machines", "--workload", "web").exitCode())
                .isEqualTo(2);
        master.answerNow(KINDS, 200, "{\"kinds\":[]}");

        assertThat(terminal.run("usage", "--json").json().has("machines")).isFalse();
        assertThat(master.requests()).noneMatch(line -> line.startsWith(COSTS));
    }

    @Test
    void shouldStillReportUsageWhileThePluginFails() {
        master.answerNow(COSTS, 500, "{\"message\":\"Broken.\"}");

        var result = terminal.run("usage");

        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).contains("No tasks found.");
        assertThat(result.errors()).contains("Cannot read the cost of rented machines. Broken.");
        assertThat(terminal.run("usage", "machines").exitCode()).isOne();
    }

    @Test
    void shouldWarnOfLeftMachinesAfterAForcedRemoval() {
        var path = "/moorage/v1/workloads/pool/burst";
        var report = "{\"id\":\"burst\",\"afterRemoval\":[\"Check at the provider.\"]}";
        master.answer("GET " + path, 200, report).answer("GET " + path, 200, report);
        master.answer("GET " + path, 404, "{}");
        master.answer("DELETE " + path, 200, "{}");

        assertThat(terminal.run("rm", "pool:burst", "--force").output()).contains("Check at the provider");
        assertThat(master.requests()).contains("DELETE " + path + "?purge=false&force=true");
    }

    @Test
    void shouldDescribeAPoolWithItsMachines() throws IOException {
        master.answer("GET /moorage/v1/workloads/pool/burst", 200, """
                {"kind":"pool","id":"burst","role":"*","state":"READY","message":"","tables":[{
                 "titles":["MACHINE","TYPE","STATE","AGENT","PRICE/H","REQUESTED","KEPT BY"],
                 "rows":[["burst-1","small","starting","","0.05","2026-11-22T11:59:30Z","volume 'db'"]]}]}""");
        master.answer("GET /moorage/v1/workloads/pool/burst?view=output&command=describe", 200, """
                {"output":{"machines":[{"id":"burst-1"}]}}""");

        assertThat(terminal.run("describe", "pool:burst").output())
                .containsPattern("burst-1 +small +starting .* 0.05 +30.* ago +volume 'db'")
                .doesNotContain("null");
        assertThat(terminal.run("describe", "pool:burst", "--output", "json")
                        .json()
                        .at("/machines/0/id")
                        .asText())
                .isEqualTo("burst-1");
    }

    @Test
    void shouldDescribeOnlyTheLaterOfTwoReadingsOfAPool() {
        master.answer("GET /moorage/v1/workloads/pool/burst", 200, """
                {"kind":"pool","id":"burst","role":"*","state":"READY","message":"Machines: 1 starting."}""");
        master.answer("GET /moorage/v1/explain/workloads/pool/burst", 200, """
                {"causes":[{"type":"status","message":"Machines: 1 busy.","fix":""}]}""");

        assertThat(terminal.run("describe", "pool:burst").output())
                .contains("1 busy")
                .doesNotContain("1 starting");
    }
}
