package io.moorage.agent.runtime.extension;

import static io.moorage.agent.runtime.extension.ExtendedRuntime.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.NamedNetwork;
import io.moorage.api.StatusReason;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.isolation.Device;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limitation;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.isolation.Preparation.Isolation;
import io.moorage.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginIsolatorsTest {
    @TempDir
    Path directory;

    private ExtendedRuntime agent;

    /** Records its calls, and throws an error in one method. */
    private static final class Recorder implements Isolator {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final String broken;
        volatile Optional<Limitation> violation = Optional.empty();

        Recorder(String broken) {
            this.broken = broken;
        }

        private void called(String method) {
            calls.add(method);
            if (method.equals(broken)) {
                throw new NoClassDefFoundError("Missing");
            }
        }

        @Override
        public String name() {
            return "recorder";
        }

        @Override
        public void recover(List<ContainerConfig> known) {
            called("recover " + known.size());
        }

        @Override
        public Preparation prepare(Launch launch) {
            called("prepare");
            return Isolation.none(launch.limits()).withAddress("blue", "192.0.2.7");
        }

        @Override
        public void isolate(ContainerId id, long pid) {
            called("isolate");
        }

        @Override
        public Optional<Limitation> watch(ContainerId id) {
            return violation;
        }

        @Override
        public Map<String, Number> usage(ContainerId id) {
            return Map.of("files", 3, "invalid", Double.NaN);
        }

        @Override
        public void cleanup(ContainerId id) {
            called("cleanup");
        }

        @Override
        public void close() {
            called("close");
        }
    }

    @BeforeEach
    void start() {
        agent = FakeRuntime.in(directory).recover(List.of());
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    @Test
    void shouldKillViolatorAndReportItAlthoughCleanupFails() throws Exception {
        var isolator = new Recorder("cleanup");
        agent.put(isolator);
        var id = running();

        isolator.violation = Optional.of(Limitation.killed("Too many files."));

        assertThat(agent.events.exited(id).message()).isEqualTo("Isolator 'recorder': Too many files.");
        assertThat(agent.events.exited(id).reason()).contains(StatusReason.CONTAINER_LIMITATION);
        assertThat(isolator.calls).containsExactly("recover 0", "prepare", "isolate", "cleanup");
    }

    @Test
    void shouldMeasureButNotKillContainerThatIsOlderThanIsolator() throws Exception {
        var id = running();
        var isolator = new Recorder("");
        isolator.violation = Optional.of(Limitation.killed("Unknown container."));

        agent.put(isolator);
        Await.until(
                "usage is reported",
                () -> Map.of("recorder/files", 3L).equals(agent.plugins.usage().get(42L)));
        agent.runtime.signal(id, 15);

        assertThat(agent.events.exited(id).exit()).isEqualTo(new ExitStatus.Signalled(15));
    }

    @Test
    void shouldFailTaskWithNameOfIsolatorThatThrows() throws Exception {
        var isolator = new Recorder("prepare");
        agent.put(isolator);
        assertThat(agent.failure(shell(":")))
                .contains("isolator 'recorder' failed in prepare()", "NoClassDefFoundError");
        assertThat(isolator.calls).endsWith("cleanup");

        agent.put(new Recorder("isolate"));
        assertThat(agent.events.exited(running()).message()).contains("isolator 'recorder' failed in isolate()");
    }

    @Test
    void shouldRejectInvalidResults() throws Exception {
        agent.put("bad", launch -> null);
        assertThat(agent.failure(shell(":"))).contains("isolator 'bad'", "null");
        agent.put("bad", launch -> launch.unchanged().withVariable("A=B", ""));
        assertThat(agent.failure(shell(":"))).contains("isolator 'bad'", "A=B");
        agent.put("bad", launch -> launch.unchanged().withDevice(Device.of("/no/such")));
        assertThat(agent.failure(shell(":"))).contains("isolator 'bad'", "/no/such");
    }

    @Test
    void shouldStartOthersWhileOnePreparationBlocksAndNeverStartItOnceKilled() throws Exception {
        var gate = new Semaphore(0);
        agent.put("slow", launch -> {
            if (launch.config().task().name().equals("blocked")) {
                gate.acquireUninterruptibly();
            }
            return launch.unchanged();
        });
        var blocked = agent.launch(shell(":").name("blocked"));
        Await.until("the call blocks", gate::hasQueuedThreads);

        running();
        agent.runtime.signal(blocked, 15);
        gate.release();

        var exited = agent.events.exited(blocked);
        assertThat(agent.events.of(blocked))
                .filteredOn(event -> !(event instanceof ContainerEvent.Progress))
                .containsExactly(exited);
    }

    @Test
    void shouldInterruptThePreparationOfAKilledTask() throws Exception {
        var gate = new Semaphore(0);
        agent.put("slow", launch -> {
            assertThatThrownBy(gate::acquire).isInstanceOf(InterruptedException.class);
            return launch.unchanged();
        });
        var blocked = agent.launch(shell(":"));
        Await.until("the call blocks", gate::hasQueuedThreads);

        agent.runtime.signal(blocked, 15);

        assertThat(agent.events.exited(blocked).exit()).isEqualTo(new ExitStatus.Signalled(15));
        assertThat(gate.hasQueuedThreads()).isFalse();
    }

    @Test
    void shouldTimeOutCallsAndBoundTheirThreads() {
        var gate = new Semaphore(0);
        var guarded = new GuardedExtension(new Recorder(""), Duration.ofMillis(2));
        try {
            assertThatThrownBy(() -> guarded.run("prepare", gate::acquireUninterruptibly))
                    .hasMessageContainingAll("Recorder", "did not return from prepare()");
            Await.until("all threads are blocked", () -> {
                assertThatThrownBy(() -> guarded.run("prepare", gate::acquireUninterruptibly))
                        .isInstanceOf(ExtensionException.class);
                return gate.getQueueLength() == GuardedExtension.THREADS_MAX;
            });
            assertThatThrownBy(() -> guarded.run("prepare", () -> {})).hasMessageContaining("blocked in 64");
        } finally {
            gate.release(GuardedExtension.THREADS_MAX);
            guarded.close();
        }
    }

    @Test
    void shouldKeepPreviousVersionWhenReplacementFails() throws Exception {
        var first = new Recorder("");
        agent.put(first);
        var id = running();

        assertThatThrownBy(() -> agent.put(new Recorder("recover 1"))).hasMessageContaining("recover()");
        assertThatThrownBy(() -> agent.extensions.put("other", List.of(new Recorder(""))))
                .hasMessageContaining("plugin 'recorder' already provides");
        assertThat(first.calls).doesNotContain("close");

        var second = new Recorder("");
        agent.put(second);
        agent.runtime.signal(id, 15);
        agent.events.exited(id);
        assertThat(first.calls).endsWith("isolate", "close");
        assertThat(second.calls).containsExactly("recover 1", "cleanup");
    }

    @Test
    void shouldKeepTasksAndAddressesButStartNothingWhenRecoveryFails() throws Exception {
        agent.put(new Recorder(""));
        var network = ContainerInfo.process(List.of(), List.of(NamedNetwork.of("blue")), List.of());
        var id = agent.launch(shell(":").container(Optional.of(network)));
        agent.events.started(id);
        var known = agent.launched;
        agent.close();

        agent = FakeRuntime.in(directory);
        agent.put(new Recorder("recover 1"));
        agent.recover(known);

        assertThat(agent.events.started(id).ip()).isEqualTo("192.0.2.7");
        assertThat(agent.failure(shell(":"))).contains("plugin 'recorder' is not running");
        assertThat(agent.extensions.problem("recorder").orElseThrow()).contains("recover()");
        agent.extensions.remove("recorder");
        running();
    }

    private ContainerId running() {
        return agent.events.started(agent.launch(shell(":"))).containerId();
    }
}
