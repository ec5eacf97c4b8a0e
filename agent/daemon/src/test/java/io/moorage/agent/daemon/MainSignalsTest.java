package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.engine.AgentOutput;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MainSignalsTest {
    private final BlockingQueue<Integer> signals = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final MainSignals sender = new MainSignals(new FakeContainerizer() {
        @Override
        public void signalMain(ContainerConfig container, long pid, int signal) {
            signals.add(signal);
            released.join();
            if (signal == 0) {
                throw new IllegalStateException("broken");
            }
        }
    });

    @Test
    void shouldLimitWaitingSignalsAndSurviveAFailure() throws InterruptedException {
        // given
        int max = MainSignals.SIGNALS_WAITING_MAX;
        var config = config("c-1");
        sender.send(new AgentOutput.SignalMain(config, 42, 0));
        assertThat(signals.poll(1, TimeUnit.MINUTES)).isZero();

        // when
        for (int signal = 1; signal <= max + 1; signal++) {
            sender.send(new AgentOutput.SignalMain(config, 42, signal));
        }
        released.complete(true);

        // then
        for (int signal = 1; signal <= max; signal++) {
            assertThat(signals.poll(1, TimeUnit.MINUTES)).isEqualTo(signal);
        }
        sender.send(new AgentOutput.SignalMain(config, 42, 0));
        assertThat(signals.poll(1, TimeUnit.MINUTES)).isZero();
        sender.close();
    }

    private static ContainerConfig config(String id) {
        var task = TaskInfo.process(
                new TaskId("task"), "task", new AgentId("agent"), Resources.NONE, CommandInfo.shell("true", Map.of()));
        return new ContainerConfig(
                new ContainerId(id), new FrameworkId("framework"), task, "/sandbox", new TreeMap<>(), "00".repeat(16));
    }
}
