package io.moorage.agent.daemon.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.engine.HeldExecutor;
import io.moorage.agent.engine.HeldTask;
import io.moorage.agent.engine.JournalRecord;
import io.moorage.agent.engine.SidecarRestart;
import io.moorage.api.AgentId;
import io.moorage.api.CheckStatus;
import io.moorage.api.ClusterId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.DrainConfig;
import io.moorage.api.Epoch;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.HealthCheck;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.codec.RecordCodec;
import io.moorage.link.LaunchTerms;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JournalRecordCodecTest {
    private static final FrameworkId FRAMEWORK = new FrameworkId("f-1");
    private static final TaskId TASK = new TaskId("web.1");
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00.123456789Z");

    private final RecordCodec<JournalRecord> codec = RecordCodec.cbor(JournalRecord.class);

    @ParameterizedTest
    @MethodSource("records")
    void shouldReadBackEachRecordAsItWas(JournalRecord record) throws Exception {
        assertThat(codec.decode(codec.encode(record))).isEqualTo(record);
    }

    @Test
    void shouldTryEveryRecordThatThereIs() {
        assertThat(records().<Class<?>>map(Object::getClass).distinct())
                .containsExactlyInAnyOrder(JournalRecord.class.getPermittedSubclasses());
    }

    /** As version 1 of the journal has it. */
    @Test
    void shouldReadALaunchFromBeforeThereWereVolumesAndTerms() throws Exception {
        // given
        var json = RecordCodec.json(JournalRecord.class);
        var launch = new JournalRecord.LaunchAccepted(config());
        var text = new String(json.encode(launch), StandardCharsets.UTF_8);
        var old = text.replace("\"volumes\":[],", "").replaceAll(",\"terms\":\\{[^}]*}", "");

        // when, then
        assertThat(old).hasSizeLessThan(text.length() - 40).doesNotContain("terms");
        assertThat(json.decode(old.getBytes(StandardCharsets.UTF_8))).isEqualTo(launch);
    }

    /** As version 1 of the journal has it. */
    @Test
    void shouldReadATaskFromBeforeItsTimeWasCounted() throws Exception {
        // given
        var json = RecordCodec.json(JournalRecord.class);
        var held = records()
                .filter(JournalRecord.TaskHeld.class::isInstance)
                .toList()
                .getLast();
        var text = new String(json.encode(held), StandardCharsets.UTF_8);

        // when
        var old = text.replaceAll(",\"since\".*", "}}");
        var read = (JournalRecord.TaskHeld) json.decode(old.getBytes(StandardCharsets.UTF_8));

        // then
        assertThat(old).doesNotContain("since", "check").contains("pending");
        assertThat(read.held().taskId()).isEqualTo(TASK);
        assertThat(read.held().since()).isEmpty();
        assertThat(read.held().timeRanOut()).isEmpty();
        assertThat(read.held().check()).isEmpty();
    }

    static Stream<JournalRecord> records() {
        return Stream.of(
                new JournalRecord.AgentNamed(new AgentId("a-1"), new ClusterId("c-1")),
                new JournalRecord.EpochSeen(new Epoch(new ClusterId("c-1"), Long.MAX_VALUE)),
                new JournalRecord.ResourcesStated(3, task().resources()),
                new JournalRecord.ResourcesConverted(
                        task().resources().reserve(Reservation.dynamic(new Role("web"), Optional.empty()))),
                new JournalRecord.DrainSaid(Optional.of(new DrainConfig(Optional.of(Duration.ofMinutes(5)), true))),
                new JournalRecord.DrainSaid(Optional.empty()),
                new JournalRecord.MarkedGone(),
                new JournalRecord.BootSeen("boot-1"),
                new JournalRecord.LaunchAccepted(config()),
                new JournalRecord.LaunchRefused(FRAMEWORK, task(), status(Optional.empty())),
                new JournalRecord.ContainerStarted(FRAMEWORK, TASK, 4711, "10.0.0.2", Optional.of(NOW)),
                new JournalRecord.StatusQueued(FRAMEWORK, status(Optional.of(new ExitStatus.Signalled(9)))),
                new JournalRecord.StatusQueued(FRAMEWORK, status(Optional.of(new ExitStatus.OutOfMemory()))),
                new JournalRecord.StatusAcknowledged(FRAMEWORK, TASK, new StatusUuid("u-1")),
                new JournalRecord.KillAsked(FRAMEWORK, TASK, NOW),
                new JournalRecord.TimeRanOut(FRAMEWORK, TASK, NOW),
                new JournalRecord.Evicted(new ContainerId("c"), "Short of memory."),
                new JournalRecord.FrameworkShutdownAsked(FRAMEWORK),
                new JournalRecord.EndTold(FRAMEWORK, TASK),
                new JournalRecord.ContainerEnded(FRAMEWORK, TASK, new ExitStatus.Exited(137)),
                new JournalRecord.FrameworkShutDown(FRAMEWORK),
                new JournalRecord.ExecutorHeld(executor()),
                new JournalRecord.ExecutorEnded(new ContainerId("c")),
                new JournalRecord.TaskHeld(new HeldTask(
                        FRAMEWORK,
                        TASK,
                        Optional.of(task()),
                        Optional.of(config()),
                        new LaunchTerms(Optional.of(new Role("web")), true, Optional.empty(), false, Optional.empty()),
                        TaskState.TASK_RUNNING,
                        Optional.of(4711L),
                        "",
                        Optional.of(false),
                        Optional.of(NOW),
                        List.of(status(Optional.empty()), status(Optional.of(new ExitStatus.Unknown()))),
                        Optional.of(NOW),
                        Optional.of(NOW),
                        Optional.of(new CheckStatus.Http(Optional.of(503))),
                        List.of("a.conf"),
                        Optional.of(new SidecarRestart(
                                2, new ExitStatus.Exited(1), "cause", Duration.ofSeconds(2), NOW, true)))),
                new JournalRecord.TaskHeld(new HeldTask(
                        FRAMEWORK,
                        TASK,
                        Optional.empty(),
                        Optional.empty(),
                        LaunchTerms.UNSTATED,
                        TaskState.TASK_FAILED,
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.of(NOW),
                        Optional.empty(),
                        Optional.of(new CheckStatus.Tcp(Optional.empty())),
                        List.of(),
                        Optional.empty())));
    }

    private static TaskStatus status(Optional<ExitStatus> exit) {
        return new TaskStatus(
                TASK,
                TaskState.TASK_FAILED,
                StatusSource.AGENT,
                Optional.of(StatusReason.CONTAINER_LIMITATION_MEMORY),
                "Überschritten.",
                Optional.of(new AgentId("a-1")),
                NOW,
                Optional.of(new StatusUuid("u-1")),
                Optional.of(true),
                exit);
    }

    private static ContainerConfig config() {
        return new ContainerConfig(
                new ContainerId("run-1"), FRAMEWORK, task(), "/agent-data/x", new TreeMap<>(Map.of("A", "")), "00ff");
    }

    private static TaskInfo task() {
        return new TaskInfo(
                TASK,
                "web",
                new AgentId("a-1"),
                Resources.of(0.1, 32, 0).with(Resources.PORTS, Value.Ranges.of(31000, 31001)),
                new CommandInfo(false, "/bin/web", List.of("web", "-v"), new TreeMap<>(Map.of("K", "v"))),
                Optional.of(new ContainerInfo(
                        "nginx",
                        ContainerInfo.Network.BRIDGE,
                        List.of(new ContainerInfo.PortMapping(31000, 80, "tcp")),
                        List.of(new ContainerInfo.Volume("/data", "/var/data", true)),
                        List.of(new ContainerInfo.Parameter("cap-add", "NET_ADMIN")),
                        true,
                        false)),
                Optional.of(new HealthCheck(
                        new HealthCheck.Http("http", 31000, "/"),
                        Duration.ofMillis(1500),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(2),
                        Duration.ZERO,
                        3)),
                Optional.of(Duration.ofMillis(2500)),
                new TreeMap<>(Map.of("x", "y")));
    }

    private static HeldExecutor executor() {
        var resources = Resources.of(1, 32, 0);
        var info = ExecutorInfo.process(new ExecutorId("e"), resources, CommandInfo.shell("run", Map.of()));
        var program = TaskInfo.builder(new TaskId("e"), new AgentId("a"))
                .executor(Optional.of(info))
                .build();
        var container = new ContainerConfig(
                new ContainerId("c"), new FrameworkId("f"), program, "/sandbox", new TreeMap<>(), "token");
        var stop = Instant.EPOCH;
        return new HeldExecutor(
                container,
                LaunchTerms.UNSTATED,
                42,
                "",
                true,
                Optional.of(stop),
                resources,
                resources,
                Optional.of(NOW));
    }
}
