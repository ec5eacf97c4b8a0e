package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.endpoints.ProcessLog;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links that go wrong are closed with a sentence; files of sandboxes are read through those that do not. */
@Tag("slow")
class AgentLinkTest {
    /** After which a silent agent has missed all pings that it may miss. */
    private static final Duration PINGS_TIME = RunningMaster.SHORT_PINGS
            .agentLinks()
            .pingInterval()
            .multipliedBy(RunningMaster.SHORT_PINGS.agentLinks().pingsMissedMax());

    private final TestFramework framework = new TestFramework("one")
            .answering(delivery -> delivery.event() instanceof SchedulerEvent.Offers offers
                    ? TestFramework.launch(offers, "task-1", Resources.of(1, 128, 10))
                    : Batch.NOTHING);
    private RunningMaster master;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        master = RunningMaster.start(
                RunningMaster.config(data, Map.of("one", framework)).withLimits(RunningMaster.SHORT_PINGS));
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldReportAnAgentsWrongClockUntilItIsCorrected() {
        var operator = Asker.nobody(master);
        var problems = "/moorage/v1/lists/problems?type=clock";
        try (var agent = FakeAgent.registered(master.port(), "host-1", Resources.of(1, 128, 10))) {
            agent.clockAheadMillis = Optional.of(-3_600_000L);
            Await.eventually(
                    "the clock is a problem",
                    () -> operator.json(problems).encode().contains("agent 'host-1' is 3600 s behind"));

            agent.clockAheadMillis = Optional.of(0L);
            Await.eventually(
                    "the problem ends",
                    () -> operator.json(problems).getJsonArray("items").isEmpty());
        }
    }

    @Test
    void shouldCloseALinkThatSendsAMalformedFrame() {
        // given
        var agent = FakeAgent.silent(master.port());

        // when
        agent.sayRaw("nonsense".getBytes(StandardCharsets.US_ASCII));

        // then
        assertThat(agent.closed).succeedsWithin(10, TimeUnit.SECONDS).asString().contains("Malformed frame");
    }

