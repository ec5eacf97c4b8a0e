package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.master.server.Feature;
import io.moorage.protocol.api.AgentApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This module's class path has no {@link MasterModule}, because they all depend on it. */
class KernelAloneTest {
    @TempDir
    private Path data;

    @Test
    void shouldRunTaskWithoutAnyModule() throws IOException {
        // given
        var launcher = new TaskLauncher("only");
        try (var master = RunningMaster.start(data, launcher.plugins());
                // when
                var agent = launcher.runOn(master)) {

            // then
            assertThat(master.master.kernel.modules.all()).isEmpty();
            assertThat(master.state().encode()).contains("\"only\"", "TASK_RUNNING");
            assertThat(master.master.operations())
                    .contains(AgentApi.LIST_AGENTS)
                    .doesNotContain(AgentApi.GET_AGENT);
        }
    }

    @Test
    void shouldCreateEachModuleOnceAndAfterThoseThatItUses() throws IOException {
        try (var master = RunningMaster.start(data, Map.of())) {
            var kernel = master.master.kernel;
            var found = new ArrayList<Modules>();
            found.add(new Modules(List.of(
                    new Listed(Upper.class, () -> new Upper(found.getFirst().get(Lower.class, kernel))),
                    new Listed(Lower.class, Lower::new))));

            found.getFirst().createAll(kernel);

            assertThat(found.getFirst().all()).containsExactly(new Lower(), new Upper(new Lower()));
        }
    }

    @Test
    void shouldNameModuleThatIsMissingOrUsesItself() throws IOException {
        try (var master = RunningMaster.start(data, Map.of())) {
            var kernel = master.master.kernel;
            var found = new ArrayList<Modules>();
            found.add(new Modules(List.of(
                    new Listed(Lower.class, () -> found.getFirst().get(Lower.class, kernel)))));

            assertThatThrownBy(() -> master.master.module(Upper.class))
                    .hasMessageContaining("'Upper': no jar lists its factory");
            assertThatThrownBy(() -> found.getFirst().createAll(kernel))
                    .hasMessageContaining("'Lower': it depends on itself");
        }
    }

    private record Listed(Class<? extends MasterModule> type, Supplier<MasterModule> module)
            implements MasterModule.Factory {
        @Override
        public MasterModule create(Kernel kernel) {
            return module.get();
        }
    }

    private record Lower() implements MasterModule {
        @Override
        public List<Feature> start() {
            return List.of();
        }
    }

    private record Upper(Lower lower) implements MasterModule {
        @Override
        public List<Feature> start() {
            return List.of();
        }
    }
}
