package io.moorage.engine.command.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerCall.Reconcile;
import io.moorage.api.scheduler.SchedulerEvent.AgentRecovered;
import io.moorage.api.scheduler.SchedulerEvent.Recovered;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegisterAgentTest {
    private static final Duration AWAY = Duration.ofSeconds(75);

    private final Scene scene = new Scene();
    private final FakeFramework framework = scene.framework("web");

    @Test
    void shouldOfferANewAgentOnceItSaysTheIdThatWasCommitted() {
        // given
        scene.holdCommits();
        var agent = new FakeAgent(scene, "host1").register();
        assertThat(agent.admitted()).isFalse();

        // when
        scene.commit();
        assertThat(agent.id()).isEqualTo(new AgentId("c-A0"));
        assertThat(framework.offers()).isEmpty();
        agent.list();

        // then
        assertThat(scene.answers()).contains(new Effect.BindAgentLink(agent.session(), agent.id()));
        assertThat(scene.state().decided().agents().get(agent.id()).standing()).isEqualTo(Standing.ADMITTED);
        assertThat(framework.offers()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRepeatTheIdThatAnAgentDidNotReceive(boolean failover) {
        // given
        new FakeAgent(scene, "host1").withNonce(7).registerOnBrokenLink();
        if (failover) {
            scene.takeOver();
        }

        // when
        var again = new FakeAgent(scene, "host1").withNonce(7).register();

        // then
        assertThat(again.id()).isEqualTo(new AgentId("c-A0"));
        assertThat(scene.live(again.id()).connected()).isTrue();
        assertThat(scene.state().decided().agents().values()).hasSize(1);
    }

    @Test
    void shouldNotRepeatAnIdForAnotherProcessOrCertificate() {
        // given
        new FakeAgent(scene, "host1").withNonce(7).shows("a").register();

        // when
        var process = new FakeAgent(scene, "host1").withNonce(8).shows("a").register();
        var certificate = new FakeAgent(scene, "host1").withNonce(7).shows("b").register();

        // then
        assertThat(process.id()).isEqualTo(new AgentId("c-A1"));
        assertThat(certificate.id()).isEqualTo(new AgentId("c-A2"));
    }

    @Test
    void shouldNeverGiveANumberTwice() {
        // given
        scene.agent("host1");

        // when
        scene.takeOver();

        // then
        assertThat(scene.agent("host2").id()).isEqualTo(new AgentId("c-A1"));
        assertThat(scene.agent("host3").id()).isEqualTo(new AgentId("c-A2"));
    }

    @Test
    void shouldReplaceTheOldLinkAndItsOffers() {
        // given
        var agent = scene.agent("host1");
        var offer = framework.offerOf(agent);
        long old = agent.session();

        // when
        agent.register();

        // then
        assertThat(scene.linked(old)).isFalse();
        assertThat(framework.offerOf(agent).id()).isNotEqualTo(offer.id());
        assertThat(framework.offers()).hasSize(1);
    }

    @Test
    void shouldCallALaunchDroppedThatTheAgentNeverAccepted() {
        // given
        var agent = scene.agent("host1");
        framework.accept(
                framework.offerOf(agent), NewTask.named("t1").on(agent.id()).build());

        // when
        agent.losesTasks().register();

        // then
        assertThat(framework.statesOf("t1")).containsExactly(TaskState.TASK_DROPPED);
        assertThat(framework.offerOf(agent).resources()).isEqualTo(agent.resources());
    }

    @Test
    void shouldCallATaskGoneThatTheAgentHadAccepted() {
        // given
        var agent = scene.agent("host1");
        var task = NewTask.named("t1").on(agent.id()).build();
        framework.accept(framework.offerOf(agent), task);
        agent.acceptsLaunch(framework.id(), task.taskId());

        // when
        agent.losesTasks().register();

        // then
        assertThat(framework.statesOf("t1")).containsExactly(TaskState.TASK_GONE);
        assertThat(scene.live(agent.id()).tasks()).isEmpty();
    }

    @Test
    void shouldNotSpeakOfATaskThatWasOverBeforeItWasMissed() {
        // given
        var agent = scene.agent("host1");
        var task = framework.runs("t1", agent);
        agent.says(framework.id(), task.taskId(), TaskState.TASK_FAILED);
        framework.forgetHeard();

        // when
        agent.losesTasks().register();

        // then
        assertThat(framework.statuses("t1")).isEmpty();
    }

    @Test
    void shouldTakeOverTasksOfTheEarlierLeader() {
        // given
        var agent = scene.agent("host1");
        var task = framework.runs("t1", agent);
        scene.takeOver();
        framework.subscribe();

        // when
        agent.register();

        // then
        assertThat(scene.live(agent.id()).used()).isEqualTo(task.resources());
        assertThat(framework.offerOf(agent).resources())
                .isEqualTo(agent.resources().minus(task.resources()));
        assertThat(framework.heard(AgentRecovered.class))
                .containsExactly(new AgentRecovered(agent.id(), AgentFate.BACK));
        assertThat(framework.heard(Recovered.class)).isNotEmpty();
    }

    @Test
    void shouldKeepTheRoleInWhichATaskOfTheEarlierLeaderHoldsItsResources() {
        // given
        var agent = scene.agent("host1");
        var several = new FakeFramework(scene, "several").in("a", "b");
        framework.stop();
        several.subscribe();
        var offer = several.offerOf(agent);
        several.runs("t1", agent);
        var other = offer.role().equals(new Role("a")) ? "b" : "a";
        several.in(other, offer.role().value());
        scene.takeOver();
        several.subscribe();

        // when
        agent.register();

        // then
        assertThat(scene.live(agent.id()).tasks().values())
                .extracting(LiveTask::role)
                .containsExactly(offer.role());
    }

    @Test
    void shouldSayThatAllAreRecoveredOnlyWithTheLastOne() {
        // given
        var first = scene.agent("host1");
        scene.agent("host2");
        scene.takeOver();
        framework.forgetHeard().subscribe();

        // when
        first.register();

        // then
        assertThat(framework.heard(Recovered.class)).isEmpty();
        scene.advance(AWAY);
        assertThat(framework.heard(Recovered.class)).hasSize(1);
        assertThat(framework.heard(AgentRecovered.class))
                .extracting(AgentRecovered::fate)
                .containsExactly(AgentFate.BACK, AgentFate.UNREACHABLE);
    }

    @Test
    void shouldTellOfTheTasksWithWhichAnUnreachableAgentReturns() {
        // given
        var agent = scene.agent("host1");
        framework.runs("t1", agent);
        agent.closeLink();
        scene.advance(AWAY);

        // when
        agent.register();

        // then
        assertThat(framework.statesOf("t1"))
                .containsExactly(TaskState.TASK_RUNNING, TaskState.TASK_UNREACHABLE, TaskState.TASK_RUNNING);
        assertThat(scene.state().decided().agents().get(agent.id()).standing()).isEqualTo(Standing.ADMITTED);
        assertThat(framework.heard(AgentRecovered.class))
                .extracting(AgentRecovered::fate)
                .containsExactly(AgentFate.UNREACHABLE, AgentFate.BACK);
    }

    @Test
    void shouldRefuseAnAgentOfAnotherCluster() {
        // given
        var agent = new FakeAgent(scene, "host1").claims(new AgentId("d-A0"), new ClusterId("d"));

        // when
        agent.register();

        // then
        assertRefused(agent, "belongs to cluster 'd', but this master belongs to cluster 'c'");
    }

    @Test
    void shouldRefuseTheIdOfAnotherAgent() {
        // given
        var agent = new FakeAgent(scene, "host1").shows("one").register();
        var thief =
                new FakeAgent(scene, "host2").claims(agent.id(), Scene.CLUSTER).shows("two");

        // when
        thief.register();

        // then
        assertRefused(thief, "does not match certificate 'two'");
        assertRefused(
                thief,
                "moor cluster token --master HOST:PORT --agent " + agent.id().value());
        assertThat(scene.linked(agent.session())).isTrue();
        assertThat(scene.linked(agent.register().session())).isTrue();
    }

    @Test
    void shouldBindAnAgentToTheFirstCertificateItShows() {
        // given: it came when nobody asked for one
        var agent = scene.agent("host1");
        var thief =
                new FakeAgent(scene, "host2").claims(agent.id(), Scene.CLUSTER).shows("two");

        // when
        agent.shows("one").register();
        thief.register();

        // then
        assertThat(scene.state().decided().agents().get(agent.id()).identity()).contains("one");
        assertRefused(thief, "does not match certificate 'two'");
    }

    @Test
    void shouldRefuseAnAgentThatTheRegistryDoesNotKnow() {
        // given
        var agent = new FakeAgent(scene, "host1").claims(new AgentId("c-A7"), Scene.CLUSTER);

        // when
        agent.register();

        // then
        assertRefused(agent, "is not in the registry of cluster 'c'");
    }

    @Test
    void shouldStoreTheNewHostnameOfAnAgent() {
        var id = scene.agent("localhost").id();

        new FakeAgent(scene, "host1").claims(id, Scene.CLUSTER).register();

        assertThat(scene.live(id).info().hostname()).isEqualTo("host1");
        assertThat(scene.takeOver().state().decided().agents().values())
                .extracting(AdmittedAgent::hostname)
                .containsExactly("host1");
    }

    private void assertRefused(FakeAgent agent, String why) {
        var refusals = agent.heard(ToAgent.Refused.class);
        assertThat(refusals).hasSize(1);
        assertThat(refusals.get(0).fatal()).isTrue();
        assertThat(refusals.get(0).sentence()).contains(why).contains("empty data directory");
        assertThat(scene.linked(agent.session())).isFalse();
        assertThat(scene.answers()).contains(new Effect.Note(refusals.get(0).sentence()));
        assertThat(scene.state().decided().agents().values())
                .extracting(AdmittedAgent::hostname)
                .doesNotContain(agent.hostname());
    }

    @Test
    void shouldEndTheTasksOfAFrameworkThatIsOver() {
        // given
        var agent = scene.agent("host1");
        framework.runs("t1", agent);
        agent.closeLink();
        framework.stop();
        scene.advance(Duration.ofMinutes(10));

        // when
        agent.register();

        // then
        assertThat(agent.heard(ToAgent.ShutdownFramework.class))
                .containsExactly(new ToAgent.ShutdownFramework(framework.id()));
        assertThat(scene.live(agent.id()).used()).isNotEqualTo(Resources.NONE);
        agent.hasShutDown(framework.id());
        assertThat(scene.live(agent.id()).used()).isEqualTo(Resources.NONE);
    }

    /** An operator gave it less than its tasks hold: it is offered nothing, and the master goes on. */
    @Test
    void shouldOfferNothingOfAnAgentThatHoldsMoreThanItHas() {
        // given
        var agent = scene.agent("host1");
        framework.runs("t1", agent);

        // when
        agent.has(Resources.of(0.5, 64, 0)).register();

        // then
        assertThat(framework.offers()).isEmpty();
        framework.call(new Reconcile(List.of()));
        assertThat(framework.statesOf("t1")).endsWith(TaskState.TASK_RUNNING);
    }
}
