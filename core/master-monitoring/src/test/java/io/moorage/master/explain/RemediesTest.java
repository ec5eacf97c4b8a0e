package io.moorage.master.explain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.machine.MachineLabels;
import io.moorage.api.machine.SupplyNote;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Question;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import io.moorage.engine.state.Sight;
import io.moorage.master.TenantSight;
import io.moorage.protocol.api.SharingApi.WaitingDemand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages for the planner's real decisions, on one agent with 4 CPUs. */
class RemediesTest {
    private static final Sight TENANT = new TenantSight(new Role("web"));

    private EngineConfig config = EngineConfig.DEFAULT;
    private Pool pool = new Pool(1, config);

    @Test
    void shouldNameTheHoldItsStartAndTheWorkBehindIt() {
        pool.batch("batch").submit("old", 3, 1).limitedTo(100);
        pool.run(1);
        pool.batch("ml").submit("large", 4, 1).running(5);
        pool.run(10);
        var web = pool.team("web");
        web.submit("small", 1, 1);
        pool.run(3);

        var large = describe("large", Sight.ALL);
        assertThat(large.remedy()).isEqualTo("holding");
        assertThat(large.expectedStart()).isPresent();
        assertThat(large.message())
                .contains(
                        "holding 4 cpus",
                        "of framework 'team0' in role 'batch' (3 cpus",
                        "expected to start by 2026-01-01T00:01:");
        assertThat(text("small", Sight.ALL))
                .contains("are held for 'large' in role 'ml'", "'timeout' ends before 2026-01-01T00:01:");
        assertThat(text("small", TENANT)).endsWith("are held for other work.");
        assertThat(remedies(TENANT).demands())
                .extracting(work -> work.demand().id())
                .containsExactly("small");
        assertThat(remedies(TENANT).holds()).isEmpty();
        assertThat(rules(web)).containsExactly("held");
    }

    @Test
    void shouldNotAdviseMoreCapacityForWorkThatOnlyWaitsForAHold() {
        pool.batch("batch").submit("old", 3, 1).limitedTo(100);
        pool.run(1);
        pool.batch("ml").submit("large", 4, 1).running(5);
        pool.run(10);
        pool.team("web").submit("small", 1, 1);
        pool.run(6);

        assertThat(describe("small", Sight.ALL).remedy()).isEqualTo("blocked");
        assertThat(text("small", Sight.ALL)).contains("'timeout' ends before 2026-01-01T00:01:");
        assertThat(text("small", TENANT)).endsWith("are held for other work.");
    }

    @Test
    void shouldKeepTheAdviceForWorkThatAHoldDoesNotExplain() {
        pool.team("db").submit("old", 3, 1);
        pool.batch("batch").submit("queue", 1, 2).limitedTo(100);
        pool.run(1);
        pool.team("web").submit("new", 2, 1);
        pool.run(10);

        assertThat(text("new", Sight.ALL)).contains("are held for 'queue'", "Nothing that would make room");
    }

    @Test
    void shouldSayThatTheStartIsUnknownWithoutTimeLimits() {
        pool.batch("batch").submit("old", 4, 1).running(100);
        pool.run(1);
        pool.team("web").submit("new", 1, 1);
        pool.run(6);

        assertThat(text("new", Sight.ALL)).contains("The master is holding 1 cpus", "The start is unknown");
    }

    @Test
    void shouldExplainARoleThatIsPausedUnderItsLimit() {
        pool.limit("batch", 2);
        var batch = pool.batch("batch");
        batch.submit("old", 1, 1).running(100);
        pool.run(1);
        batch.submit("large", 2, 1);
        pool.run(6);

        assertThat(rules(batch)).containsExactly("role-paused");
    }

    @Test
    void shouldGiveTheFiguresOfTheQuotaThatIsInTheWay() {
        pool.limit("web", 2);
        var web = pool.team("web");
        web.submit("old", 1, 1);
        pool.run(1);
        web.submit("new", 2, 1);
        pool.run(6);

        var row = describe("new", Sight.ALL);
        assertThat(row.message()).contains("quota limit of 2 cpus and is using 1", "the next task needs 2");
        assertThat(row.fix()).contains("at least 3");
    }

