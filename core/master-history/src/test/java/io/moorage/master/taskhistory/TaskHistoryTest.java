package io.moorage.master.taskhistory;

import static io.moorage.api.TaskState.TASK_FAILED;
import static io.moorage.api.TaskState.TASK_FINISHED;
import static io.moorage.api.TaskState.TASK_RUNNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.TaskSubmission;
import io.moorage.api.TaskUsage;
import io.moorage.api.Value;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToMaster;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.parts.Parts;
import io.moorage.master.usage.UsageOwner;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.moorage.protocol.api.TaskApi.MeasuredAmounts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The history of a production engine's turns. */
class TaskHistoryTest {
    private static final TaskFilter ALL = new TaskFilter(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            owner -> true,
            false,
            true,
            Optional.empty(),
            Set.of());

    @TempDir
    private Path directory;

    private final Scene scene = new Scene();
    private TaskHistory history;
    private ClusterHistory clusterHistory;
    private FakeAgent agent;
    private FakeFramework framework;

    @BeforeEach
    void start() {
        open(HistoryConfig.DEFAULT);
        scene.observe(released -> {
            clusterHistory.released(released.turn(), scene.now());
            history.recorder().released(released.turn());
        });
        agent = scene.agent("host");
        framework = new FakeFramework(scene, "batch")
                .in("shop")
                .failover(Duration.ofDays(100))
                .subscribe();
    }

    @AfterEach
    void close() {
        history.close();
    }

    @Test
    void shouldWriteTheTasksOfABurstWhenTheyStartOrAfterAWaitOrForAReader() throws IOException {
        var tasks = IntStream.range(0, 250)
                .mapToObj(i -> launch("t" + i, info -> info.resources(Resources.of(0.001, 1, 0))))
                .toList();
        report(tasks.getFirst(), TASK_RUNNING);

        assertThat(history.recorder().drainSettled().tasks()).hasSize(1);
        scene.advance(Duration.ofSeconds(4));
        assertThat(history.recorder().drainSettled().tasks()).isEmpty();
        scene.advance(Duration.ofSeconds(1));
        var late = history.recorder().drainSettled();
        assertThat(late.tasks()).hasSize(249);

        history.recorder().restore(late);
        launch("new", info -> info.resources(Resources.of(0.001, 1, 0)));
        assertThat(list(ALL)).hasSize(250);
    }

    @Test
    void shouldRecordWhatATaskRequestedUsedAndHowItEnded() throws IOException {
        var submission = new TaskSubmission(
                Optional.of(Scene.BEGIN.minusSeconds(5)),
                List.of("rack:IS:a"),
                Optional.of("g"),
                List.of("ci--build"),
                Optional.empty(),
                Optional.of(5),
                Optional.of(2));
        var task = launch("t", info -> info.submission(Optional.of(submission)).resources(Resources.of(0.5, 64, 0)));
        scene.advance(Duration.ofSeconds(1));
        report(task, TASK_RUNNING);
        measure(task, 0.4, 10);
        measure(task, 0.1, 30);
        scene.advance(Duration.ofSeconds(2));
        report(task, TASK_FAILED);

        var run = only();
        assertThat(List.of(run.role(), run.hostname(), run.outcome())).containsExactly("shop", "host", "failed");
        assertThat(run.request())
                .isEqualTo(new HistoryApi.TaskRequest(
                        Map.of("cpus", 0.5, "mem", 64.0),
                        false,
                        submission.at(),
                        Optional.empty(),
                        submission.constraints(),
                        submission.gang(),
                        submission.after(),
                        List.of(),
                        Optional.empty(),
                        Optional.of(5),
                        Optional.of(2)));
        assertThat(run.launchedAt()).isEqualTo(Scene.BEGIN);
        assertThat(run.startedAt()).contains(Scene.BEGIN.plusSeconds(1));
        assertThat(run.end().orElseThrow().at()).isEqualTo(Scene.BEGIN.plusSeconds(3));
        assertThat(run.peak()).contains(new MeasuredAmounts(0.4, 30));
        assertThat(run.archive()).contains("pending");
    }

