package io.moorage.engine.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerCall.Revive;
import io.moorage.api.scheduler.SchedulerCall.Suppress;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.TestTier;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.ClaimantExplanation.AgentAnswer;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.OneAtATime;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.WantedPlugin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * From any state that a random play reaches, whoever does what is advised, and nothing else, until nothing is advised any more, has the
 * offer and can launch there. The others want nothing meanwhile: they could take what becomes free.
 */
@Tag("simulation")
class AdviceTest {
    private static final int SEEDS = TestTier.seeds(40, 200);
    private static final int STEPS = 60;
    private static final int ADVICE_MAX = 20;

    private final Set<String> followed = new TreeSet<>();
    private Scene scene = new Scene();
    private List<FakeAgent> agents = List.of();
    private List<FakeFramework> frameworks = List.of();

    @Test
    void shouldLaunchWhatWasAdvised() {
        // when
        int launched = launched(Scene::new);

        // then
        assertThat(launched).isGreaterThan(SEEDS / 2);
        assertThat(followed)
                .contains("Connect", "Revive", "ReconnectAgent", "WaitUntil", "RaiseLimit", "LowerGuarantee");
    }

    @Test
    void shouldLaunchWhatWasAdvisedWhereAnAllocatorDecidesElsewhere() {
        // when
        int launched = launched(() -> new Scene(new OneAtATime(), AllocationConfig.DEFAULT));

        // then
        assertThat(launched).isGreaterThan(SEEDS / 2);
        assertThat(followed).contains("Connect", "Revive", "WaitUntil", "AnswerOffer", "RaiseLimit", "LowerGuarantee");
    }