    @Test
    void shouldNameTheSettingsThatTakeResourcesBack() {
        blockBehindAnotherRole();
        assertThat(text("new", Sight.ALL))
                .contains("and 3 more of framework 'team0' in role 'spark' (4 cpus")
                .endsWith(
                        "start the master with --fair-share-after and run 'moor priority set spark 0 --preemptible'.");
        assertThat(text("new", TENANT))
                .contains("in use by other tasks", "Ask an operator")
                .doesNotContain("spark", "team0", "old");

        // A preemptible role of higher priority is still safe.
        config = config.sharingFairlyAfter(Duration.ofSeconds(60));
        pool = new Pool(1, config);
        pool.priority("spark", 5, true);
        blockBehindAnotherRole();
        assertThat(text("new", Sight.ALL)).endsWith("share, run 'moor priority set spark 0 --preemptible'.");

        pool.priority("spark", 0, true);
        assertThat(text("new", Sight.ALL)).endsWith("1 task will be preempted for it at 2026-01-01T00:01:02Z.");
        pool.run(65);
        assertThat(remedies(Sight.ALL)
                        .demands()
                        .filter(work -> work.demand().id().equals("new")))
                .isEmpty();
    }

    @Test
    void shouldNotAdvisePreemptingARoleWithinItsShare() {
        pool.team("db").submit("old", 1, 1);
        pool.run(1);
        pool.team("web").submit("new", 4, 1);
        pool.run(6);

        assertThat(text("new", Sight.ALL)).contains("within their fair shares").doesNotContain("--preemptible");
    }

    @Test
    void shouldReportAHandOver() {
        pool.team("ray").that(Team.Cooperation.IGNORES).submit("workers", 1, 4).elasticAbove(0);
        pool.run(1);
        pool.team("web").submit("new", 1, 1);
        pool.run(3);

        assertThat(text("new", Sight.ALL)).startsWith("Elastic tasks were asked to make room");
    }

    @Test
    void shouldLeaveWorkThatIsTooLargeToTheScheduler() {
        pool.team("web").submit("huge", 5, 1);
        pool.run(6);

        assertThat(describe("huge", Sight.ALL).remedy()).isEqualTo("too-large");
        assertThat(remedies(Sight.ALL).cause(work("huge"))).isEmpty();
    }

    @Test
    void shouldSayThatAMachineIsStartingOrWhyNoneWill() {
        blockBehindAnotherRole();

        supply(false, "Pool 'burst' is at its maximum.");
        assertThat(describe("new", Sight.ALL).message())
                .contains("Nothing that would make room")
                .endsWith("Pool 'burst' is at its maximum.");
        assertThat(causes("new")).hasSize(2).endsWith("Pool 'burst' is at its maximum.");

        supply(true, "A machine is starting.");
        assertThat(describe("new", TENANT).message()).isEqualTo("A machine is starting.");
        assertThat(describe("new", TENANT).fix()).isEmpty();
        assertThat(causes("new")).containsExactly("A machine is starting.");
    }

    @Test
    void shouldSayThatPoolsDoNotRentForRevocableWork() {
        var shape = Shape.of(Resources.of(1, 32, 0).asRevocable(), 1);
        var demand = Demand.of("spare", new Role("web"), shape, pool.scene().now());
        pool.team("web").framework().call(new SchedulerCall.ReportDemand(List.of(demand), List.of(), true));
        assertThat(causes("spare")).isEmpty();

        new FakeFramework(pool.scene(), "pools")
                .labelled(MachineLabels.RENTS, "true")
                .subscribe();

        assertThat(causes("spare")).containsExactly("Node pools rent no machine for revocable work.");
    }

    @Test
    void shouldNameTheRoleWhoseRevocableTasksAreInTheWay() {
        pool = new Pool(0, config);
        pool.addLending(Resources.of(4, 1024, 0));
        pool.revocableTeam("lab").submit("old", 1, 8).revocable();
        pool.run(1);
        pool.revocableTeam("web").submit("new", 1, 4).revocable();
        pool.run(3);

        assertThat(describe("new", Sight.ALL).remedy()).isEqualTo("blocked");
        assertThat(describe("old", Sight.ALL).remedy()).isEqualTo("none");
        assertThat(text("new", Sight.ALL))
                .contains("in role 'lab' (4 cpus", "has 0% of the cluster", "fair share is 50%", "--fair-share-after");
        assertThat(text("new", TENANT)).contains("in use by other tasks").doesNotContain("lab");
    }