    @ParameterizedTest
    @CsvSource({"3, killed", "4, failed"})
    void shouldCountAKillAtTheTimeLimitAsAFailure(int seconds, String outcome) throws IOException {
        var task = launch(
                "t",
                info -> info.submission(
                        Optional.of(TaskSubmission.EMPTY.withTimeLimit(Optional.of(Duration.ofSeconds(4))))));
        scene.advance(Duration.ofSeconds(seconds));
        report(task, TaskState.TASK_KILLED);

        assertThat(only().outcome()).isEqualTo(outcome);
    }

    @Test
    void shouldKeepEachLaunchOfAReusedId() throws IOException {
        report(launch("t"), TASK_FAILED);
        scene.advance(Duration.ofSeconds(1));
        report(launch("t"), TASK_FINISHED);

        assertThat(list(ALL)).map(TaskRun::outcome).containsExactly("finished", "failed");
        assertThat(history.relaunched(list(ALL).getFirst())).isFalse();
        assertThat(history.relaunched(list(ALL).getLast())).isTrue();
    }

    @Test
    void shouldContinueTheRecordOfATaskThatOutlivesTheMaster() throws IOException {
        var task = launch("t");
        report(task, TASK_RUNNING);
        measure(task, 1, 100);
        var lost = launch("vanishes");
        restart();
        scene.advance(Duration.ofSeconds(1));
        agent.losesTasks().holds(framework.id(), task, TASK_RUNNING).register();
        framework.subscribe();
        history.endMissing();
        assertThat(list(ALL))
                .map(run -> run.id() + " " + run.outcome())
                .containsExactly("t running", lost.taskId().value() + " lost");
        scene.advance(Duration.ofSeconds(1));
        report(task, TASK_FINISHED);

        assertThat(list(ALL)).hasSize(2).first().satisfies(run -> {
            assertThat(run.outcome()).isEqualTo("finished");
            assertThat(run.startedAt()).contains(Scene.BEGIN);
            assertThat(run.peak()).contains(new MeasuredAmounts(1, 100));
        });
    }

    @Test
    void shouldRecordTheCauseOfATaskThatEndedWithoutAMaster() throws IOException {
        var task = launch("t");
        report(task, TASK_RUNNING);
        restart();
        scene.advance(Duration.ofSeconds(1));

        agent.holds(framework.id(), task, failure(task, "", Optional.empty(), Optional.empty()))
                .register();
        assertThat(only().outcome()).isEqualTo("failed");
        framework.subscribe();
        var status =
                failure(task, "Bad input.", Optional.of(new StatusUuid("end")), Optional.of(new ExitStatus.Exited(7)));
        agent.says(framework.id(), status, TASK_FAILED);

        var end = only().end().orElseThrow();
        assertThat(end.message()).isEqualTo("Bad input.");
        assertThat(end.exitCode()).contains(7);
    }

    private TaskStatus failure(TaskInfo task, String message, Optional<StatusUuid> uuid, Optional<ExitStatus> exit) {
        return new TaskStatus(
                task.taskId(),
                TASK_FAILED,
                StatusSource.EXECUTOR,
                Optional.empty(),
                message,
                Optional.of(agent.id()),
                scene.now(),
                uuid,
                Optional.empty(),
                exit);
    }

    @Test
    void shouldCorrectATaskThatWasPresumedLost() throws IOException {
        var task = launch("t");
        report(task, TASK_RUNNING);
        agent.closeLink();
        scene.advance(Duration.ofMinutes(10));
        assertThat(only().outcome()).isEqualTo("lost");

        agent.register();
        assertThat(only().outcome()).isEqualTo("running");
        report(task, TASK_FINISHED);
        assertThat(only().outcome()).isEqualTo("finished");
    }

