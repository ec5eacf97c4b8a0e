package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Filters;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.scene.Team;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A terminated task's resources wait for its replacement. */
class ReplacementHoldsTest {
    private final Pool pool = new Pool(1, EngineConfig.DEFAULT);
    private final Team web = pool.team("web", SharingLabels.HOLD_SECONDS, "30");
    private final Team spark = pool.team("spark").withoutDemand();

    /** The service has most of the agent, so the allocator prefers the other framework. */
    private Team.Job start() {
        var service = web.submit("service", 1, 3);
        pool.run(1);
        spark.submit("executors", 1, 100);
        pool.run(1);
        assertThat(spark.cpus()).isEqualTo(1);
        return service;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepThePlaceThroughABackoff(boolean reportsDemand) {
        if (!reportsDemand) {
            web.withoutDemand();
        }
        start().crash(Optional.of(Duration.ofSeconds(10)));

        pool.run(12);

        assertThat(web.cpus()).isEqualTo(3);
        assertThat(pool.scene().leadership().sharing().holds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"TASK_FINISHED, 0", "TASK_FAILED, 1"})
    void shouldHoldThePlaceOfAnInitContainerOnlyIfItFails(TaskState end, int holds) {
        var scene = new Scene();
        var agent = scene.agent("host").register();
        var framework = new FakeFramework(scene, "pods")
                .labelled(SharingLabels.HOLD_SECONDS, "30")
                .subscribe();
        var offer = framework.offerOf(agent);
        var tasks = Stream.of("init", "main")
                .map(kind -> NewTask.named(kind).on(offer).build().toBuilder()
                        .labels(new TreeMap<>(Map.of(GroupMemberKind.LABEL, kind)))
                        .build())
                .toList();
        var group = new SchedulerCall.LaunchGroup(ExecutorInfo.builtIn(new ExecutorId("pod"), Resources.NONE), tasks);
        framework.call(new SchedulerCall.Accept(List.of(offer.id()), List.of(group), Filters.DEFAULT));

        agent.says(framework.id(), new TaskId("init"), end);

        assertThat(scene.leadership().sharing().holds()).hasSize(holds);
    }

    @Test
    void shouldFreeThePlaceAtOnceIfNoReplacementIsComing() {
        start().crash(Optional.empty());

        pool.run(0.25);

        assertThat(spark.cpus()).isEqualTo(2);
    }

    @Test
    void shouldFreeThePlaceAtOnceIfTheBackoffOutlastsTheHold() {
        start().crash(Optional.of(Duration.ofMinutes(5)));

        pool.run(0.25);

        assertThat(spark.cpus()).isEqualTo(2);
    }

    @Test
    void shouldFreeThePlaceOfAFrameworkWithoutDemandWhenItsTimeIsUp() {
        web.withoutDemand();
        start().crash(Optional.empty());

        pool.run(29);
        assertThat(spark.cpus()).isEqualTo(1);
        pool.run(2);

        assertThat(spark.cpus()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tenant", "tenant/web"})
    void shouldHoldNoMoreThanTheQuotaLimit(String limited) {
        pool.limit(limited, 1);
        var tenant = pool.team("tenant/web", SharingLabels.HOLD_SECONDS, "30");
        for (int round = 0; round < 3; round++) {
            var job = tenant.submit("job" + round, 1, 1);
            pool.run(1);
            job.crash(Optional.of(Duration.ofSeconds(25)));
        }
        spark.submit("executors", 1, 100);

        pool.run(1);

        assertThat(spark.cpus()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 0"})
    void shouldOfferOnlyItsOwnPlaceOnAnAgentThatIsHeldForAStarvedRole(double cpus, int offers) {
        // given a victim that is slow to exit, because the teams no longer react
        var full = new Pool(1, EngineConfig.DEFAULT.preemptingAfter(Duration.ofSeconds(1)));
        full.addGpus(1); // No team may use this agent, but its CPUs cover the guarantee, so quota prevents no offer.
        var team = full.team("web", SharingLabels.HOLD_SECONDS, "30");
        var service = team.submit("service", 1, 1);
        full.team("low").submit("filler", 1, 2);
        full.run(2);
        full.priority("low", -1, true);
        full.guarantee("shop", 2);
        full.team("shop");
        Runnable wait =
                () -> IntStream.range(0, 20).forEach(step -> full.scene().advance(Duration.ofMillis(250)));
        wait.run();
        assertThat(full.scene().state().decided().killIntents()).hasSize(1);

        // when
        var replaced = service.tasks();
        service.crash(Optional.of(Duration.ofSeconds(1)));
        var shapes = List.of(Shape.of(Resources.of(cpus, 32, 0), 1));
        var demand = new Demand(
                "service", new Role("web"), shapes, false, 0, full.scene().now(), Optional.empty(), replaced);
        team.framework().call(new SchedulerCall.ReportDemand(List.of(demand), List.of(), false));
        wait.run();

        // then
        assertThat(team.framework().offers()).hasSize(offers);
    }

    @Test
    void shouldFreeThePlaceWhenTheFrameworkStops() {
        start().crash(Optional.of(Duration.ofSeconds(10)));

        web.framework().stop();

        assertThat(spark.framework().offers())
                .anyMatch(offer -> offer.resources().units(Resources.CPUS) == 1);
    }
}
