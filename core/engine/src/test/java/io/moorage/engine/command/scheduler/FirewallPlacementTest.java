package io.moorage.engine.command.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentPluginStatus;
import io.moorage.api.CommandInfo;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect.SendOffers;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Question;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Where tasks that depend on the firewall can start. */
class FirewallPlacementTest {
    private static final Role RED = new Role("red");
    private static final FrameworkId ID = new FrameworkId("mesos");

    private final Scene scene = new Scene();
    private final FakeAgent open = scene.agent("open");
    private final FakeAgent closed = withFirewall(scene.agent("closed"));
    private final Incarnation stream = new Incarnation(scene.epoch(), 100);

    @Test
    void shouldOfferATeamsMesosFrameworkOnlyAgentsWithAFirewall() {
        scene.protectServices(true);
        var token = new IssuedToken("t", "ann", List.of(RED), false, scene.now(), IssuedToken.NEVER);
        scene.submit(new Command.IssueToken(new Ticket(2), token));

        subscribe();

        assertThat(offers()).extracting(Offer::agentId).containsExactly(closed.id());
        var question = new Question(
                new Question.Subject.OfFramework(ID, Optional.empty()), Optional.of(open.id()), Resources.NONE);
        assertThat(scene.explain(question).orElseThrow().toString()).contains("no working firewall");

        scene.protectServices(false);

        assertThat(offers()).extracting(Offer::agentId).containsExactly(closed.id(), open.id());
    }

    @Test
    void shouldRejectATeamsLaunchOnAnOfferWithoutAFirewall() {
        subscribe();
        scene.protectServices(true);

        launch(open, List.of(RED));
        launch(closed, List.of(RED));

        assertThat(open.heard(ToAgent.Launch.class)).isEmpty();
        assertThat(events().toList().toString()).contains("TASK_ERROR", "no working firewall");
        assertThat(scene.live(closed.id()).tasks()).hasSize(1);
    }

    @Test
    void shouldLeaveAnAdministratorsFrameworkAlone() {
        scene.protectServices(true);
        subscribe();

        launch(open, List.of());

        assertThat(open.heard(ToAgent.Launch.class)).hasSize(1);
    }

    @Test
    void shouldRejectARequestForProtectionThatTheAgentWouldIgnore() {
        var plugin = scene.framework("plugin");
        assertThat(plugin.offerOf(open).missingRuntimes()).contains(RuntimeStatus.PORT_FILTER);
        assertThat(plugin.offerOf(closed).missingRuntimes()).doesNotContain(RuntimeStatus.PORT_FILTER);

        for (var agent : List.of(open, closed)) {
            plugin.accept(plugin.offerOf(agent), task(agent, Map.of(PortFilter.REQUEST_VARIABLE, "true")));
        }

        assertThat(plugin.statuses("open")).singleElement().asString().contains("TASK_ERROR", "no working firewall");
        assertThat(scene.live(closed.id()).tasks()).hasSize(1);
    }

    private FakeAgent withFirewall(FakeAgent agent) {
        var plugin = new AgentPluginStatus("firewall", "1", "", AgentPluginStatus.PORT_FILTER + " firewall", true, "");
        var register = new ToMaster.Register(
                Optional.of(agent.id()),
                Optional.of(Scene.CLUSTER),
                "boot",
                scene.live(agent.id()).info().withPlugins(List.of(plugin)),
                1,
                Resources.NONE,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        scene.submit(new Command.RegisterAgent(agent.session(), register, Optional.empty()));
        return agent;
    }

    private void subscribe() {
        var info = new FrameworkInfo("mesos", "", List.of(RED), Duration.ZERO, Set.of(), "", "");
        scene.submit(new Command.SubscribeFramework(stream, Optional.of(ID), info, Set.of()));
    }

    private void launch(FakeAgent agent, List<Role> confinedTo) {
        var offer = offers().stream()
                .filter(one -> one.agentId().equals(agent.id()))
                .findFirst()
                .orElseThrow();
        var accept = new SchedulerCall.Accept(
                List.of(offer.id()),
                List.of(new SchedulerCall.Launch(List.of(task(agent, Map.of())))),
                new Filters(Duration.ofHours(1)));
        scene.submit(new Command.FrameworkBatch(ID, stream, Batch.of(accept), Map.of(), Optional.empty(), confinedTo));
    }

    private static TaskInfo task(FakeAgent agent, Map<String, String> variables) {
        return TaskInfo.builder(new TaskId(agent.hostname()), agent.id())
                .resources(Resources.of(1, 32, 0))
                .command(CommandInfo.shell("serve", variables))
                .build();
    }

    private List<Offer> offers() {
        return events().flatMap(
                        event -> event instanceof SchedulerEvent.Offers made ? made.offers().stream() : Stream.empty())
                .toList();
    }

    private Stream<SchedulerEvent> events() {
        return scene.turns().stream()
                .flatMap(turn -> turn.effects().stream())
                .<SchedulerEvent>flatMap(effect -> switch (effect) {
                    case SendToFramework sent -> Stream.of(sent.event());
                    case SendOffers sent -> Stream.of(sent.offers().render());
                    default -> Stream.empty();
                });
    }
}