    @Test
    void shouldNotQueueAnUploadAgainWhenAnAgentRepeatsAnEnd() throws IOException {
        var task = launch("t");
        agent.says(framework.id(), task.taskId(), TASK_FAILED);
        assertThat(history.backlogs()).map(TaskHistory.Backlog::tasks).containsExactly(1L);
        history.uploaded(
                Map.of(history.awaitingUpload(agent.id(), 10).getFirst(), new UploadResult(UploadState.STORED, 1)));

        restart();
        scene.advance(Duration.ofSeconds(1));
        agent.register();
        framework.subscribe();
        report(task, TASK_FAILED);

        assertThat(only().archive()).contains("stored");
        assertThat(only().end().orElseThrow().at()).isEqualTo(Scene.BEGIN);
    }

    @ParameterizedTest
    @CsvSource({
        "web.4d5515ac, web.instance-4d5515ac-0001._app.1",
        "web.instance-4d55, web.instance-4d5515ac-0001._app.1",
        "pod.77aa00bb.side, pod.instance-77aa00bb-0002.side.1",
        "job.1, job.1",
        "job.10, job.10",
        "100%_, 100%_x",
        "1_,"
    })
    void shouldFindATaskByEveryFormOfItsId(String text, String expected) throws IOException {
        for (var id : List.of(
                "web.instance-4d5515ac-0001._app.1",
                "pod.instance-77aa00bb-0002.main.1",
                "pod.instance-77aa00bb-0002.side.1",
                "job.1",
                "job.10",
                "100%_x")) {
            report(launch(id), TASK_FINISHED);
        }

        assertThat(list(new TaskFilter(
                        Optional.empty(),
                        Optional.of(text),
                        Optional.empty(),
                        owner -> true,
                        false,
                        false,
                        Optional.empty(),
                        Set.of())))
                .map(TaskRun::id)
                .isEqualTo(Stream.ofNullable(expected).toList());
    }

    @Test
    void shouldFilterAndPageByWorkloadOutcomeAndTime() throws IOException {
        var names = List.of("ci--build", "ci--test", "ci", "cider");
        for (int i = 0; i < 12; i++) {
            var name = names.get(i % 4);
            report(launch("t" + i, info -> info.name(name)), i < 6 ? TASK_FAILED : TASK_FINISHED);
            scene.advance(Duration.ofSeconds(i % 2));
        }
        var workflow = new TaskFilter(
                Optional.of("ci"),
                Optional.empty(),
                Optional.of("batch"),
                owner -> true,
                false,
                false,
                Optional.of(Scene.BEGIN.plusSeconds(1)),
                Set.of("batch"));
        var failedStep = new TaskFilter(
                Optional.of("ci--test"),
                Optional.empty(),
                Optional.empty(),
                owner -> true,
                true,
                false,
                Optional.empty(),
                Set.of("batch"));
        var otherRole = new TaskFilter(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                owner -> owner.role().equals("other"),
                false,
                true,
                Optional.empty(),
                Set.of());

        assertThat(list(workflow))
                .map(TaskRun::id)
                .containsExactlyInAnyOrder("t2", "t4", "t5", "t6", "t8", "t9", "t10");
        assertThat(list(failedStep)).map(TaskRun::id).containsExactly("t5", "t1");
        assertThat(list(otherRole)).isEmpty();
    }

    @Test
    void shouldIncludeTheRunsOfAWorkloadWithOrWithoutItsKind() throws IOException {
        for (var name : List.of("nightly", "nightly-0123abcd", "nightly-0123abcd--step", "nightly-report")) {
            report(launch(name, info -> info.name(name)), TASK_FINISHED);
        }

        assertThat(withRuns(Optional.empty()))
                .containsExactlyInAnyOrder("nightly", "nightly-0123abcd", "nightly-0123abcd--step");
        assertThat(withRuns(Optional.of("cron")))
                .containsExactlyInAnyOrder("nightly-0123abcd", "nightly-0123abcd--step");
    }

    @Test
    void shouldSelectThePartsOfAnOwnerWithTheirRuns() throws IOException {
        for (var name : List.of("nightly-0123abcd", "migrate", "migrate-staging", "other")) {
            report(launch(name, info -> info.name(name)), TASK_FINISHED);
        }
        var parts = new Parts(Set.of(
                new Parts.Part("cron", "nightly"),
                new Parts.Part("batch", "migrate"),
                new Parts.Part("services", "/other")));

        assertThat(withRuns(Optional.empty(), Optional.empty(), Optional.of(parts), Optional.empty()))
                .containsExactlyInAnyOrder("nightly-0123abcd", "migrate");
    }

