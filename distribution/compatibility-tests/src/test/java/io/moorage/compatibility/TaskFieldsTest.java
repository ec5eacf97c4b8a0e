package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.endpoints.TaskDescription;
import io.moorage.engine.command.scheduler.SharedTaskParts;
import io.moorage.master.history.CompletedTasks;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.WireException;
import io.moorage.wire.scheduler.MesosTasks;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Fails for a new component of {@link TaskInfo} in each place that must handle it, until it is handled or listed here. The
 * compiler cannot do this: the released constructors must stay, so their callers still compile.
 */
class TaskFieldsTest {
    private static final List<RecordComponent> FIELDS = List.of(TaskInfo.class.getRecordComponents());
    private static final RecordCodec<TaskInfo> CODEC = RecordCodec.cbor(TaskInfo.class);
    private static final TaskInfo EMPTY =
            TaskInfo.builder(new TaskId("none"), new AgentId("none")).build();

    private final RandomValues random = new RandomValues();

    /** Differs from {@link #EMPTY} in every field. */
    private final TaskInfo full = task(field -> Stream.generate(() -> random.next(field.getGenericType()))
            .filter(value -> !value.equals(value(EMPTY, field)))
            .findFirst()
            .orElseThrow());

    @Test
    void shouldCopyEveryField() {
        assertThat(differences(full, full.toBuilder().build()))
                .as("Fields that TaskInfoBuilder loses")
                .isEmpty();
    }

    @Test
    void shouldStoreAndSendEveryField() throws CodecException {
        assertThat(differences(full, copy(full)))
                .as("Fields that the codec loses")
                .isEmpty();
    }

    @Test
    void shouldDefaultEveryFieldThatOlderRecordsLack() {
        var original = FIELDS.subList(0, 9);

        var decoded = task(field -> original.contains(field) ? value(EMPTY, field) : null);

        assertThat(differences(EMPTY, decoded))
                .as("Fields that TaskInfo's constructor leaves null")
                .isEmpty();
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // Sharing is about identity.
    void shouldShareEqualFieldsBetweenTasks() throws CodecException {
        var kept = SharedTaskParts.launch(full, copy(full));

        assertThat(kept).isEqualTo(full);
        assertThat(names(field -> content(kept, field) != content(full, field)))
                .as("Fields that AlikeTasks does not share. Share a field that can be large and equal in many tasks.")
                .containsExactlyInAnyOrder(
                        "taskId",
                        "agentId",
                        "data",
                        "secrets",
                        "group",
                        "sharedDirectories",
                        "terminal",
                        "secretFiles",
                        "pullSecret",
                        "devices");
    }

    @Test
    void shouldKeepOnlySmallFieldsOfACompletedTask() {
        var kept = CompletedTasks.kept(full);

        assertThat(names(field -> !value(kept, field).equals(value(EMPTY, field))))
                .as("Fields that RecordedTask keeps. Drop or shorten a field that can be large.")
                .containsExactlyInAnyOrder(
                        "taskId",
                        "name",
                        "agentId",
                        "resources",
                        "container",
                        "healthCheck",
                        "killGracePeriod",
                        "labels",
                        "discovery",
                        "maxCompletionTime",
                        "limits",
                        "executor",
                        "secrets",
                        "group",
                        "sharedDirectories",
                        "terminal",
                        "secretFiles",
                        "pullSecret",
                        "devices",
                        "restartsAlone");
    }

    @Test
    void shouldReadEveryFieldThatMesosHas() throws WireException {
        var task = """
                {"name": "t", "task_id": {"value": "t"}, "agent_id": {"value": "a"},
                 "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 1}}], %s}""";
        var command = MesosTasks.read(task.formatted("""
                "command": {"value": "run", "environment": {"variables": [{"name": "P", "secret": {"reference": {"name": "s"}}}]}},
                "container": {"type": "MESOS", "tty_info": {}, "volumes": [
                    {"mode": "RO", "container_path": "f", "source": {"type": "SECRET", "secret": {"reference": {"name": "s"}}}},
                    {"mode": "RW", "container_path": "d", "source": {"sandbox_path": {"type": "PARENT", "path": "d"}}}]},
                "health_check": {"type": "TCP", "tcp": {"port": 80}}, "check": {"type": "TCP", "tcp": {"port": 80}},
                "kill_policy": {"grace_period": {"nanoseconds": 1}}, "max_completion_time": {"nanoseconds": 1},
                "labels": {"labels": [{"key": "k", "value": "v"}]}, "discovery": {"visibility": "CLUSTER"},
                "limits": {"cpus": {"value": 2}}"""));
        var docker = MesosTasks.read(task.formatted("""
                "command": {"value": "run"}, "container": {"type": "DOCKER", "docker": {"image": "i"},
                  "mesos": {"image": {"type": "DOCKER", "docker": {"name": "i", "config": {"reference": {"name": "s"}}}}}}"""));
        var executor = MesosTasks.read(task.formatted("""
                "executor": {"executor_id": {"value": "e"}, "command": {"value": "run"}}, "data": "eA==" """));

        assertThat(names(field -> Stream.of(command, docker, executor)
                        .allMatch(read -> value(read, field).equals(value(EMPTY, field)))))
                .as(
                        "Fields that TaskMessages does not read. If Mesos has the field, read it and add it to a sample here.")
                .containsExactlyInAnyOrder(
                        "additionalHealthChecks",
                        "group",
                        "files",
                        "devices",
                        "configFiles",
                        "submission",
                        "restartsAlone",
                        "volumes",
                        "python",
                        "models",
                        "settings");
    }

    @Test
    void shouldSendACustomExecutorEveryFieldThatItActsOn() {
        Function<TaskInfo, Object> describe = task -> TaskDescription.forExecutor(
                new FrameworkId("f"), task, new ResourceMessages.Form(Optional.empty(), true));
        var whole = describe.apply(full);

        assertThat(names(omitted -> whole.equals(
                        describe.apply(task(field -> value(field.equals(omitted) ? EMPTY : full, field))))))
                .as("Fields that TaskDescription does not send to a custom executor")
                .containsExactlyInAnyOrder(
                        "additionalHealthChecks",
                        "secrets",
                        "group",
                        "sharedDirectories",
                        "terminal",
                        "secretFiles",
                        "pullSecret",
                        "files",
                        "devices",
                        "configFiles",
                        "submission",
                        "restartsAlone",
                        "volumes",
                        "python",
                        "models",
                        "settings");
    }

    private static TaskInfo copy(TaskInfo task) throws CodecException {
        return CODEC.decode(CODEC.encode(task));
    }

    private static List<String> differences(TaskInfo expected, TaskInfo actual) {
        return names(field -> !value(expected, field).equals(value(actual, field)));
    }

    private static List<String> names(Predicate<RecordComponent> which) {
        return FIELDS.stream().filter(which).map(RecordComponent::getName).toList();
    }

    /** Returns a field's value without the optional or list around it. */
    private static Object content(TaskInfo task, RecordComponent field) {
        return switch (value(task, field)) {
            case Optional<?> optional -> optional.orElseThrow();
            case List<?> list -> list.getFirst();
            case Object other -> other;
        };
    }

    private static Object value(TaskInfo task, RecordComponent field) {
        try {
            return field.getAccessor().invoke(task);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static TaskInfo task(Function<RecordComponent, @Nullable Object> values) {
        try {
            return TaskInfo.class
                    .getConstructor(
                            FIELDS.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(FIELDS.stream().map(values).toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
