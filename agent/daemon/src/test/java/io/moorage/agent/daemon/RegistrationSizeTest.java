package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.engine.AgentConfig;
import io.moorage.agent.engine.AgentEngine;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.AgentOutput;
import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ClusterId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ConfigFile;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.codec.RecordCodec;
import io.moorage.link.Capabilities;
import io.moorage.link.EncodedSize;
import io.moorage.link.Frame;
import io.moorage.link.LaunchTerms;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The agent's engine with the real codec: every registration fits one frame. */
class RegistrationSizeTest {
    private static final AgentId SELF = new AgentId("91d088a3-d362-4a45-9938-d41bf5b5a14b-A0");
    private static final AgentId OTHER = new AgentId("91d088a3-d362-4a45-9938-d41bf5b5a14b-A1");
    private static final Epoch EPOCH = new Epoch(new ClusterId("c"), 1);
    private static final AgentConfig CONFIG = AgentConfig.of(
            new AgentInfo("host", "127.0.0.1", 5051, Resources.of(500, 50_000, 0), new TreeMap<>(), "0.1"), "/work");
    private static final String MIB = "x".repeat(1 << 20);

    private AgentEngine engine = new AgentEngine(CONFIG, AgentImage.EMPTY, RecordCodec::cborSize);
    private long inputs;

    @Test
    void shouldRegisterTwoHundredTasksThatEachHaveFourHundredInputs() {
        restart(RecordCodec::cborSize);
        assertThat(rejections(launch(consumers(SELF)))).isEmpty();

        var registration = restart(RecordCodec::cborSize);

        assertThat(registration.tasks())
                .hasSize(200)
                .allMatch(entry -> entry.task().files().isEmpty());
    }

    @Test
    void shouldListInputsFromOtherAgentsOnlyUntilTheTaskRuns() {
        restart(RecordCodec::cborSize);
        var tasks = consumers(OTHER);
        var outputs = launch(tasks);
        var delayed = rejections(outputs);
        assertThat(delayed).isNotEmpty().allMatch(status -> status.state() == TaskState.TASK_DROPPED);
        assertThat(register().tasks())
                .hasSize(200 - delayed.size())
                .allMatch(entry -> entry.task().files().equals(tasks.getFirst().files()));

        only(AgentOutput.Launch.class, outputs)
                .forEach(launch -> handle(new AgentInput.Container(
                        new ContainerEvent.Started(launch.config().containerId(), 1, ""))));

        assertThat(rejections(launch(tasks.subList(200 - delayed.size(), 200)))).isEmpty();
        assertThat(register().tasks())
                .hasSize(200)
                .allMatch(entry -> entry.task().files().isEmpty() == (entry.state() == TaskState.TASK_RUNNING));
    }

    @Test
    void shouldRegisterAllTasksWhenAnEarlierVersionAcceptedTooMuch() {
        restart(record -> 1);
        launch(IntStream.range(0, 20).mapToObj(i -> task("large" + i, MIB)).toList());
        launch(List.of(task("small", "true")));

        var registration = restart(RecordCodec::cborSize);

        assertThat(registration.tasks())
                .hasSize(21)
                .filteredOn(entry -> entry.task().command().value().isEmpty())
                .hasSize(5)
                .allMatch(entry -> entry.task().taskId().value().startsWith("large"));
    }

    @Test
    void shouldRegisterAThousandTasksWithTheLargestConfigurationFiles() {
        restart(RecordCodec::cborSize);
        var files = new TreeMap<>(Map.of("f", ConfigFile.literal("x".repeat(ConfigFile.LENGTH_MAX))));

        var outputs = launch(IntStream.range(0, 1_000)
                .mapToObj(i ->
                        task("t" + i, "true").toBuilder().configFiles(files).build())
                .toList());

        assertThat(rejections(outputs)).isEmpty();
        assertThat(register().tasks()).hasSize(1_000);
    }

    @Test
    void shouldFailOnlyATaskThatCanNeverBeListed() {
        restart(RecordCodec::cborSize);

        var outputs = launch(List.of(task("huge", MIB.repeat(15)), task("small", "true")));

        assertThat(rejections(outputs)).singleElement().satisfies(status -> {
            assertThat(status.state()).isEqualTo(TaskState.TASK_ERROR);
            assertThat(status.message())
                    .containsPattern("'huge': its description has 157[0-9]+ bytes .limit 14680064.");
        });
        assertThat(only(AgentOutput.Launch.class, outputs)).hasSize(1);
    }

    /** The tasks of four steps of 50, after a step of 400 with a name of 58 characters. */
    private static List<TaskInfo> consumers(AgentId producer) {
        var step = "s".repeat(58);
        var files = new TaskFiles(
                IntStream.range(0, 400)
                        .mapToObj(i -> new TaskFiles.Input(
                                producer,
                                new TaskId("wf--%s.%d.1.a1b2c3".formatted(step, i)),
                                "inputs/" + step + "/" + i,
                                true))
                        .toList(),
                List.of());
        return IntStream.range(0, 200)
                .mapToObj(i -> task("use" + i, "true").toBuilder()
                        .files(Optional.of(files))
                        .build())
                .toList();
    }

    private static TaskInfo task(String id, String command) {
        return TaskInfo.process(
                new TaskId(id), id, SELF, Resources.of(0.1, 32, 0), CommandInfo.shell(command, Map.of()));
    }

    private ToMaster.Register restart(EncodedSize size) {
        engine = new AgentEngine(CONFIG, engine.image(), size);
        handle(new AgentInput.Started("boot"));
        return register();
    }

    private ToMaster.Register register() {
        handle(new AgentInput.LinkClosed(1));
        handle(new AgentInput.LinkOpened(1));
        var registration = sent(
                        ToMaster.Register.class,
                        receive(new ToAgent.Leading("test", Capabilities.MASTER, Optional.empty(), false, "")))
                .findFirst()
                .orElseThrow();
        var frame = new Frame(LinkProtocol.VERSION, Long.MAX_VALUE, Long.MAX_VALUE, Optional.empty(), registration);
        assertThat(RecordCodec.cbor(Frame.class).encode(frame).length)
                .isLessThanOrEqualTo(LinkProtocol.FRAME_BYTES_MAX);
        receive(new ToAgent.Named(SELF));
        receive(new ToAgent.Registered(SELF));
        return registration;
    }

    private List<AgentOutput> launch(List<TaskInfo> tasks) {
        return receive(new ToAgent.Launch(
                new FrameworkId("f"), engine.image().agentVersion(), tasks, LaunchTerms.UNSTATED, List.of()));
    }

    private List<AgentOutput> receive(ToAgent message) {
        return handle(new AgentInput.FromMaster(1, EPOCH, message));
    }

    private List<AgentOutput> handle(AgentInput input) {
        return engine.handle(input, Instant.EPOCH, ++inputs);
    }

    private static List<TaskStatus> rejections(List<AgentOutput> outputs) {
        return sent(ToMaster.StatusUpdates.class, outputs)
                .flatMap(message -> message.updates().stream())
                .map(ToMaster.StatusUpdate::status)
                .filter(status -> status.state().terminal())
                .toList();
    }

    private static <T> Stream<T> sent(Class<T> type, List<AgentOutput> outputs) {
        return only(
                type,
                only(AgentOutput.Send.class, outputs)
                        .map(AgentOutput.Send::message)
                        .toList());
    }

    private static <T> Stream<T> only(Class<T> type, List<?> values) {
        return values.stream().filter(type::isInstance).map(type::cast);
    }
}