    @Test
    void shouldFindAWorkloadByAPartOfItsId() throws IOException {
        for (var name : List.of("nightly-report", "ci--Report", "ci--build")) {
            report(launch(name, info -> info.name(name)), TASK_FINISHED);
        }

        assertThat(withRuns(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of("rePo")))
                .containsExactlyInAnyOrder("nightly-report", "ci--Report");
        assertThat(withRuns(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of("%")))
                .isEmpty();
    }

    private List<String> withRuns(Optional<String> kind) throws IOException {
        return withRuns(Optional.of("nightly"), kind, Optional.empty(), Optional.empty());
    }

    private List<String> withRuns(
            Optional<String> workload, Optional<String> kind, Optional<Parts> parts, Optional<String> search)
            throws IOException {
        var filter = new TaskFilter(
                workload,
                Optional.empty(),
                kind,
                owner -> true,
                false,
                false,
                Optional.empty(),
                Set.of(),
                any -> Optional.of("batch"),
                parts,
                search);
        return list(filter).stream().map(TaskRun::id).toList();
    }

    @Test
    void shouldDeleteByAgeAndKeepWhatStillHolds() throws IOException {
        history.close();
        open(new HistoryConfig(Duration.ofMinutes(30), HistoryConfig.DEFAULT.bytesMax()));
        report(launch("old"), TASK_FINISHED);
        report(launch("service"), TASK_RUNNING);
        for (int cpus = 1; cpus <= 2; cpus++) {
            scene.submit(new Command.SetQuotas(
                    new Ticket(cpus),
                    Map.of(
                            new Role("other"),
                            new Quota(new TreeMap<>(), new TreeMap<>(Map.of("cpus", Value.Scalar.of(cpus))))),
                    true));
        }
        history.flush();
        scene.advance(Duration.ofMinutes(31));
        report(launch("new"), TASK_FINISHED);
        history.flush();

        history.prune();

        assertThat(list(ALL)).map(TaskRun::id).containsExactly("service", "new");
        assertThat(history.expired(10)).map(task -> task.getValue().run().id()).containsExactly("old");
        assertThat(history.read(db -> new HistoryReader(db).capacity(Instant.EPOCH, 10, Optional.empty()))
                        .entries())
                .map(entry -> ((HistoryEntry.Capacity) entry).change())
                .map(change -> change.type() + " " + change.amounts().getOrDefault("limit.cpus", 0.0))
                .containsExactly("quota 2.0", "agent 0.0");
    }

    @Test
    void shouldDeleteTheOldestTasksBeyondItsSize() throws IOException {
        history.close();
        open(new HistoryConfig(Duration.ofDays(1), 200 << 10));
        for (int i = 0; i < 500; i++) {
            report(launch("t" + i), TASK_FINISHED);
            scene.advance(Duration.ofMillis(1));
        }
        history.flush();

        history.prune();

        var kept = list(ALL);
        assertThat(kept).hasSizeBetween(100, 400);
        assertThat(kept.getFirst().id()).isEqualTo("t499");
        assertThat(kept.getLast().id()).isEqualTo("t" + (500 - kept.size()));
    }

