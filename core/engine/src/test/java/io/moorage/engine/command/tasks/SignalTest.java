package io.moorage.engine.command.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToAgent;
import org.junit.jupiter.api.Test;

class SignalTest {
    private final Scene scene = new Scene();
    private final FakeFramework framework = scene.framework("web");
    private final TaskKey task = new TaskKey(framework.id(), new TaskId("t"));

    @Test
    void shouldSendASignalOnceAndStoreNoKill() {
        var agent = new FakeAgent(scene, "new").register();
        assertThat(signal().toString()).contains("it is not running");
        framework.runs("t", agent);

        assertThat(signal()).isInstanceOf(Effect.Confirm.class);
        agent.closeLink();
        assertThat(signal().toString()).contains("agent 'new' is disconnected");
        agent.register();

        assertThat(agent.heard(ToAgent.SignalTask.class)).containsExactly(new ToAgent.SignalTask(task, 1));
        assertThat(scene.state().decided().killIntents()).isEmpty();
    }

    private Effect signal() {
        return scene.submit(new Command.SignalTask(new Ticket(1), task, 1))
                .answers()
                .getLast();
    }
}