    private void supply(boolean starting, String message) {
        var note = new SupplyNote(work("new").frameworkId(), "new", starting, message);
        pool.team("pools").framework().call(new SchedulerCall.ReportSupply(List.of(note)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAdviseReactivatingAnAgentOnlyIfItSuitsTheDemand(boolean protect) {
        pool.scene().protectServices(protect);
        pool.scene()
                .submit(new Command.DeactivateAgent(
                        new Ticket(1), pool.agents().getFirst().id()));
        pool.team("web")
                .submit("new", 1, 1)
                .on(new AgentChoice(OfferConstraints.NONE, List.of(), List.of(), 1, List.of(RuntimeStatus.PROCESS)));
        pool.run(1);
        var row = new ObjectMapper().createObjectNode();
        row.putObject("waiting").put("overdue", true).putObject("wants").put("cpus", 1);

        var causes = new WorkloadCauses(pool.scene().state(), Sight.ALL, remedies(Sight.ALL))
                .of(new WorkloadCauses.Report(
                        new Role("web"), "unschedulable", "", row, Map.of(), List.of(work("new"))));

        assertThat(causes)
                .filteredOn(cause -> cause.text().contains("moor reactivate"))
                .hasSize(protect ? 0 : 1);
    }

    private List<String> causes(String id) {
        var report = new WorkloadCauses.Report(
                work(id).demand().role(),
                "waiting",
                "",
                new ObjectMapper().createObjectNode(),
                Map.of(),
                List.of(work(id)));
        return new WorkloadCauses(pool.scene().state(), Sight.ALL, remedies(Sight.ALL))
                .of(report).stream().map(Cause::text).toList();
    }

    @Test
    void shouldSayThatTheCountOfPreemptionsIsForTheFirstOfSeveralTasks() {
        config = config.sharingFairlyAfter(Duration.ofSeconds(60));
        pool = new Pool(1, config);
        pool.priority("spark", 0, true);
        pool.team("spark").submit("old", 1, 4);
        pool.run(1);
        pool.team("web").submit("new", 1, 2);
        pool.run(6);

        assertThat(text("new", Sight.ALL))
                .contains("1 task will be preempted")
                .endsWith("More may follow for its other tasks.");
    }

    @Test
    void shouldNameTheWeightThatLetsALargeServicePastAnEngine() {
        pool.team("ray").submit("workers", 1, 8).elasticAbove(0);
        pool.run(1);
        var service = pool.team("web").submit("new", 4, 1);
        pool.run(200);
        assertThat(service.starts()).isEmpty();
        assertThat(text("new", Sight.ALL)).contains("role 'web' above its fair share, 50%", "moor weight set");
        assertThat(text("new", TENANT)).contains("above its fair share", "ask an operator for a higher weight");

        pool.weight("web", 100);
        pool.run(30);

        assertThat(service.starts()).hasSize(1);
    }

    @Test
    void shouldSayThatRevocableWorkCanBeOvertakenAndHowToAvoidThat() {
        pool = new Pool(0, config);
        pool.addLending(Resources.of(4, 1024, 0));
        var batch = pool.revocableTeam("batch");
        batch.submit("small", 1, 3).revocable();
        pool.run(1);
        batch.submit("large", 4, 1).revocable();
        pool.run(30);

        assertThat(text("large", Sight.ALL)).contains("can overtake this work", "without 'revocable'");
    }

    @Test
    void shouldReportAHoldForRevocableWork() {
        pool = new Pool(0, config);
        pool.addLending(Resources.of(4, 1024, 0));
        var batch = pool.revocableTeam("batch");
        batch.submit("first", 1, 1).revocable();
        pool.run(1);
        batch.submit("large", 4, 1).revocable();
        pool.run(1);
        batch.submit("later", 1, 1).revocable();
        pool.run(62);

        assertThat(text("large", Sight.ALL)).contains("holding idle resources").doesNotContain("can overtake");
    }

    private void blockBehindAnotherRole() {
        pool.team("spark").submit("old", 1, 4);
        pool.run(1);
        pool.team("web").submit("new", 1, 1);
        pool.run(6);
    }

    private List<String> rules(Team team) {
        var question = new Question(
                new Question.Subject.OfFramework(team.framework().id(), Optional.empty()),
                Optional.empty(),
                Resources.of(1, 0, 0));
        return pool.scene().explain(question).orElseThrow().claimants().getFirst().refusals().stream()
                .map(refusal -> refusal.rule())
                .toList();
    }

    private String text(String id, Sight sight) {
        return remedies(sight).cause(work(id)).orElseThrow().text();
    }

    private WaitingDemand describe(String id, Sight sight) {
        return remedies(sight).describe(work(id));
    }

    private Remedies.Reported work(String id) {
        return remedies(Sight.ALL)
                .demands()
                .filter(work -> work.demand().id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private Remedies remedies(Sight sight) {
        var scene = pool.scene();
        return new Remedies(scene.state(), scene.leadership().sharing(), config, sight, scene.now());
    }
}