    @Test
    void shouldDeleteTheOldestTasksOfARoleBeyondItsArchiveQuotaButNoRecentOne() throws IOException {
        var model = openSmall();
        addTasks(model, 0, 10, number -> number < 2 ? "web" : "ml/user" + number, 0);
        var sizes = new HashMap<HistoryEntry.Task, UploadResult>();
        for (int number = 0; number < 10; number++) {
            var key = new TaskKey(new FrameworkId(model.frameworkId()), new TaskId("t" + number));
            sizes.put(history.find(key, Optional.empty()).orElseThrow(), new UploadResult(UploadState.STORED, 100));
        }
        history.uploaded(sizes);
        history.close();
        open(new HistoryConfig(Duration.ofDays(1), Long.MAX_VALUE, Optional.of(350L)));
        scene.takeOver();

        history.prune();
        assertThat(history.archivedBytes()).containsExactly(Map.entry("ml", 800L), Map.entry("web", 200L));
        var page = history.launchedBefore(scene.now().plusSeconds(1), 0, 1);
        assertThat(history.launchedBefore(
                        scene.now().plusSeconds(1), page.getFirst().getKey(), 100))
                .isNotEmpty()
                .doesNotContainAnyElementsOf(page);
        assertThat(history.launchedBefore(Instant.EPOCH, 0, 100)).isEmpty();
        scene.advance(HistoryPruner.KEPT_AT_LEAST.plusSeconds(1));
        history.prune();

        assertThat(history.archivedBytes()).containsExactly(Map.entry("ml", 300L), Map.entry("web", 200L));
        assertThat(history.expired(10))
                .map(task -> task.getValue().run().id())
                .containsExactlyInAnyOrder("t2", "t3", "t4", "t5", "t6");
    }

    @Test
    void shouldShortenOnlyTheTopLevelRoleWithTheMostTasks() throws IOException {
        var model = openSmall();
        // A later version of a record is not another task.
        for (int revision = 0; revision < 20; revision++) {
            addTasks(model, 0, 40, number -> "web", revision);
        }
        addTasks(model, 40, 600, number -> "ml/user" + number % 20, 0);
        assertThat(completeSince()).isEmpty();

        history.prune();

        var kept = tasksOf("ml");
        int first = 600 - kept.size();
        assertThat(tasksOf("web")).hasSize(40);
        assertThat(kept).hasSizeBetween(41, 400).startsWith("t599").endsWith("t" + first);
        assertThat(history.expired(600))
                .map(task -> task.getValue().run().id())
                .isEqualTo(IntStream.range(40, first).mapToObj(i -> "t" + i).toList());
        assertThat(completeSince()).contains(Scene.BEGIN.plusMillis(first));

        scene.advance(Duration.ofMinutes(31));
        history.prune();
        assertThat(completeSince()).isEmpty();
    }

    @Test
    void shouldShortenLargeRolesToTheSameSize() throws IOException {
        addTasks(openSmall(), 0, 700, number -> number < 300 ? "etl" : "ml", 0);

        history.prune();

        int kept = tasksOf("ml").size();
        assertThat(kept).isBetween(50, 250);
        assertThat(tasksOf("etl")).hasSizeBetween(kept - 2, kept + 2);
    }

    @ParameterizedTest
    @CsvSource({"1", "1000000000"})
    void shouldKeepTheLeadersTasksOnAStandbyOfAnySize(long bytesMax) throws IOException {
        var model = openSmall();
        addTasks(model, 0, 600, number -> number % 3 == 0 ? "etl" : "ml", 0);
        var limits = new HistoryConfig(Duration.ofDays(1), bytesMax);
        try (var first = new HistoryDatabase(directory.resolve("history"));
                var second = new HistoryDatabase(directory.resolve("second"));
                var standby = new TaskHistory(directory.resolve("second"), () -> limits, () -> true, scene::now)) {
            copy(first, second);
            history.prune();
            var kept = list(ALL);
            copy(first, second);
            standby.prune();

            assertThat(standby.read(db -> new HistoryReader(db).tasks(ALL, 600, Optional.empty()))
                            .entries())
                    .map(HistoryEntry.Task::run)
                    .hasSizeLessThan(500)
                    .isEqualTo(kept);
            assertThat(standby.expired(1)).isEmpty();

            // A master that was down may still have a deleted task.
            addTasks(model, 1, 2, number -> "ml", 0);
            history.prune();
            assertThat(tasksOf("ml")).doesNotContain("t1");
        }
    }

    @Test
    void shouldKeepRecordsUntilTheDiskWorksAgain() throws IOException {
        Files.writeString(directory.resolve("history"), "not a directory");
        report(launch("t"), TASK_FINISHED);
        assertThatThrownBy(history::flush).isInstanceOf(IOException.class);

        Files.delete(directory.resolve("history"));

        assertThat(only().id()).isEqualTo("t");
    }

