package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.Offer;
import io.moorage.api.OfferTerms;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Advice;
import io.moorage.engine.explain.ClaimantExplanation;
import io.moorage.engine.explain.Question;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RevocableOffersTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final OfferTerms IDLE = OfferTerms.NONE.with(OfferTerms.Revocable.IDLE);

    private final Scene scene = new Scene();
    private final FakeAgent agent = new FakeAgent(scene, "a").register();
    private int tasks;

    @Test
    void shouldOfferAMesosFrameworkOnlyWhatIsReclaimed() {
        // given
        service(3, 512);
        var mesos = mesos("mesos");
        assertThat(revocable(mesos)).isEqualTo(Resources.NONE);

        // when
        estimate(Resources.of(3, 512, 0), Resources.of(2, 256, 0));

        // then
        assertThat(revocable(mesos)).isEqualTo(Resources.of(2, 256, 0));
    }

    @Test
    void shouldNotOfferReclaimedResourcesTwiceWhileOthersAreFree() {
        // given
        service(2, 512);
        estimate(Resources.of(2, 512, 0), Resources.of(1, 256, 0));
        var mesos = mesos("mesos");

        // when
        launch(mesos, Resources.of(1, 256, 0).asRevocable());

        // then
        assertThat(revocable(mesos)).isEqualTo(Resources.NONE);
    }

    @Test
    void shouldOfferFreeAndReclaimedResourcesToARoleThatTakesIdleOnes() {
        // given
        service(3, 512);
        estimate(Resources.of(3, 512, 0), Resources.of(2, 256, 0));

        // when
        var batch = batch("batch");

        // then
        assertThat(batch.offers()).hasSize(1);
        assertThat(revocable(batch)).isEqualTo(Resources.of(3, 768, 1024));
    }

    @Test
    void shouldOfferNothingRevocableToOtherFrameworks() {
        // given
        service(3, 512);
        estimate(Resources.of(3, 512, 0), Resources.of(2, 256, 0));

        // when
        var plain = new FakeFramework(scene, "plain").subscribe();

        // then
        assertThat(plain.offers())
                .isNotEmpty()
                .noneMatch(offer -> offer.resources().anyRevocable());
    }

    @Test
    void shouldOfferTheWholeAgentForRegularTasksWhileRevocableOnesFillIt() {
        // given
        var batch = batch("batch");
        launch(batch, Resources.of(4, 1024, 1024).asRevocable());
        suppress(batch);

        // when
        var service = new FakeFramework(scene, "service").subscribe();

        // then
        assertThat(service.offerOf(agent).resources()).isEqualTo(agent.resources());
    }

    @Test
    void shouldRescindAnOfferWhenTheEstimateFalls() {
        // given
        service(4, 1024);
        estimate(Resources.of(4, 1024, 0), Resources.of(3, 512, 0));
        var mesos = mesos("mesos");

        // when
        estimate(Resources.of(4, 1024, 0), Resources.of(1, 512, 0));

        // then
        assertThat(mesos.heard(SchedulerEvent.Rescind.class)).hasSize(1);
        assertThat(revocable(mesos)).isEqualTo(Resources.of(1, 512, 0));
    }

    @Test
    void shouldRescindFreeResourcesThatARegularTaskTakes() {
        // given
        var service = new FakeFramework(scene, "service").subscribe();
        var batch = batch("batch");
        assertThat(revocable(batch).units(Resources.CPUS)).isEqualTo(4);

        // when
        launch(service, Resources.of(3, 512, 0));

        // then
        assertThat(revocable(batch).units(Resources.CPUS)).isEqualTo(1);
    }

    @Test
    void shouldNotCountAnEndedTaskAsBothFreeAndReclaimed() {
        // given
        var service = service(4, 1024);
        estimate(Resources.of(4, 1024, 0), Resources.of(3, 512, 0));

        // when
        agent.says(service.id(), new TaskId("t1"), TaskState.TASK_FINISHED);

        // then
        assertThat(revocable(batch("batch"))).isEqualTo(Resources.of(4, 1024, 1024));
    }

    @Test
    void shouldRespectAFilterUntilMoreIsReclaimed() {
        // given
        service(4, 1024);
        estimate(Resources.of(4, 1024, 0), Resources.of(2, 512, 0));
        var mesos = mesos("mesos");
        mesos.decline(mesos.offerOf(agent), LONG);

        // when
        estimate(Resources.of(4, 1024, 0), Resources.of(1, 512, 0));
        assertThat(mesos.offers()).isEmpty();
        estimate(Resources.of(4, 1024, 0), Resources.of(3, 512, 0));

        // then
        assertThat(revocable(mesos).units(Resources.CPUS)).isEqualTo(3);
        assertThat(mesos.offerOf(agent).resources().ports().count()).isEqualTo(50);
    }

    @Test
    void shouldDivideAnAgentBetweenWaitingRoles() {
        // given
        service(4, 1024);
        var one = mesos("one");
        var other = mesos("other");

        // when
        estimate(Resources.of(4, 1024, 0), Resources.of(3, 512, 0));

        // then
        assertThat(revocable(one)).isEqualTo(revocable(other)).isEqualTo(Resources.of(1.5, 256, 0));
    }

    @Test
    void shouldOfferTheWholeAfterBothRolesDeclinedAPart() {
        // given
        service(4, 1024);
        var all = List.of(mesos("one"), mesos("other"));
        estimate(Resources.of(4, 1024, 0), Resources.of(3, 512, 0));

        // when
        for (int round = 0; round < 4; round++) {
            all.forEach(framework -> framework.offers().stream()
                    .filter(offer -> offer.resources().scalars().units(Resources.CPUS) < 3)
                    .forEach(offer -> framework.decline(offer, LONG)));
        }

        // then
        assertThat(all.stream().map(framework -> revocable(framework).units(Resources.CPUS)))
                .containsExactlyInAnyOrder(3.0, 0.0);
    }

    @Test
    void shouldServeTheRoleWithTheSmallerRevocableShareFirst() {
        // given
        service(4, 1024);
        estimate(Resources.of(4, 1024, 0), Resources.of(2, 256, 0));
        var first = mesos("first");
        launch(first, Resources.of(2, 256, 0).asRevocable());
        var second = mesos("second");

        // when
        estimate(Resources.of(4, 1024, 0), Resources.of(3, 512, 0));

        // then
        assertThat(revocable(first)).isEqualTo(Resources.NONE);
        assertThat(revocable(second)).isEqualTo(Resources.of(1, 256, 0));
    }

    @Test
    void shouldCountIdleResourcesTowardsTheLimitButNotThoseOfMesosFrameworks() {
        // given
        service(4, 1024);
        estimate(Resources.of(4, 1024, 0), Resources.of(3, 512, 0));
        limit("eng", 1);

        // when
        var batch = batch("eng/batch");
        assertThat(revocable(batch).units(Resources.CPUS)).isEqualTo(1);
        launch(batch, Resources.of(1, 64, 0).asRevocable());
        assertThat(revocable(batch).units(Resources.CPUS)).isZero();
        suppress(batch);

        // then
        assertThat(revocable(mesos("eng/mesos")).units(Resources.CPUS)).isEqualTo(2);
    }

    @Test
    void shouldEvictTheYoungestRevocableTaskWhenRegularWorkNeedsTheLimit() {
        // given
        limit("eng", 2);
        var batch = batch("eng");
        launch(batch, Resources.of(1, 64, 0).asRevocable());
        scene.advance(Duration.ofSeconds(1));
        var youngest = launch(batch, Resources.of(1, 64, 0).asRevocable());
        suppress(batch);
        var service = new FakeFramework(scene, "service").in("eng").subscribe();
        assertThat(agent.heard(ToAgent.Kill.class)).isEmpty();

        // when
        launch(service, Resources.of(1, 64, 0));
        agent.says(batch.id(), youngest, TaskState.TASK_KILLED);

        // then
        assertThat(agent.heard(ToAgent.Kill.class))
                .extracting(ToAgent.Kill::taskId)
                .containsExactly(youngest);
        assertThat(batch.statuses(youngest.value()).getLast().preempted()).isTrue();
    }

    @Test
    void shouldCheckTheLimitWhenAFrameworkAsksForIdleResourcesAgain() {
        // given: a restarted framework subscribes without its terms
        var batch = batch("eng");
        var task = launch(batch, Resources.of(2, 64, 0).asRevocable());
        var info = scene.state().live().framework(batch.id()).orElseThrow().info();
        batch.call(new SchedulerCall.UpdateFramework(info.with(Map.<Role, OfferTerms>of())));
        limit("eng", 1);
        assertThat(agent.heard(ToAgent.Kill.class)).isEmpty();

        // when
        batch.call(new SchedulerCall.UpdateFramework(info));

        // then
        assertThat(agent.heard(ToAgent.Kill.class))
                .extracting(ToAgent.Kill::taskId)
                .containsExactly(task);
    }

    @Test
    void shouldKeepRevocableOffersWhenAFrameworkIsUpdated() {
        // given
        var batch = batch("eng");
        var info = scene.state().live().framework(batch.id()).orElseThrow().info();

        // when
        batch.call(new SchedulerCall.UpdateFramework(info));

        // then
        assertThat(batch.heard(SchedulerEvent.Rescind.class)).isEmpty();
        assertThat(revocable(batch).units(Resources.CPUS)).isEqualTo(4);
    }

    @Test
    void shouldSpareAYoungTaskIfAnOlderOneMustGoAnyway() {
        // given
        var batch = batch("eng");
        var large = launch(batch, Resources.of(2, 64, 0).asRevocable());
        scene.advance(Duration.ofSeconds(1));
        launch(batch, Resources.of(0.5, 64, 0).asRevocable());

        // when
        limit("eng", 1);

        // then
        assertThat(agent.heard(ToAgent.Kill.class))
                .extracting(ToAgent.Kill::taskId)
                .containsExactly(large);
    }

    @Test
    void shouldKeepEstimatesOutOfTheRegistry() {
        service(4, 1024);
        var decided = scene.state().decided();

        estimate(Resources.of(4, 1024, 0), Resources.of(3, 512, 0));

        assertThat(scene.state().decided()).isEqualTo(decided);
    }

    @Test
    void shouldExplainWhyARevocableTaskWaits() {
        // given
        service(4, 1024);
        var batch = batch("eng");
        assertThat(blockingRule(batch)).containsExactly("too-little-idle");

        // when
        estimate(Resources.of(4, 1024, 0), Resources.of(3, 512, 0));
        assertThat(blockingRule(batch)).isEmpty();
        limit("eng", 1);

        // then
        assertThat(blockingRule(batch)).containsExactly("quota-limit");
    }

    @Test
    void shouldOfferNotEvenFreeResourcesAsRevocableWhileAnAgentPauses() {
        service(1, 256);
        var batch = batch("eng");
        var estimate = new ReclaimEstimate(Resources.of(1, 256, 0), Resources.NONE, Optional.empty(), List.of(), false);
        assertThat(revocable(batch).units("mem")).isEqualTo(768);

        report(estimate.withPaused(true));
        assertThat(revocable(batch)).isEqualTo(Resources.NONE);
        assertThat(explained(batch)).singleElement().asString().endsWith("until its memory use has settled");

        batch.offers().forEach(offer -> batch.decline(offer, LONG));
        report(estimate);
        assertThat(revocable(batch).units("mem")).isEqualTo(768);
    }

    @Test
    void shouldNameWhatIsHeldBackAndAdviseOnlyOnTheResourceThatIsShort() {
        var all = Resources.of(4, 1024, 0);
        service(4, 1024);
        var batch = batch("eng");
        var until = Instant.parse("2030-01-01T00:00:00Z");
        var warmUp = List.of(new ReclaimEstimate.Withheld(Resources.of(1, 900, 0), "the warm-up", until));

        report(new ReclaimEstimate(all, Resources.of(3, 0, 0), Optional.empty(), warmUp, false));
        assertThat(explained(batch))
                .satisfiesExactly(
                        why -> assertThat(why)
                                .contains("it holds back 900 MiB of memory for the warm-up until " + until)
                                .doesNotContain("cpus"),
                        advice -> assertThat(advice).startsWith("wait until " + until));

        estimate(all, Resources.of(3, 0, 0));
        assertThat(explained(batch)).as("no smaller request would fit").hasSize(1);
        estimate(all, Resources.of(3, 40, 0));
        assertThat(explained(batch).getLast()).startsWith("request at most 40 MiB of memory to fit");
    }

    private void report(ReclaimEstimate estimate) {
        scene.submit(new Command.AgentEstimated(agent.id(), agent.session(), estimate));
    }

    /** Returns the cause, followed by the advice. */
    private List<String> explained(FakeFramework framework) {
        var answer = refusals(framework).getFirst().agents().examples().getFirst();
        return Stream.concat(
                        Stream.of(answer.sentence()), answer.advice().stream().map(Advice::sentence))
                .toList();
    }

    private List<String> blockingRule(FakeFramework framework) {
        return refusals(framework).stream()
                .map(ClaimantExplanation.Refusal::rule)
                .toList();
    }

    private List<ClaimantExplanation.Refusal> refusals(FakeFramework framework) {
        var subject = new Question.Subject.OfFramework(framework.id(), Optional.empty());
        var question =
                new Question(subject, Optional.empty(), Resources.of(2, 64, 0).asRevocable());
        return scene.explain(question).orElseThrow().claimants().getFirst().refusals();
    }

    private FakeFramework service(double cpus, double mem) {
        var service = new FakeFramework(scene, "service").subscribe();
        launch(service, Resources.of(cpus, mem, 0));
        suppress(service);
        return service;
    }

    private FakeFramework mesos(String role) {
        return new FakeFramework(scene, role.replace('/', '-'))
                .in(role)
                .capableOf(FrameworkCapability.REVOCABLE_RESOURCES)
                .subscribe();
    }

    private FakeFramework batch(String role) {
        return new FakeFramework(scene, role.replace('/', '-'))
                .in(role)
                .on(IDLE)
                .subscribe();
    }

    private void suppress(FakeFramework framework) {
        framework.call(new SchedulerCall.Suppress(Set.of()));
        framework.offers().forEach(offer -> framework.decline(offer, LONG));
    }

    private TaskId launch(FakeFramework framework, Resources resources) {
        var offers = framework.offers();
        var task = NewTask.named("t" + ++tasks).on(offers.getFirst()).build().with(resources);
        framework.accept(offers.stream().map(Offer::id).toList(), Filters.NONE, task);
        agent.says(framework.id(), task.taskId(), TaskState.TASK_RUNNING);
        assertThat(framework.statesOf(task.taskId().value())).containsExactly(TaskState.TASK_RUNNING);
        return task.taskId();
    }

    private void estimate(Resources requested, Resources reclaimed) {
        report(new ReclaimEstimate(requested, reclaimed, Optional.empty(), List.of(), false));
    }

    private void limit(String role, double cpus) {
        var limits = new TreeMap<>(Map.of(Resources.CPUS, Value.Scalar.of(cpus)));
        scene.submit(
                new Command.SetQuotas(new Ticket(1), Map.of(new Role(role), new Quota(new TreeMap<>(), limits)), true));
    }

    private static Resources revocable(FakeFramework framework) {
        return Resources.sum(framework.offers().stream()
                .map(offer -> offer.resources().revocable().scalars())
                .toList());
    }
}