    private int launched(Supplier<Scene> scenes) {
        int launched = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            scene = scenes.get();
            var play = new RandomPlay(scene, seed).withQuotas();
            agents = play.agents();
            frameworks = play.frameworks();
            for (int step = 0; step < STEPS; step++) {
                play.step();
            }
            // Half of them want any offer, half one that is large enough, while they may have smaller ones.
            launched += follow(seed, seed % 2 == 0 ? Resources.NONE : Resources.of(1 + seed % 3, 128, 0)) ? 1 : 0;
        }
        return launched;
    }

    @Test
    void shouldBeOfferedEnoughOnceTheNamedTaskIsOver() {
        // given
        var framework = scene.framework("web");
        var agent = scene.agent("host");
        framework.accept(
                framework.offerOf(agent),
                NewTask.named("small")
                        .on(agent.id())
                        .with(Resources.of(0.5, 64, 0))
                        .build(),
                NewTask.named("large")
                        .on(agent.id())
                        .with(Resources.of(3, 900, 0))
                        .build());
        declineAll(framework, Duration.ofSeconds(1));
        var wanted = Resources.of(2, 512, 0);
        agents = List.of(agent);

        // when
        var answer = refusal(framework, agent, wanted);

        // then
        assertThat(answer.sentence())
                .contains("0.5 cpus", "60 MiB of memory", "short by 1.5 cpus, 452 MiB of memory")
                .contains("task 'large' of framework 'web' holds 3 cpus, 900 MiB of memory");
        assertThat(answer.advice())
                .containsExactly(new Advice.FreeOnAgent(
                        agent.id(),
                        Resources.of(1.5, 452, 0),
                        List.of(new Advice.Holder(
                                new TaskKey(framework.id(), new TaskId("large")), "web", Resources.of(3, 900, 0)))));

        // when
        act(answer);

        // then
        assertThat(framework.offerOf(agent).resources().contains(wanted)).isTrue();
    }

    @Test
    void shouldSayWhatAnAgentIsTooSmallFor() {
        // given
        var framework = scene.framework("web");
        var agent = scene.agent("host");

        // when
        var answer = refusal(framework, agent, Resources.of(1, 4096, 0));

        // then
        assertThat(answer.sentence()).contains("1024 MiB of memory in total", "short by 3072 MiB of memory");
        assertThat(answer.advice().getFirst()).isInstanceOf(Advice.AskForLess.class);
    }

    @Test
    void shouldSayWhatAnAgentIsTooSmallForWhereSlicesAreTooLarge() {
        // given
        var large = OfferSlice.of(Resources.of(99, 64, 0), 1);
        var framework =
                new FakeFramework(scene, "web").on(OfferTerms.NONE.with(large)).subscribe();
        var agent = scene.agent("host");

        // when
        var answer = refusal(framework, agent, Resources.NONE);

        // then
        assertThat(answer.sentence()).contains("short by 95 cpus for the minimum offer size");
        assertThat(answer.advice().getFirst()).isInstanceOf(Advice.AskForLess.class);
    }

    @Test
    void shouldSayWhoTookAnAgentAway() {
        // given
        var framework = scene.framework("web");
        var agent = scene.agent("host");
        scene.submit(new Command.MarkAgentGone(new Ticket(7), agent.id()));

        // when
        var answer = refusal(framework, agent, Resources.NONE);

        // then
        assertThat(answer.sentence()).contains("was marked gone");
        assertThat(answer.advice()).isEmpty();
    }

    @Test
    void shouldNameTheQuotaAndNotTheOfferThatItCutSmall() {
        // given an offer of as much as the role may have
        var role = new Role("eng");
        scene.submit(new Command.SetQuotas(
                new Ticket(7),
                Map.of(role, new Quota(new TreeMap<>(), new TreeMap<>(Map.of("cpus", new Scalar(2_000))))),
                true));
        var framework = new FakeFramework(scene, "web").in("eng").subscribe();
        var agent = scene.agent("host");
        assertThat(framework.offerOf(agent).resources().units(Resources.CPUS)).isEqualTo(2);

        // when
        var answer = refusal(framework, agent, Resources.of(3, 100, 0));

        // then
        assertThat(answer.sentence()).contains("role 'eng' is limited to 2 cpus");
        assertThat(answer.advice()).containsExactly(new Advice.RaiseLimit(role, "cpus", new Scalar(1_000)));
    }

    @Test
    void shouldSayWhichAreNotThere() {
        // given
        var framework = scene.framework("web");
        var nowhere = new OfFramework(new FrameworkId("none"), Optional.empty());

        // when, then
        assertThat(scene.explain(new Question(nowhere, Optional.empty(), Resources.NONE)))
                .isEmpty();
        assertThat(scene.explain(new Question(
                        new OfFramework(framework.id(), Optional.empty()),
                        Optional.of(new AgentId("none")),
                        Resources.NONE)))
                .isEmpty();
        assertThat(scene.explain(new Question(
                        new Question.Subject.OfRole(new Role("nobody")), Optional.empty(), Resources.NONE)))
                .isEmpty();
        assertThat(scene.explain(new Question(
                                new Question.Subject.OfRole(Role.DEFAULT), Optional.empty(), Resources.NONE))
                        .orElseThrow()
                        .claimants())
                .hasSize(1);
    }

    @Test
    void shouldSayThatNobodyIsInARoleAndNameThoseBelowIt() {
        // given
        var guaranteed = new Quota(new TreeMap<>(Map.of("cpus", new Scalar(1_000))), new TreeMap<>());
        scene.submit(new Command.SetQuotas(new Ticket(7), Map.of(new Role("eng"), guaranteed), true));
        var question = new Question(new Question.Subject.OfRole(new Role("eng")), Optional.empty(), Resources.NONE);

        // when
        var nobody = scene.explain(question).orElseThrow();
        new FakeFramework(scene, "web").in("eng/web").subscribe();
        var below = scene.explain(question).orElseThrow();

        // then
        assertThat(nobody.claimants()).isEmpty();
        assertThat(nobody.nobody().orElseThrow().sentence())
                .startsWith("No framework is subscribed to role 'eng'")
                .contains("kept free");
        assertThat(nobody.nobody().orElseThrow().quotas()).hasSize(1);
        assertThat(below.claimants())
                .extracting(claimant -> claimant.claimant().role().value())
                .containsExactly("eng/web");
        assertThat(below.nobody()).isEmpty();
    }

    @Test
    void shouldListOnlySomeOfManyAndSayHowManyThereAre() {
        // given
        for (int i = 0; i < Explainer.CLAIMANTS_MAX + 2; i++) {
            scene.framework("p" + i);
        }
        for (int i = 0; i < Explainer.EXAMPLES_MAX + 2; i++) {
            scene.agent("host" + i);
        }

        // when
        var explanation = scene.explain(new Question(
                        new Question.Subject.OfRole(Role.DEFAULT), Optional.empty(), Resources.of(100, 0, 0)))
                .orElseThrow();

        // then
        assertThat(explanation.claimantsInAll()).isEqualTo(Explainer.CLAIMANTS_MAX + 2);
        assertThat(explanation.claimants()).hasSize(Explainer.CLAIMANTS_MAX);
        var tooSmall = explanation.claimants().getFirst().refusals().getFirst();
        assertThat(tooSmall.rule()).isEqualTo("agent-too-small");
        assertThat(tooSmall.agents().count()).isEqualTo(Explainer.EXAMPLES_MAX + 2);
        assertThat(tooSmall.agents().examples()).hasSize(Explainer.EXAMPLES_MAX);
    }

    private AgentAnswer refusal(FakeFramework framework, FakeAgent agent, Resources wanted) {
        var question = new Question(new OfFramework(framework.id(), Optional.empty()), Optional.of(agent.id()), wanted);
        return scene.explain(question)
                .orElseThrow()
                .claimants()
                .getFirst()
                .refusals()
                .getFirst()
                .agents()
                .examples()
                .getFirst();
    }

    /** The last of the frameworks, in the last of its roles, of the first agent. */
    private boolean follow(long seed, Resources wanted) {
        var framework = frameworks.getLast();
        var agent = agents.getFirst();
        frameworks.stream().filter(other -> other != framework).forEach(AdviceTest::quiet);
        if (framework.connected() && wanted.isEmpty()) {
            declineAll(framework, Duration.ofSeconds(90));
        }
        var down = scene.state().decided().maintenance().down();
        scene.submit(new Command.StopMaintenance(new Ticket(12), List.copyOf(down)));
        var trace = new ArrayList<String>();
        for (int step = 0; step < ADVICE_MAX; step++) {
            var known = scene.state().live().framework(framework.id());
            if (givenUp(agent) || removed(framework)) {
                return false;
            }
            if (known.isEmpty() || scene.state().agent(agent.id()).isEmpty()) {
                framework.subscribe();
                agent.register();
                if (scene.state().agent(agent.id()).isEmpty()) {
                    return false; // its machine was down: it ends the tasks that it kept, and is taken back after that
                }
                continue;
            }
            var role = known.get().info().roles().stream().max(Role.BY_TREE).orElseThrow();
            var others = new HashSet<>(known.get().info().roles());
            others.remove(role);
            if (!wanted.isEmpty() && !others.isEmpty() && framework.connected()) {
                framework.call(new Suppress(others)); // else it would take from itself
            }
            var question =
                    new Question(new OfFramework(framework.id(), Optional.of(role)), Optional.of(agent.id()), wanted);
            var offered = framework.offers().stream()
                    .filter(offer -> offer.agentId().equals(agent.id())
                            && offer.role().equals(role)
                            && offer.resources().flattened().contains(wanted))
                    .findFirst();
            if (offered.isPresent()) {
                launch(seed, framework, offered.get(), wanted);
                return true;
            }
            var refusal = scene.explain(question)
                    .orElseThrow()
                    .claimants()
                    .getFirst()
                    .refusals()
                    .getFirst();
            var answer = refusal.agents().examples().getFirst();
            assertThat(trace)
                    .as("seed %d: it was followed once already, and the same rule says no", seed)
                    .doesNotContain(refusal.rule() + answer);
            trace.add(refusal.rule() + answer);
            if (answer.advice().stream()
                    .anyMatch(advice -> advice instanceof Advice.Unreserve
                            || advice instanceof Advice.AskForLess
                            || advice instanceof Advice.AskForLargerOffers)) {
                return false; // configured on the agent, or said by the framework
            }
            assertThat(answer.advice())
                    .as("seed %d: %s", seed, answer.sentence())
                    .isNotEmpty();
            act(answer);
        }
        throw new AssertionError("Seed %d: no offer came of %s".formatted(seed, trace));
    }

    private void launch(long seed, FakeFramework framework, Offer offer, Resources wanted) {
        var all = offer.resources();
        var needed = wanted.isEmpty() ? all : all.find(wanted).orElseThrow();
        var task = NewTask.named("advised").on(offer.agentId()).with(needed).build();
        framework.accept(offer, task);
        assertThat(scene.state().agent(offer.agentId()).orElseThrow().tasks())
                .as("seed %d", seed)
                .containsKey(new TaskKey(framework.id(), task.taskId()));
    }

    /** Gone for ever, or not to be had back before all its tasks are over. */
    private boolean givenUp(FakeAgent agent) {
        return scene.state()
                .decided()
                .agent(agent.id())
                .filter(known -> known.gone() || known.draining())
                .isPresent();
    }

    private boolean removed(FakeFramework framework) {
        return scene.state()
                .decided()
                .plugin(framework.pluginId())
                .wanted()
                .filter(wanted -> wanted.standing() == WantedPlugin.Standing.REMOVED)
                .isPresent();
    }

    private static void quiet(FakeFramework framework) {
        if (framework.connected()) {
            framework.call(new Suppress(Set.of()));
            declineAll(framework, Duration.ofDays(1));
        }
    }

    private static void declineAll(FakeFramework framework, Duration refuse) {
        framework.call(new Decline(framework.offers().stream().map(Offer::id).toList(), new Filters(refuse)));
    }

    private void act(AgentAnswer answer) {
        answer.advice().forEach(advice -> {
            followed.add(advice.getClass().getSimpleName());
            switch (advice) {
                case Advice.Connect a -> find(a).subscribe();
                case Advice.Subscribe a -> throw new AssertionError(a.sentence());
                case Advice.Revive a -> frameworks.getLast().call(new Revive(Set.of(a.role())));
                case Advice.ReconnectAgent a -> agent(a.agentId()).register();
                case Advice.ReactivateAgent a -> scene.submit(new Command.ReactivateAgent(new Ticket(8), a.agentId()));
                case Advice.PassRule a -> throw new AssertionError(a.sentence());
                case Advice.AskForLess a -> throw new AssertionError(a.sentence());
                case Advice.WaitForReclaim a -> throw new AssertionError(a.sentence());
                case Advice.AskForLargerOffers a -> throw new AssertionError(a.sentence());
                case Advice.FreeOnAgent a ->
                    a.holders()
                            .forEach(holder -> agent(a.agentId())
                                    .says(
                                            holder.task().frameworkId(),
                                            holder.task().taskId(),
                                            TaskState.TASK_FINISHED));
                case Advice.AnswerOffer a ->
                    frameworks.stream()
                            .filter(framework -> framework.id().equals(a.frameworkId()))
                            .forEach(framework -> declineAll(framework, Duration.ofDays(1)));
                case Advice.WaitForTurn a -> throw new AssertionError(a.sentence());
                case Advice.WaitForAllocator a -> scene.advance(Duration.between(scene.now(), a.until()));
                case Advice.Unreserve a -> throw new AssertionError(a.sentence());
                case Advice.WaitUntil a -> scene.advance(Duration.between(scene.now(), a.until()));
                case Advice.RaiseLimit a -> quota(a.role(), a.resource(), 0, a.by());
                case Advice.LowerGuarantee a -> quota(a.role(), a.resource(), -a.by().thousandths(), new Scalar(0));
            }
        });
    }

    private FakeFramework find(Advice.Connect advice) {
        return frameworks.stream()
                .filter(framework -> framework.id().equals(advice.frameworkId()))
                .findFirst()
                .orElseThrow();
    }

    private FakeAgent agent(AgentId id) {
        return agents.stream()
                .filter(agent -> agent.admitted() && agent.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private void quota(Role role, String resource, long guaranteeBy, Scalar limitBy) {
        var quota = scene.state().decided().role(role).quota();
        SortedMap<String, Scalar> guarantees = new TreeMap<>(quota.guarantees());
        SortedMap<String, Scalar> limits = new TreeMap<>(quota.limits());
        guarantees.computeIfPresent(resource, (name, amount) -> new Scalar(amount.thousandths() + guaranteeBy));
        limits.computeIfPresent(resource, (name, amount) -> new Scalar(amount.thousandths() + limitBy.thousandths()));
        int before = scene.answers().size();
        scene.submit(new Command.SetQuotas(new Ticket(7), Map.of(role, new Quota(guarantees, limits)), true));
        assertThat(scene.answers().subList(before, scene.answers().size()))
                .hasAtLeastOneElementOfType(Effect.Confirm.class);
    }
}