    @Test
    void shouldPassRecordsThatItCannotWriteToAnotherMasterAndHandOverOnce() throws Exception {
        // given
        Files.writeString(directory.resolve("history"), "not a directory");
        var handOvers = new AtomicInteger();
        Runnable write = () -> assertThatThrownBy(() -> history.flushOr(handOvers::incrementAndGet))
                .isInstanceOf(IOException.class);
        var task = launch("t");
        write.run();
        report(task, TASK_FINISHED);
        write.run();
        assertThat(handOvers).as("before another master has the records").hasValue(0);
        assertThat(history.unwritten().awaitCopied(Duration.ZERO)).isFalse();

        try (var standby = new HistoryDatabase(directory.resolve("standby"))) {
            // when
            assertThat(List.of(copyUnwritten(standby), copyUnwritten(standby))).containsExactly(2, 0);
            write.run();
            write.run();

            // then
            assertThat(handOvers).hasValue(1);
            assertThat(history.unwritten().awaitCopied(Duration.ZERO)).isTrue();
        }
        try (var successor =
                new TaskHistory(directory.resolve("standby"), () -> HistoryConfig.DEFAULT, () -> true, scene::now)) {
            assertThat(successor.awaitingUpload(agent.id(), 10))
                    .map(entry -> entry.run().id() + " " + entry.run().outcome())
                    .containsExactly("t finished");
        }
    }

    @Test
    void shouldNotUndoTheSuccessorsUploadWhenTheDiskWorksAgain() throws IOException {
        Files.writeString(directory.resolve("history"), "not a directory");
        report(launch("t"), TASK_FINISHED);
        var key = new TaskKey(framework.id(), new TaskId("t"));
        var unwritten = history.find(key, Optional.of(agent.id())).orElseThrow();
        scene.advance(Duration.ofSeconds(5));
        Files.delete(directory.resolve("history"));

        history.uploaded(Map.of(unwritten, new UploadResult(UploadState.STORED, 1)));

        assertThat(only().archive()).contains("stored");
        assertThat(history.unwritten().all()).isEmpty();
    }

    @Test
    void shouldLimitTheUnwrittenRecordsAndServeThemInPages() throws IOException {
        Files.writeString(directory.resolve("history"), "not a directory");
        var filler = new HistoryEntry.Cutoff("other", Scene.BEGIN);
        for (int i = 0; i < UnwrittenRecords.RECORDS_MAX; i++) {
            history.unwritten().add(new RecordStore.Key("", "", ""), filler, false);
        }
        launch("t");

        assertThatThrownBy(history::flush).isInstanceOf(IOException.class);

        assertThat(history.unwritten().all()).hasSize(UnwrittenRecords.RECORDS_MAX);
        var page = history.unwritten().after(new HistoryChanges.Position(0, 0));
        assertThat(page.changes()).hasSize(HistoryChanges.SIZE_MAX);
        assertThat(page.more()).isTrue();
        assertThat(history.recorder().drain().tasks()).hasSize(1);
        history.unwritten().clear();
    }

    @Test
    void shouldSetADamagedFileAsideAndLeaveALaterFormatAlone() throws IOException {
        var file = Files.createDirectories(directory.resolve("history")).resolve("history.db");
        Files.writeString(file, "damaged".repeat(1_000));
        report(launch("t"), TASK_FINISHED);
        assertThatThrownBy(history::flush).isInstanceOf(IOException.class);
        assertThat(only().id()).isEqualTo("t");
        assertThat(file.resolveSibling("damaged.db")).exists();

        history.read(db -> db.update("PRAGMA user_version = 2"));
        restart();
        assertThatThrownBy(() -> list(ALL)).hasMessageContaining("format 2");
    }

