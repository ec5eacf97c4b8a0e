package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.Filters;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.link.ToAgent;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputRelayTest {
    @Test
    void shouldRelayOnlyTheDeclaredInputsOfAnAgentsStartingTask(@TempDir Path data) throws IOException {
        var framework = new TestFramework("f", "/f").answering(delivery -> {
            if (!(delivery.event() instanceof SchedulerEvent.Offers offers)
                    || !offers.offers().getFirst().hostname().equals("a")) {
                return Batch.NOTHING;
            }
            var offer = offers.offers().getFirst();
            var inputs = Stream.of(offer.agentId(), new AgentId("gone"))
                    .map(agent -> new TaskFiles.Input(agent, new TaskId("build"), "in", true))
                    .toList();
            var task = TestFramework.task("t", offer.agentId(), Asker.OF_AGENT, "true").toBuilder()
                    .secrets(new TreeMap<>(Map.of("KEEPS_IT_STAGING", new SecretReference("s", Optional.empty()))))
                    .files(Optional.of(new TaskFiles(inputs, List.of())))
                    .build();
            return Batch.of(new SchedulerCall.Accept(
                    List.of(offer.id()), List.of(new SchedulerCall.Launch(List.of(task))), Filters.NONE));
        });
        try (var master = RunningMaster.start(data, Map.of("f", framework));
                var agent = FakeAgent.current(master.port(), "a", Asker.OF_AGENT)) {
            var task = new TaskKey(agent.await(ToAgent.Launch.class).frameworkId(), new TaskId("t"));
            Await.eventually(
                    "a missing archive is lost", () -> read(agent, task, 0).availability() == Availability.LOST);
            agent.files.put(TaskFiles.ARCHIVE, Blob.utf8("archive").toBytes());

            assertThat(read(agent, task, 0).data().toUtf8()).isEqualTo("chive");
            assertThat(read(agent, task, 1).availability()).isEqualTo(Availability.LOST);
            assertThat(read(agent, task, 2).data()).isEqualTo(Blob.EMPTY);
            try (var other = FakeAgent.current(master.port(), "b", Asker.OF_AGENT)) {
                assertThat(read(other, task, 0).data()).isEqualTo(Blob.EMPTY);
            }
            agent.update(task.taskId(), TaskState.TASK_RUNNING);
            Await.eventually(
                    "a running task gets nothing",
                    () -> read(agent, task, 0).data().length() == 0);
        }
    }

    private static ToAgent.InputData read(FakeAgent agent, TaskKey task, int input) {
        agent.say(new ToMaster.ReadInput(1, task, input, 2, false));
        return agent.await(ToAgent.InputData.class);
    }
}
