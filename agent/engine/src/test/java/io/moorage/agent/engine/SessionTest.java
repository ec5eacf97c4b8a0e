package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.sent;
import static io.moorage.agent.engine.EngineHarness.task;
import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskState;
import io.moorage.link.Capabilities;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SessionTest {
    @Test
    void shouldSayHelloFirstAndListTasksOnlyAfterTheMasterStatedItsEpoch() {
        // given
        var harness = new EngineHarness();
        harness.handle(new AgentInput.Started("boot-1"));

        // when
        var opened = harness.handle(new AgentInput.LinkOpened(1));
        harness.link = 1;
        var leading = harness.say(EngineHarness.LEADING);
        var named = harness.say(new ToAgent.Named(EngineHarness.AGENT));
        var again = harness.say(new ToAgent.Named(EngineHarness.AGENT));
        var registered = harness.say(new ToAgent.Registered(EngineHarness.AGENT));

        // then
        assertThat(told(opened)).isEqualTo(">Hello");
        assertThat(told(leading)).isEqualTo("+EpochSeen >Register");
        assertThat(told(named)).isEqualTo("+AgentNamed >Register");
        assertThat(told(again)).isEmpty();
        assertThat(told(registered)).isEqualTo("volumes0");
        assertThat(harness.engine.image().agentId()).contains(EngineHarness.AGENT);
    }

    @Test
    void shouldKeepTheLinkWhenRuntimesChangeBeforeTheIdArrives() {
        // given
        var harness = new EngineHarness();
        harness.handle(new AgentInput.Started("boot-1"));
        harness.handle(new AgentInput.LinkOpened(++harness.link));
        harness.say(EngineHarness.LEADING);
        var runtimes = List.of(new RuntimeStatus("docker", true, ""));

        // when
        var changed = harness.handle(new AgentInput.RuntimesChanged(runtimes));
        var named = harness.say(new ToAgent.Named(EngineHarness.AGENT));

        // then
        assertThat(told(changed)).isEmpty();
        assertThat(sent(named, ToMaster.Register.class).getFirst().info().runtimes())
                .isEqualTo(runtimes);
    }

    @Test
    void shouldSendOneNonceUntilItHasAnId() {
        // given
        var harness = new EngineHarness();
        harness.handle(new AgentInput.Started("boot-1"));
        harness.handle(new AgentInput.LinkOpened(++harness.link));
        var nonce = sent(harness.say(EngineHarness.LEADING), ToMaster.Register.class)
                .getFirst()
                .nonce();

        // when
        harness.register();

        // then
        assertThat(nonce).isPresent();
        assertThat(sent(harness.outputs, ToMaster.Register.class))
                .extracting(ToMaster.Register::nonce)
                .containsExactly(nonce, nonce, Optional.empty());
    }

    @Test
    void shouldCloseTheOldLinkWhenANewOneOpens() {
        // given
        var harness = EngineHarness.registered();

        // when
        var ordered = harness.handle(new AgentInput.LinkOpened(9));

        // then
        assertThat(ordered.get(0))
                .isInstanceOfSatisfying(
                        AgentOutput.CloseLink.class,
                        close -> assertThat(close.linkId()).isEqualTo(1));
        assertThat(told(ordered)).isEqualTo("close >Hello");
    }

    @Test
    void shouldKeepItsTasksAndNotRegisterWithAMasterBeforeThePreviousRelease() {
        // given
        var harness = EngineHarness.registered();
        harness.launch(EngineHarness.task("t"));
        harness.started("t");
        harness.handle(new AgentInput.LinkOpened(++harness.link));

        // when
        var ordered = harness.say(new ToAgent.Leading(
                "0.4", Capabilities.sorted(List.of("capabilities", "bundles")), Optional.empty(), false, ""));

        // then
        var error = "The leading master runs a release before 0.5. Upgrade it to 0.5 first.";
        assertThat(ordered)
                .containsExactly(new AgentOutput.Note(error), new AgentOutput.CloseLink(harness.link, error));
        harness.register();
        assertThat(sent(harness.outputs, ToMaster.Register.class).getLast().tasks())
                .hasSize(1);
    }

    @Test
    void shouldNotHearAnOldLink() {
        // given
        var harness = EngineHarness.registered();
        harness.handle(new AgentInput.LinkOpened(9));

        // when
        var ordered = harness.launch(task("t"));

        // then
        assertThat(ordered).isEmpty();
    }

    @Test
    void shouldRefuseAnOlderTermAfterARestartToo() {
        // given
        var harness = EngineHarness.registered();
        harness.restart("boot-2");
        harness.handle(new AgentInput.LinkOpened(2));
        harness.link = 2;
        harness.epoch = new Epoch(EngineHarness.CLUSTER, 2);

        // when
        var ordered = harness.say(EngineHarness.LEADING);

        // then
        assertThat(told(ordered)).isEqualTo("note close");
        assertThat(ordered.get(0).toString())
                .contains("This master is the leader for term 2, but the agent has already seen a leader for term 3.");
    }

    @Test
    void shouldRefuseACommandOfATermThatWasNotIntroduced() {
        // given
        var harness = EngineHarness.registered();
        harness.epoch = new Epoch(EngineHarness.CLUSTER, 4);

        // when
        var ordered = harness.launch(task("t"));

        // then
        assertThat(told(ordered)).isEqualTo("note close");
    }

    @Test
    void shouldListAgainWhenTheSameMasterLeadsInANewTerm() {
        // given
        var harness = EngineHarness.registered();
        harness.epoch = new Epoch(EngineHarness.CLUSTER, 4);

        // when
        var ordered = harness.say(EngineHarness.LEADING);

        // then
        assertThat(told(ordered)).isEqualTo("+EpochSeen >Register");
    }

    @Test
    void shouldRefuseAnotherClusterWithASentence() {
        // given
        var harness = EngineHarness.registered();
        harness.handle(new AgentInput.LinkOpened(2));
        harness.link = 2;
        harness.epoch = new Epoch(new ClusterId("c-2"), 99);

        // when
        var ordered = harness.say(EngineHarness.LEADING);

        // then
        assertThat(told(ordered)).isEqualTo("note close");
        assertThat(ordered.get(0).toString())
                .contains("belongs to cluster 'c-1'")
                .contains("this master belongs to cluster 'c-2'");
    }

    @Test
    void shouldRefuseAnotherName() {
        // given
        var harness = EngineHarness.registered();
        harness.handle(new AgentInput.LinkOpened(2));
        harness.link = 2;
        harness.say(EngineHarness.LEADING);

        // when
        var ordered = harness.say(new ToAgent.Registered(new AgentId("c-1-A2")));

        // then
        assertThat(told(ordered)).isEqualTo("note close");
        assertThat(harness.engine.image().agentId()).contains(EngineHarness.AGENT);
    }

    @Test
    void shouldStopOnlyWhenARefusalIsFatal() {
        // given
        var harness = EngineHarness.registered();

        // when
        var soft = harness.say(new ToAgent.Refused("Not now.", false));
        harness.register();
        var fatal = harness.say(new ToAgent.Refused("Never.", true));

        // then
        assertThat(told(soft)).isEqualTo("note close");
        assertThat(told(fatal)).isEqualTo("note close stop");
    }

    @Test
    void shouldListLiveTasksAndEndedOnesThatAreNotAcknowledged() {
        // given
        var harness = EngineHarness.registered();
        harness.launch(task("a"), task("b"), task("c"));
        harness.started("b");
        harness.exited("c", new ExitStatus.Exited(7));

        // when
        harness.handle(new AgentInput.LinkOpened(++harness.link));
        var ordered = harness.say(EngineHarness.LEADING);

        // then
        var list = sent(ordered, ToMaster.Register.class).get(0);
        assertThat(list.agentId()).isEqualTo(Optional.of(EngineHarness.AGENT));
        assertThat(list.bootId()).isEqualTo("boot-1");
        assertThat(list.tasks())
                .extracting(ToMaster.ReportedTask::state)
                .containsExactly(TaskState.TASK_STAGING, TaskState.TASK_RUNNING, TaskState.TASK_FAILED);
    }

    @Test
    void shouldRaiseItsVersionWhenItsResourcesChanged() {
        // given
        var harness = EngineHarness.registered();
        harness.config = EngineHarness.config(Resources.of(8, 1024, 0));

        // when
        var ordered = harness.restart("boot-1");
        var again = harness.restart("boot-1");

        // then
        assertThat(told(ordered)).isEqualTo("+ResourcesStated recover0");
        assertThat(told(again)).isEqualTo("recover0");
        assertThat(harness.engine.image().agentVersion()).isEqualTo(2);
    }

    @Test
    void shouldNotLaunchBetweenItsListAndItsRegistration() {
        // given
        var harness = EngineHarness.registered();
        harness.handle(new AgentInput.LinkOpened(++harness.link));
        harness.say(EngineHarness.LEADING);

        // when
        var ordered = harness.launch(task("t"));

        // then
        assertThat(told(ordered)).isEqualTo(">TASK_DROPPED(once)");
    }

    @Test
    void shouldDemandThatALifeBeginsWithStartedOnce() {
        // given
        var fresh = new EngineHarness();
        var running = EngineHarness.registered();

        // then
        assertThatThrownBy(() -> fresh.handle(new AgentInput.LinkOpened(1))).hasMessageContaining("Started");
        assertThatThrownBy(() -> running.handle(new AgentInput.Started("boot-1")))
                .hasMessageContaining("more than once");
    }
}