    @Test
    void shouldRejectAnAgentBeforeThePreviousReleaseWithoutStoppingIt() {
        // when
        var agent = FakeAgent.advertising(master.port(), "old", "capabilities", "bundles");

        // then
        var error = "Agent 'old' runs a release before 0.5. Upgrade it to 0.5 first.";
        assertThat(agent.await(ToAgent.Refused.class)).isEqualTo(new ToAgent.Refused(error, false));
        assertThat(agent.closed).succeedsWithin(10, TimeUnit.SECONDS).asString().contains(error);
        assertThat(agent.agentId).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 17})
    void shouldCloseALinkWhoseFrameIsTooLarge(int pieces) {
        // given
        var agent = FakeAgent.registered(master.port(), "host-1", Resources.of(1, 128, 10));
        var piece = new byte[LinkProtocol.FRAME_BYTES_MAX / pieces + 1];

        // when
        try {
            for (int sent = 1; sent <= pieces; sent++) {
                agent.sayRaw(piece, sent == pieces);
            }
        } catch (CompletionException closedWhileItSpoke) {
            // as it should be
        }

        // then
        assertThat(agent.closed).succeedsWithin(10, TimeUnit.SECONDS);
        Await.eventually(
                "the master takes the agent for away",
                () -> !master.agent("host-1").getBoolean("connected"));
    }

    @Test
    void shouldSplitALaunchThatExceedsAFrameAndFailOnlyATaskThatNeverFits() {
        // given
        var half = "x".repeat(LinkProtocol.FRAME_BYTES_MAX / 2);
        var commands = Map.of("first", half, "second", half, "huge", half + half);
        framework.answering(delivery -> {
            if (!(delivery.event() instanceof SchedulerEvent.Offers(var offers))) {
                return Batch.NOTHING;
            }
            framework.answering(later -> Batch.NOTHING);
            var offer = offers.getFirst();
            var tasks = commands.entrySet().stream()
                    .map(task ->
                            TestFramework.task(task.getKey(), offer.agentId(), Resources.of(1, 32, 0), task.getValue()))
                    .toList();
            return Batch.of(new SchedulerCall.Accept(
                    List.of(offer.id()), List.of(new SchedulerCall.Launch(tasks)), Filters.NONE));
        });

        // when
        var agent = FakeAgent.registered(master.port(), "host-1", Resources.of(3, 128, 10));

        // then
        assertThat(framework.awaitUpdate("huge", TaskState.TASK_ERROR).status().message())
                .contains("its description has", "limit 16777216");
        framework.awaitUpdates(TaskState.TASK_RUNNING, "first", "second");
        assertThat(agent.closed).isNotDone();
    }

    @Test
    void shouldCloseALinkThatIsSilent() {
        // given
        var agent = FakeAgent.registered(master.port(), "host-1", Resources.of(1, 128, 10));

        // when
        agent.answersPings = false;

        // then
        assertThat(agent.closed).succeedsWithin(15, TimeUnit.SECONDS).asString().contains("missed 15 pings");
        Await.eventually("it is not connected", () -> !master.agent("host-1").getBoolean("connected"));
    }

    @Test
    void shouldTakeAnAgentForAwayThatDoesNotHearThatItsLinkIsClosed() {
        // given
        var agent = FakeAgent.registered(master.port(), "host-1", Resources.of(1, 128, 10));

        // when
        agent.dead = true;

        // then
        Await.eventually(
                "it is not connected once it has missed its pings",
                PINGS_TIME.plusSeconds(5),
                () -> !master.agent("host-1").getBoolean("connected"));
    }

    @Test
    void shouldCountFromTheLastSignOfLifeForHowLongASilentAgentIsAway() {
        // given
        var agent = FakeAgent.registered(master.port(), "host-1", Resources.of(1, 128, 10));
        framework.awaitUpdate("task-1", TaskState.TASK_RUNNING);

        // when
        agent.dead = true;

        // then
        var told = framework.awaitUpdate("task-1", TaskState.TASK_LOST).status();
        assertThat(RunningMaster.SHORT_PINGS.engine().agentAwayMax()).isLessThan(PINGS_TIME);
        assertThat(told.message())
                .as("from when its link was closed it would be less")
                .containsPattern("not responded for (?!2 )\\d+ s");
    }

    @Test
    void shouldWarnOnceThatAnAgentIsUnreachable(@TempDir Path directory) throws IOException {
        try (var log = ProcessLog.into(directory.resolve("master.log"))) {
            // given
            var agent = FakeAgent.registered(master.port(), "lost-host", Resources.of(1, 128, 10));
            framework.awaitUpdate("task-1", TaskState.TASK_RUNNING);

            // when
            agent.close();
            framework.awaitUpdate("task-1", TaskState.TASK_LOST);
            master.close();

            // then
            assertThat(Files.readAllLines(log.file().orElseThrow()))
                    .filteredOn(line -> line.contains("WARN") && line.contains("lost-host"))
                    .singleElement()
                    .asString()
                    .contains("marked unreachable", "moor mark-gone");
        }
    }

    @Test
    void shouldReadListAndFollowFilesOfASandbox() {
        // given
        var agent = FakeAgent.registered(master.port(), "host-1", Resources.of(1, 128, 10));
        framework.awaitUpdate("task-1", TaskState.TASK_RUNNING);
        var id = master.framework("one").getString("id");
        var base = "/moorage/v1/tasks/%s/task-1/".formatted(id);
        agent.files.put("stdout", "hello".getBytes(StandardCharsets.US_ASCII));

        // when, then
        assertThat(master.get(base + "file?path=stdout&offset=1&length=3").body())
                .isEqualTo("ell");
        assertThat(master.get(base + "file?path=stderr").statusCode()).isEqualTo(404);
        assertThat(master.get(base + "file?path=stdout&offset=-1").statusCode()).isEqualTo(400);
        assertThat(master.get(base + "files?path=").body()).contains("\"path\":\"stdout\"");
        var followed = CompletableFuture.supplyAsync(
                () -> master.get(base + "file?path=stdout&follow").body());
        agent.files.put("stdout", "hello, world".getBytes(StandardCharsets.US_ASCII));
        agent.update(new TaskId("task-1"), TaskState.TASK_FINISHED);
        assertThat(followed).succeedsWithin(10, TimeUnit.SECONDS).isEqualTo("hello, world");
        agent.close();
    }
}
