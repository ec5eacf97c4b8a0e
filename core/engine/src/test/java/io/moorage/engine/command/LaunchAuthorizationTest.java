package io.moorage.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaunchAuthorizationTest {
    @ParameterizedTest
    @CsvSource({"false, false, false", "true, false, true", "true, true, false"})
    void shouldLaunchAPluginsRootTaskOnlyIfThePluginAdmitsWorkloads(
            boolean tenancy, boolean enforceStored, boolean launched) {
        var policy = new LaunchPolicy(Map.of(), Optional.of(LaunchRules.RESTRICTED), enforceStored);
        var scene = new Scene(new DrfAllocator(), EngineConfig.DEFAULT.enforcing(policy));
        var agent = scene.agent("host");
        var framework = scene.framework("web");
        if (tenancy) {
            var live = scene.state().live().framework(framework.id()).orElseThrow();
            var update = new SchedulerCall.UpdateFramework(Tenancy.declare(live.info()));
            scene.submit(new Command.PluginBatch(
                    new PluginId("web"), live.incarnation().orElseThrow(), new Batch(List.of(update))));
        }
        var offer = framework.offers().getFirst();
        var task = NewTask.named("t").on(offer).build();

        framework.accept(
                offer,
                task.toBuilder().command(task.command().as(Optional.of("root"))).build());

        assertThat(scene.live(agent.id()).tasks()).hasSize(launched ? 1 : 0);
        assertThat(framework.statuses("t"))
                .hasSize(launched ? 0 : 1)
                .allMatch(status -> status.message().contains("rule 'users'"));
    }
}
