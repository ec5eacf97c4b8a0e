package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.OfferTerms;
import io.moorage.api.Resources;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.explain.Question;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large revocable work waits behind a stream of small tasks. Each agent has 4 CPUs. */
@Tag("slow")
class RevocableHoldsTest {
    private static final Resources AGENT = Resources.of(4, 4096, 0);

    private Pool pool = new Pool(0, EngineConfig.DEFAULT);
    private final FakeAgent agent = pool.addLending(AGENT);
    private Team busy = pool.revocableTeam("a");
    private final Team other = pool.revocableTeam("b");

    @Test
    void shouldStartAnotherRolesLargeTaskWithoutAnEviction() {
        stream(20);
        var large = large(other).running(5);

        pool.run(59);
        assertThat(large.starts()).isEmpty();
        assertThat(held(large)).isEmpty();

        pool.run(35);
        assertThat(large.starts()).hasSize(1);
        assertThat(busy.stopped()).isZero();
        assertThat(busy.cpus()).isEqualTo(4);
    }

    @Test
    void shouldStartALargeTaskWithAHigherPriorityInTheSameRole() {
        stream(20);
        var large = large(busy).withPriority(1);

        pool.run(85);

        assertThat(large.starts()).hasSize(1);
    }

    @Test
    void shouldStartAGang() {
        stream(20);
        var gang = other.submit("gang", 1, 3).revocable().together();

        pool.run(85);

        assertThat(gang.starts()).hasSize(3);
    }

    @Test
    void shouldHoldNothingForWorkBehindAnEarlierJobOfItsFramework() {
        stream(20);

        assertNeverHeld(large(busy));
    }

    @Test
    void shouldHoldNothingForWorkAboveItsLimit() {
        pool.limit("b", 3);
        stream(20);

        assertNeverHeld(large(other));
    }

    @Test
    void shouldHoldNothingForARoleThatRunsItsShare() {
        pool.addLending(AGENT);
        var large = other.submit("large", 4, 1).revocable();
        pool.run(1);
        assertThat(large.starts()).hasSize(1);
        stream(20);

        assertNeverHeld(other.submit("more", 4, 1).revocable());
    }

    @Test
    void shouldNotWaitForATaskThatIsNotExpectedToFinish() {
        var engine = pool.team("c");
        engine.framework()
                .on(OfferTerms.NONE.with(OfferTerms.Revocable.IDLE_ONLY))
                .update();
        engine.submit("worker", 1, 1).revocable();
        pool.run(1);
        stream(20);

        assertNeverHeld(large(other));
    }

    @Test
    void shouldSkipWorkThatFitsNoAgent() {
        stream(20);
        other.submit("huge", 5, 1).revocable();
        var large = large(other);

        pool.run(85);

        assertThat(large.starts()).hasSize(1);
    }

    @Test
    void shouldHoldOnlyOneAgentAndMoveWhenThatIsLost() {
        var second = pool.addLending(AGENT);
        stream(48);
        var large = large(other);
        pool.run(62);
        assertThat(held(large)).hasSize(1);
        var order = held(large).contains(agent.id()) ? List.of(agent, second) : List.of(second, agent);

        order.getFirst().closeLink();
        pool.run(2);

        assertThat(held(large)).containsExactly(order.getLast().id());
    }

    @Test
    void shouldLendAgainWhenTheWorkIsCancelled() {
        halfCollected().becomeIdle();

        pool.run(3);

        assertThat(busy.cpus()).isEqualTo(4);
    }

    @Test
    void shouldLendAgainWhenARegularTaskTakesTheRoom() {
        var large = halfCollected();

        var service = pool.team("web").submit("service", 1, 1);
        pool.run(3);

        assertThat(service.starts()).hasSize(1);
        assertThat(held(large)).isEmpty();
        assertThat(busy.cpus()).isEqualTo(3);

        service.crash(Optional.empty());
        pool.run(10);
        assertThat(held(large)).as("during the pause").isEmpty();
        pool.run(20);
        assertThat(held(large)).isNotEmpty();
    }

    @Test
    void shouldLendAgainAfterTheExpiryAndThenHoldForLonger() {
        stream(100);
        var large = large(other);

        pool.run(130);
        assertThat(large.starts()).isEmpty();
        assertThat(busy.cpus()).isEqualTo(4);

        pool.run(160);
        assertThat(large.starts()).hasSize(1);
    }

    @Test
    void shouldPauseAfterTheWorkLeftItsRoomUnused() {
        stream(20);
        var large = large(other).fussy();
        pool.run(62);
        assertThat(held(large)).isNotEmpty();

        pool.run(30);

        assertNeverHeld(large);
        assertThat(busy.cpus()).isEqualTo(4);
    }