    @Test
    void shouldCopyRecordsToAnotherMasterAndNotBack() throws IOException {
        var task = launch("t");
        history.flush();
        try (var first = new HistoryDatabase(directory.resolve("history"));
                var second = new HistoryDatabase(directory.resolve("second"))) {
            assertThat(copy(first, second)).isEqualTo(2);
            report(task, TASK_FAILED);
            history.flush();

            assertThat(List.of(copy(first, second), copy(first, second), copy(second, first)))
                    .containsExactly(1, 0, 0);
            assertThat(second.read(db -> new HistoryReader(db).tasks(ALL, 10, Optional.empty()))
                            .entries())
                    .map(HistoryEntry.Task::run)
                    .containsExactly(only());
        }
    }

    /** A later release must read these bytes. */
    @Test
    void shouldReadTheFirstFormat() throws Exception {
        report(launch("t"), TASK_FAILED);
        var json = RecordCodec.json(HistoryEntry.class);
        var entry = history.find(new TaskKey(framework.id(), new TaskId("t")), Optional.empty())
                .orElseThrow();

        assertThat(json.decode("""
                {"@":"Task","owner":{"role":"shop","user":"","scope":["shop"]},
                "run":{"id":"t","frameworkId":"c-F0","workload":{"kind":"batch","id":"t"},"role":"shop","agentId":"c-A0","hostname":"host",
                "request":{"resources":{"cpus":1.0,"mem":128.0},"revocable":false,"constraints":[],"after":[],"outputs":[]},
                "launchedAt":1767225600,"end":{"at":1767225600,"outcome":"failed","state":"TASK_FAILED","message":""},"archive":"pending"},
                "terminal":true,"revision":1767225600000}""".getBytes(StandardCharsets.UTF_8))).isEqualTo(entry);
    }

    @Test
    void shouldExportEveryRecordDespiteChangesAndRepeatUnchangedBatches() throws IOException {
        var model = openSmall();
        int count = 3 * HistoryExport.BATCH_RECORDS;
        addTasks(model, 0, count, number -> "shop", 1);
        var first = new ArrayList<byte[]>();
        var second = new ArrayList<byte[]>();

        history.export((number, batch) -> first.add(batch));
        history.export((number, batch) -> {
            second.add(batch);
            addTasks(model, count - 100, count + 1, any -> "shop", 1 + second.size());
        });

        assertThat(second.get(1)).isEqualTo(first.get(1));
        try (var restored =
                new TaskHistory(directory.resolve("restored"), () -> HistoryConfig.DEFAULT, () -> false, scene::now)) {
            for (var batch : second) {
                restored.add(HistoryExport.decode(batch, () -> {}));
            }
            long tasks = restored.read(db -> db.number("SELECT sum(tasks) FROM tenants"));
            assertThat(tasks).isEqualTo(count + 2);
        }
    }

    @Test
    void shouldRestoreTheOtherRecordsIfOneWasDamagedBeforeTheBackup() throws IOException {
        addTasks(openSmall(), 0, 5, number -> "shop", 1);
        history.read(db -> db.update("UPDATE entries SET body = x'ff' WHERE seq = (SELECT max(seq) - 2 FROM entries)"));
        long stored = history.read(db -> db.number("SELECT count(*) FROM entries"));
        var restored = new ArrayList<HistoryEntry>();
        var damaged = new AtomicInteger();

        history.export((number, batch) -> restored.addAll(HistoryExport.decode(batch, damaged::incrementAndGet)));

        assertThat(damaged).hasValue(1);
        assertThat(restored).hasSize((int) stored - 1);
    }

    @Test
    void shouldDeleteNothingDuringAHold() throws IOException {
        openSmall();
        scene.advance(Duration.ofHours(1));

        history.keepAllWhile(() -> true);
        history.prune();
        assertThat(list(ALL)).hasSize(1);

        history.keepAllWhile(() -> false);
        history.prune();
        assertThat(history.expired(1)).hasSize(1);
        history.keepAllWhile(() -> true);
        assertThat(history.expired(1)).isEmpty();
    }

