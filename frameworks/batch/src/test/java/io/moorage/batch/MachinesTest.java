package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.FaultDomain;
import io.moorage.api.OfferConstraints;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskMailbox;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.api.demand.Demand;
import io.moorage.api.machine.KeptAgent;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Remote, interruptible and rented agents. The masters are in the region {@code eu}. */
class MachinesTest {
    private final BatchHost host = new BatchHost(1);
    private final SchedulerHost world = host.world().inRegion("eu");

    @Test
    void shouldUseRemoteAndInterruptibleAgentsOnlyAfterOptingIn() {
        var far = agent("far", 4, "us");
        var spot = spot("spot", 4);
        submit("plain", "'array':1");
        submit("gang", "'array':2,'gang':true");
        assertThat(host.start()).isEmpty();
        assertThat(host.get("/plain").toString()).doesNotContain("\"remoteRegions\"", "\"interruptible\"");
        assertThat(world.get("/moorage/v1/explain/work/batch/plain")
                        .path("sentences")
                        .toString())
                .contains("remoteRegions\\\": true", "interruptible\\\": true");

        submit("remote", "'array':2,'remoteRegions':true");
        submit("cheap", "'array':2,'interruptible':true");
        world.restart();
        host.start();

        assertThat(host.on(far)).extracting(BatchTask::job).containsExactly("remote", "remote");
        assertThat(host.on(spot)).extracting(BatchTask::job).containsExactly("cheap", "cheap");
    }

    @Test
    void shouldNameTheMissingFieldRatherThanAnAgentThatIsTooSmall() {
        host.addAgent("small", 1);
        agent("far", 4, "us");
        submit("array", "'array':1,'cpus':2");
        submit("gang", "'array':2,'cpus':2,'gang':true");
        host.start();

        var path = "/moorage/v1/explain/work/batch/";
        assertThat(world.get(path + "array").at("/nearestMiss/sentence").asText())
                .contains("remoteRegions");
        assertThat(world.get(path + "gang").path("sentences").toString()).contains("remoteRegions");
    }

    @Test
    void shouldDescribeSuitableMachinesWhileThereAreNoAgents() {
        submit("plain", "'array':3");
        submit("gang", "'array':3,'gang':true,'interruptible':true,'constraints':[['hostname','UNIQUE']]");
        submit("any", "'array':9,'concurrency':3,'remoteRegions':true,'interruptible':true");

        assertThat(world.sharing().demands()).extracting(Demand::count).containsExactly(3L, 3L, 3L);
        var dependable = "attribute 'moorage.interruptible' does not exist";
        assertThat(conditions("plain"))
                .containsExactly(
                        "[%s, region does not exist]".formatted(dependable),
                        "[%s, region equals 'eu']".formatted(dependable));
        assertThat(conditions("gang"))
                .containsExactly("[hostname exists, region does not exist]", "[hostname exists, region equals 'eu']");
        assertThat(conditions("any")).isEmpty();
    }

    @Test
    void shouldStartAGangInOneRegionAndPreferTheMasters() {
        var home = agent("home", 2, "eu");
        agent("asia", 2, "ap");
        var first = agent("us1", 2, "us");
        submit("large", "'array':3,'gang':true,'remoteRegions':true");
        assertThat(host.start()).isEmpty();

        var second = agent("us2", 1, "us");
        host.start();
        assertThat(agentsOf("large")).containsExactlyInAnyOrder(first, first, second);

        host.live().forEach(task -> host.exit(task, 0));
        submit("small", "'array':2,'gang':true,'remoteRegions':true");
        host.start();
        assertThat(agentsOf("small")).containsExactly(home, home);
    }

    @Test
    void shouldSpanRegionsOnlyIfAllowedAndNoRegionSuffices() {
        var home = agent("home", 2, "eu");
        var far = agent("far", 3, "us");
        submitGang("together", 4, "remoteRegions");
        submitGang("wide", 4, "spanRegions");
        world.restart();
        assertThat(world.sharing().demands()).extracting(Demand::spanRegions).containsExactly(false, true);
        world.request("DELETE", "/moorage/v1/batch/together", "");

        host.start();
        assertThat(agentsOf("wide")).hasSize(4).contains(home, far);

        host.live().forEach(task -> host.exit(task, 0));
        submitGang("narrow", 3, "spanRegions");
        host.start();
        assertThat(agentsOf("narrow")).containsExactly(far, far, far);
    }

