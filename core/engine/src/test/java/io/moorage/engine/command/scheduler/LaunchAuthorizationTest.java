package io.moorage.engine.command.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.HostAccess;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.CapabilityGate;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LaunchAuthorizationTest {
    private static final Role RED = new Role("red");
    private static final LaunchPolicy POLICY =
            new LaunchPolicy(Map.of(RED, LaunchRules.RESTRICTED), Optional.empty(), false);

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host");
    private final FakeFramework plugin = new FakeFramework(scene, "web").in("red");
    private int tasks;

    @Test
    void shouldCheckAPluginThatDeclaresTenancy() {
        restart(POLICY);

        assertThat(launches("root")).isFalse();
        assertThat(launches(RoleUser.of(RED))).isTrue();
    }

    @Test
    void shouldSendTheHostGrantsOfATeamAndNoneForOthers() {
        var logins = List.of("registry.test/red");
        var granting = new LaunchRules(Optional.empty(), false, true, Map.of(HostGrants.REGISTRY_LOGINS, logins));

        assertThat(grants(Map.of(), "root")).isEmpty();
        assertThat(grants(Map.of(), RoleUser.of(RED))).contains(HostGrants.NONE);
        assertThat(grants(Map.of(RED, granting), RoleUser.of(RED)))
                .contains(new HostGrants(List.of(), List.of(), logins));
        assertThat(grants(Map.of(RED, LaunchRules.UNRESTRICTED), RoleUser.of(RED)))
                .isEmpty();
    }

    private Optional<HostGrants> grants(Map<Role, LaunchRules> roles, String user) {
        restart(new LaunchPolicy(roles, Optional.empty(), false));
        declare();
        assertThat(launches(user)).isTrue();
        return agent.heard(ToAgent.Launch.class).getLast().terms().grants();
    }

    @Test
    void shouldExemptOnlyWhatWasStoredBeforeThePolicy() {
        restart(POLICY);
        declare("root");
        assertThat(launches("root")).isTrue();
        assertThat(launches("later")).isFalse();

        restart(POLICY);
        declare("root", "later");
        assertThat(launches("root")).isTrue();
        assertThat(launches("later")).isFalse();

        restart(new LaunchPolicy(Map.of(), Optional.of(LaunchRules.RESTRICTED), false));
        declare("later");
        assertThat(launches("later")).isTrue();
        assertThat(launches("root")).isFalse();
    }

    @Test
    void shouldLendAnExemptionToThePluginThatExecutesTheRuns() {
        restart(POLICY);
        declare();
        var timer = new FakeFramework(scene, "timer").in("blue");
        timer.subscribe();
        timer.call(new SchedulerCall.Suppress(Set.of()));
        timer.call(
                new SchedulerCall.DeclareStored(HostAccess.of(RED, task("root")).toList()));
        var info = scene.state().live().framework(timer.id()).orElseThrow().info();
        var labels =
                new TreeMap<>(Map.of(PluginLabels.RUNS_IN, plugin.pluginId().value()));
        assertThat(launches("root")).isFalse();

        timer.call(new SchedulerCall.UpdateFramework(
                info.with(new FrameworkProfile(info.profile().checkpoint(), labels))));
        timer.call(new SchedulerCall.Suppress(Set.of()));

        assertThat(launches("root")).isTrue();
        assertThat(launches("later")).isFalse();
    }

    @Test
    void shouldDropAnExemptionThatIsNoLongerNeeded() {
        restart(POLICY);
        declare("root");
        declare();
        declare("root");

        assertThat(launches("root")).isFalse();
    }

    @Test
    void shouldExemptNothingIfStoredWorkloadsAreEnforced() {
        restart(new LaunchPolicy(POLICY.roles(), Optional.empty(), true));
        declare("root");

        assertThat(launches("root")).isFalse();
    }

    @Test
    void shouldRestrictATenantsRoleWithoutAPolicyUnlessThePluginAdmitsWorkloads() {
        restart(LaunchPolicy.NONE);
        assertThat(launches("root")).isTrue();

        scene.submit(new Command.IssueToken(
                new Ticket(1),
                new IssuedToken(
                        "id",
                        "ann",
                        List.of(RED),
                        false,
                        scene.now(),
                        scene.now().plusSeconds(600))));
        assertThat(launches("root")).isFalse();

        declare();
        assertThat(launches("root")).isTrue();
        assertThat(scene.state().decided().plugin(plugin.pluginId()).exemption())
                .isEmpty();
    }

    @Test
    void shouldHonorTheOldPolicyUntilThePluginDeclaresItsWorkloadsUnderTheNewOne() {
        restart(LaunchPolicy.NONE);
        declare();

        store(POLICY);
        assertThat(launches("root")).isTrue();
        declare("root");

        assertThat(launches("root")).isTrue();
        assertThat(launches("later")).isFalse();
        store(new LaunchPolicy(POLICY.roles(), Optional.empty(), true));
        assertThat(launches("root")).isFalse();
    }

    @Test
    void shouldPreferTheStoredPolicyToTheFlagOfANewLeader() {
        restart(POLICY);
        store(LaunchPolicy.NONE);
        assertThat(launches("root")).isTrue();
        store(POLICY);
        assertThat(launches("root")).isFalse();

        restart(LaunchPolicy.NONE);

        assertThat(launches("root")).isFalse();
    }

    @Test
    void shouldStoreRulesWhileAMasterIsDown() {
        scene.gatedBy(CapabilityGate.among(Set::of));

        store(POLICY);

        assertThat(scene.state().decided().rules().version()).isOne();
    }

    private void store(LaunchPolicy policy) {
        scene.submit(new Command.ChangeRules(new Ticket(1), Map.of(), Optional.of(policy), Optional.empty()));
    }

    private void restart(LaunchPolicy policy) {
        scene.enforcing(policy);
        agent.register();
        plugin.subscribe();
        var info = scene.state().live().framework(plugin.id()).orElseThrow().info();
        plugin.call(new SchedulerCall.UpdateFramework(Tenancy.declare(info)));
    }

    private void declare(String... users) {
        plugin.call(new SchedulerCall.DeclareStored(
                Stream.of(users).flatMap(user -> HostAccess.of(RED, task(user))).toList()));
    }

    private TaskInfo task(String user) {
        return TaskInfo.process(
                new TaskId("t" + tasks++),
                "t",
                agent.id(),
                Resources.of(0.1, 32, 0),
                CommandInfo.shell("true", Map.of()).as(Optional.of(user)));
    }

    private boolean launches(String user) {
        scene.advance(Duration.ofSeconds(6));
        var task = task(user);
        plugin.accept(plugin.offers().getFirst(), task);
        boolean launched = scene.live(agent.id()).tasks().containsKey(new TaskKey(plugin.id(), task.taskId()));
        assertThat(plugin.statuses(task.taskId().value()))
                .hasSize(launched ? 0 : 1)
                .allMatch(status -> status.message().contains("rule 'users'"));
        return launched;
    }
}