    /** Opens a history for a few hundred tasks, and returns the record of its first one. */
    private TaskRun openSmall() throws IOException {
        history.close();
        open(new HistoryConfig(Duration.ofMinutes(30), 200 << 10));
        report(launch("model"), TASK_FINISHED);
        return only();
    }

    /** Adds tasks that end a millisecond apart. */
    private void addTasks(TaskRun model, int from, int to, IntFunction<String> roles, long revision)
            throws IOException {
        var tasks = new ArrayList<HistoryEntry>();
        for (int number = from; number < to; number++) {
            var end = new HistoryApi.TaskEnd(
                    Scene.BEGIN.plusMillis(number), "finished", "", Optional.empty(), Optional.empty(), "");
            var run = new TaskRun(
                    "t" + number,
                    model.frameworkId(),
                    model.workload(),
                    roles.apply(number),
                    model.agentId(),
                    model.hostname(),
                    model.request(),
                    model.launchedAt(),
                    model.startedAt(),
                    Optional.of(end),
                    model.peak(),
                    Optional.of("stored"));
            tasks.add(new HistoryEntry.Task(new UsageOwner(run.role(), "", List.of()), run, true, revision));
        }
        history.add(tasks);
    }

    private List<String> tasksOf(String role) throws IOException {
        return list(ALL).stream()
                .filter(run -> run.role().startsWith(role))
                .map(TaskRun::id)
                .toList();
    }

    private Optional<Instant> completeSince() throws IOException {
        return history.read(db -> new HistoryReader(db).completeSince());
    }

    private static int copy(HistoryDatabase from, HistoryDatabase to) throws IOException {
        var known = to.read(db -> HistoryChanges.Position.of(db, "peer"));
        var changes = from.read(db -> HistoryChanges.read(db, from.id(), known, to.id()));
        to.write(db -> changes.store(db, to.id(), "peer"));
        return changes.changes().size();
    }

    private int copyUnwritten(HistoryDatabase to) throws IOException {
        var changes = history.unwritten().after(to.read(db -> HistoryChanges.Position.of(db, "peer")));
        to.write(db -> changes.store(db, to.id(), "peer"));
        return changes.changes().size();
    }

    private void open(HistoryConfig config) {
        history = new TaskHistory(directory.resolve("history"), () -> config, () -> true, scene::now);
        clusterHistory =
                new ClusterHistory((source, happening) -> history.recorder().heard(happening));
    }

    private void restart() {
        history.close();
        open(HistoryConfig.DEFAULT);
        scene.takeOver();
    }

    private TaskInfo launch(String id) {
        return launch(id, info -> info);
    }

    private TaskInfo launch(String id, UnaryOperator<TaskInfoBuilder> change) {
        List.copyOf(framework.offers()).forEach(offer -> framework.decline(offer, Duration.ZERO));
        var offer = framework.call(new SchedulerCall.Revive(Set.of())).offerOf(agent);
        var task = change.apply(NewTask.named(id).on(offer).build().toBuilder()).build();
        framework.accept(offer, task);
        return task;
    }

    private void report(TaskInfo task, TaskState state) {
        var uuid = agent.says(framework.id(), task.taskId(), state);
        framework.call(new SchedulerCall.Acknowledge(task.taskId(), agent.id(), uuid));
    }

    private void measure(TaskInfo task, double cpus, long mib) {
        var usage = new TaskUsage(new TaskKey(framework.id(), task.taskId()), cpus, mib << 20);
        history.recorder().reported(agent.id(), new ToMaster.UsageReport(Duration.ofSeconds(5), List.of(usage)));
    }

    private TaskRun only() throws IOException {
        assertThat(list(ALL)).hasSize(1);
        return list(ALL).getFirst();
    }

    /** Reads in pages of three. */
    private List<TaskRun> list(TaskFilter filter) throws IOException {
        var runs = new ArrayList<TaskRun>();
        Optional<String> next = Optional.empty();
        do {
            var cursor = next;
            var page = history.read(db -> new HistoryReader(db).tasks(filter, 3, cursor));
            page.entries().forEach(entry -> runs.add(entry.run()));
            next = page.next();
        } while (next.isPresent());
        return runs;
    }
}