    private void submitGang(String id, int tasks, String flag) {
        var response = world.request(
                "PUT",
                "/moorage/v1/workloads/job",
                "{'moorage':1,'kind':'job','id':'%s','command':'x','cpus':1,'array':%d,'gang':true,'%s':true}"
                        .formatted(id, tasks, flag));
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
    }

    @Test
    void shouldUseNoAttemptForAnInterruption() {
        var drained = spot("drained", 1);
        submit("job", "'array':1,'interruptible':true");
        host.start();
        world.drainAgent(drained);
        var lost = spot("lost", 1);
        host.start();
        world.agentDown(lost);
        world.restart();
        gone(host.live().getFirst());
        spot("last", 1);
        host.runAll();

        assertThat(host.tasks()).hasSize(3);
        assertThat(host.get("/job").path("state").asText()).isEqualToIgnoringCase("succeeded");
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "',''gang'':true', 2"})
    void shouldFailInsteadOfRestartingIfTheJobAsksForThat(String gang, int tasks) {
        var drained = spot("drained", 2);
        submit("job", "'array':%d,'interruptible':true,'retryDisrupted':false%s".formatted(tasks, gang));
        host.start();
        world.restart();

        world.send(world.masterStatus(
                host.live().getFirst().id(),
                Optional.of(drained),
                TaskState.TASK_KILLING,
                StatusReason.AGENT_DRAINING));
        world.drainAgent(drained);
        spot("next", 2);
        host.runAll();

        assertThat(host.tasks()).hasSize(tasks);
        assertThat(host.get("/job").at("/outcomes/killed").asInt()).isEqualTo(tasks);
    }

    @Test
    void shouldStillCountAGoneAgentThatIsNotInterruptible() {
        host.addAgent("owned", 1);
        submit("job", "'array':1,'interruptible':true");
        host.start();

        gone(host.live().getFirst());

        assertThat(host.get("/job").path("state").asText()).isEqualToIgnoringCase("failed");
    }

    @Test
    void shouldRestartAGangWhoseMemberFailsBecauseItsPeerIsInterrupted() {
        var spot = spot("spot", 1);
        var owned = host.addAgent("owned", 1);
        submit("gang", "'array':2,'gang':true,'interruptible':true");
        host.start();

        world.send(world.masterStatus(
                host.on(spot).getFirst().id(), Optional.of(spot), TaskState.TASK_KILLING, StatusReason.AGENT_DRAINING));
        host.exit(host.on(owned).getFirst(), 1);
        world.drainAgent(spot);
        spot("next", 1);

        assertThat(host.start()).containsExactly("gang", "gang");
    }

    @Test
    void shouldFillOwnedAgentsFirstAndThenTheFullestRentedOne() {
        var idle = rented("idle", 4);
        var used = rented("used", 4);
        submit("first", "'array':1,'constraints':[['hostname','IS','used.host']]");
        host.start();
        var owned = host.addAgent("owned", 2);

        submit("gang", "'array':3,'gang':true");
        host.start();
        assertThat(agentsOf("gang")).containsExactlyInAnyOrder(owned, owned, used);

        var more = host.addAgent("more", 1);
        submit("array", "'array':2");
        host.start();
        assertThat(agentsOf("array")).containsExactlyInAnyOrder(more, used);

        submit("spread", "'array':2,'cpus':0.5,'constraints':[['hostname','UNIQUE']]");
        host.start();
        assertThat(agentsOf("spread")).containsExactlyInAnyOrder(used, idle);
    }

    @Test
    void shouldKeepTheAgentsOfOutputsUntilTheirReadersHaveFinished() {
        var agent = rented("a", 1);
        host.submit("""
                {'id':'flow','steps':[{'name':'make','command':'x','outputs':['out']},
                                      {'name':'read','command':'x','after':['make']}]}""");
        var kept = List.of(new KeptAgent(agent, "outputs of workflow 'flow'"));
        assertThat(keptSinceLastCall()).containsOnly(List.of());

        host.start();
        assertThat(keptSinceLastCall()).containsExactly(kept);
        host.exit(host.live().getFirst(), 0);
        assertThat(keptSinceLastCall()).isEmpty();
        world.restart();
        assertThat(keptSinceLastCall()).containsExactly(kept);

        host.runAll();
        assertThat(keptSinceLastCall()).containsExactly(List.of());
    }

    @Test
    void shouldKeepTheAgentsOfFinalOutputsUntilTheWorkflowIsDeleted() {
        var agent = rented("a", 1);
        host.submit("{'id':'flow','forgetAfterSeconds':600,'steps':[{'name':'make','command':'x','outputs':['out']}]}");
        host.runAll();
        assertThat(keptSinceLastCall().getLast()).containsExactly(new KeptAgent(agent, "outputs of workflow 'flow'"));

        world.advance(Duration.ofSeconds(601));
        assertThat(keptSinceLastCall()).containsExactly(List.of());
    }

    @Test
    void shouldKeepTheAgentOfAJobsOutputsOnlyWithoutAnArchive() {
        var agent = rented("a", 2);
        submit("job", "'array':1,'outputs':['out']");
        host.submit("{'id':'flow','steps':[{'name':'make','command':'x','outputs':['out']}]}");
        host.runAll();
        world.restart();
        assertThat(keptSinceLastCall().getLast()).map(KeptAgent::agentId).containsExactly(agent);

        world.withArchive();
        assertThat(keptSinceLastCall()).containsExactly(List.of());
    }

    @Test
    void shouldKeepTheAgentOfAJobsOutputsUntilItIsDeleted() {
        var agent = rented("a", 1);
        submit("job", "'array':1,'outputs':['out'],'forgetAfterSeconds':600");
        host.runAll();
        assertThat(keptSinceLastCall().getLast()).containsExactly(new KeptAgent(agent, "outputs of job 'job'"));

        world.advance(Duration.ofSeconds(601));
        assertThat(keptSinceLastCall()).containsExactly(List.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepTheAgentOfASlotOnlyIfItHasResultFiles(boolean results) {
        var kept = new KeptAgent(rented("a", 1), "outputs of job 'job'");
        submit("job", "'array':1,'reuse':true,'forgetAfterSeconds':600");
        host.start();
        var slot = host.live().getFirst();
        var calls = world.takeCalls();
        assertThat(calls).contains(new SchedulerCall.KeepAgents(List.of(kept)));
        var request = calls.stream()
                .filter(SchedulerCall.MessageExecutor.class::isInstance)
                .map(SchedulerCall.MessageExecutor.class::cast)
                .toList()
                .getLast();
        var outbox = Blob.utf8("start 0\n" + (results ? "late result\n" : "") + "exit 0 0\n");
        var reply = new TaskMailbox.Reply(
                TaskMailbox.Request.decode(request.data()).orElseThrow().id(),
                true,
                true,
                outbox.length(),
                "boot",
                outbox);

        world.sendMessage(new SchedulerEvent.ExecutorMessage(kept.agentId(), request.executorId(), reply.encode()));
        host.exit(slot, 0);
        world.restart();

        assertThat(host.get("/job").path("state").asText()).isEqualTo("succeeded");
        assertThat(keptSinceLastCall().getLast()).isEqualTo(results ? List.of(kept) : List.of());
        world.advance(Duration.ofSeconds(601));
        world.restart();
        assertThat(keptSinceLastCall().getLast()).isEmpty();
    }

    private List<List<KeptAgent>> keptSinceLastCall() {
        return world.takeCalls().stream()
                .filter(SchedulerCall.KeepAgents.class::isInstance)
                .map(call -> ((SchedulerCall.KeepAgents) call).agents())
                .toList();
    }

    private List<String> conditions(String job) {
        var agents =
                world.sharing().demand(job).orElseThrow().shapes().getFirst().agents();
        assertThat(agents.only()).isEmpty();
        return agents.constraints().groups().stream()
                .map(OfferConstraints.Group::constraints)
                .map(Object::toString)
                .toList();
    }

    private void gone(BatchTask task) {
        host.end(task, TaskState.TASK_GONE_BY_OPERATOR, Optional.empty());
        host.masterSays(task, TaskState.TASK_GONE_BY_OPERATOR);
    }

    private List<AgentId> agentsOf(String job) {
        return host.live(job).stream().map(task -> task.info().agentId()).toList();
    }

    private AgentId agent(String name, double cpus, String region) {
        return world.addAgent(name, cpus, new FaultDomain(region, "a"));
    }

    private AgentId rented(String name, double cpus) {
        return host.addAgent(name, cpus, Map.of(MachineAttributes.MACHINE, new Value.Text(name)));
    }

    private AgentId spot(String name, double cpus) {
        return host.addAgent(
                name,
                cpus,
                Map.of(
                        MachineAttributes.MACHINE,
                        new Value.Text("m"),
                        MachineAttributes.INTERRUPTIBLE,
                        new Value.Text("true")));
    }

    private void submit(String id, String fields) {
        host.submit("{'id':'%s','command':'x',%s}".formatted(id, fields));
    }
}