    @Test
    void shouldServeTwoRolesThatNeedTheSameAgentInTurn() {
        stream(20);
        var one = large(other).running(5);
        var two = large(pool.revocableTeam("c")).running(5);
        pool.run(62);
        assertThat(held(one).size() + held(two).size()).isEqualTo(1);

        pool.run(60);

        assertThat(List.of(one.starts().size(), two.starts().size())).containsOnly(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldGiveWayToARoleWhoseFairShareIsEnforced(int cpus) {
        enforceFairShares(1);
        stream(120);
        var large = large(busy).withPriority(1);
        pool.run(92);
        assertThat(held(large)).isNotEmpty();

        var late = pool.revocableTeam("b").submit("late", cpus, 1).revocable();
        pool.run(7);

        assertThat(late.starts()).hasSize(1);
    }

    @Test
    void shouldKeepHoldingIfAnEvictionElsewhereServesTheOtherRole() {
        enforceFairShares(2);
        stream(160);
        var large = large(busy).withPriority(1);
        pool.run(65);
        var agents = held(large);
        assertThat(agents).hasSize(1);

        var late = pool.revocableTeam("b").submit("late", 2, 1).revocable();
        pool.run(7);

        assertThat(late.starts()).hasSize(1);
        assertThat(held(large)).isEqualTo(agents);
    }

    @Test
    void shouldNotGiveWayToTheRoleThatOvertookIt() {
        enforceFairShares(1);
        stream(40);
        var large = large(pool.revocableTeam("b"));

        pool.run(105);

        assertThat(large.starts()).hasSize(1);
    }

    @Test
    void shouldNotGiveWayToThatRoleWhileItsOwnSmallTaskRuns() {
        enforceFairShares(1);
        var waiting = pool.revocableTeam("b");
        busy.submit("small", 1, 1000).revocable().running(10);
        pool.run(1);
        var large = large(waiting);
        waiting.submit("later", 1, 1).revocable().running(110);

        pool.run(125);

        assertThat(large.starts()).hasSize(1);
    }

    @Test
    void shouldGiveWayToANewRoleAlsoIfItsOwnRoleRunsNothing() {
        enforceFairShares(1);
        stream(120);
        var large = large(pool.revocableTeam("b"));
        pool.run(92);
        assertThat(held(large)).isNotEmpty();

        var late = pool.revocableTeam("c").submit("late", 1, 1).revocable();
        pool.run(7);

        assertThat(late.starts()).hasSize(1);
    }

    @Test
    void shouldExplainAHoldToTheWorkThatItBlocks() {
        halfCollected();

        var subject = new Question.Subject.OfFramework(busy.framework().id(), Optional.empty());
        var question =
                new Question(subject, Optional.empty(), Resources.of(1, 64, 0).asRevocable());
        var refusals = pool.scene()
                .explain(question)
                .orElseThrow()
                .claimants()
                .getFirst()
                .refusals();

        assertThat(refusals.getFirst().agents().examples().getFirst().sentence())
                .endsWith("is collecting idle resources for waiting work of role 'b'");
    }

    private void enforceFairShares(int agents) {
        pool = new Pool(0, EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(3)));
        for (int i = 0; i < agents; i++) {
            pool.addLending(AGENT);
        }
        busy = pool.revocableTeam("a");
    }

    /** Fills the agents with an endless array whose tasks finish at different times. */
    private void stream(int seconds) {
        int count = 4 * pool.agents().size();
        for (int i = 1; i <= count; i++) {
            busy.submit("first" + i, 1, 1).revocable().running((long) seconds * i / count);
        }
        busy.submit("small", 1, 1000).revocable().running(seconds);
        pool.run(1);
    }

    private static Team.Job large(Team team) {
        return team.submit("large", 4, 1).revocable();
    }

    private Team.Job halfCollected() {
        stream(40);
        var large = large(other);
        pool.run(84);
        assertThat(held(large)).containsExactly(agent.id());
        assertThat(busy.cpus()).isEqualTo(2);
        return large;
    }

    private void assertNeverHeld(Team.Job job) {
        for (int second = 0; second < 90; second++) {
            pool.run(1);
            assertThat(held(job)).isEmpty();
        }
        assertThat(job.starts()).isEmpty();
    }

    private static List<AgentId> held(Team.Job job) {
        return job.remedy()
                .filter(remedy -> remedy.kind() == Remedy.Kind.HOLDING)
                .map(Remedy::agents)
                .orElse(List.of());
    }
}
