package io.moorage.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Quota;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.Scene;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What one tenant is shown holds no trace of another. */
class SightTest {
    private static final Ticket TICKET = new Ticket(1);

    private static Sight onlyIn(Role role) {
        return new Sight() {
            @Override
            public boolean framework(FrameworkInfo info) {
                return info.roles().stream().allMatch(in -> in.within(role));
            }

            @Override
            public boolean tasks(FrameworkInfo of) {
                return framework(of);
            }

            @Override
            public boolean role(Role other) {
                return other.within(role);
            }

            @Override
            public boolean quota(Role other) {
                return other.within(role);
            }

            @Override
            public boolean maintenance() {
                return true;
            }

            @Override
            public boolean flags() {
                return false;
            }
        };
    }

    @Test
    void shouldHoldNoTraceOfWhatMayNotBeSeen() {
        // given: each tenant has a task, an offer, a reservation, a quota and a kill that is owed
        var scene = new Scene();
        for (var tenant : new String[] {"red", "blue"}) {
            var role = new Role(tenant + "/team");
            var framework =
                    scene.framework(tenant + "-framework").in(role.value()).subscribe();
            // Who has least is offered it.
            var agent = scene.agent("host-of-" + tenant.length());
            framework.runs(tenant + "-task", agent);
            framework.call(new SchedulerCall.Kill(new TaskId(tenant + "-task"), Optional.empty(), Optional.empty()));
            scene.submit(new Command.SetQuotas(
                    TICKET,
                    Map.of(role, new Quota(new TreeMap<>(), new TreeMap<>(Map.of("cpus", Scalar.of(100))))),
                    true));
            scene.submit(new Command.SetWeights(TICKET, Map.of(role, 2.0)));
            scene.submit(new Command.ConvertResources(
                    TICKET,
                    agent.id(),
                    new ResourceOperation.Reserve(Resources.of(1, 8, 0)
                            .reserve(Reservation.dynamic(role, Optional.of(tenant + "-operator"))))));
        }
        var whole = scene.state();

        // when
        var seen = VisibleStateApplier.apply(whole, onlyIn(new Role("red")));

        // then
        assertThat(whole.toString()).contains("blue-framework", "blue-task", "blue-operator", "blue/team");
        assertThat(seen.toString())
                .contains("red-framework", "red-task", "red-operator", "red/team")
                .doesNotContain("blue");
        assertThat(seen.agents()).hasSameSizeAs(whole.agents());
        assertThat(VisibleStateApplier.apply(whole, Sight.ALL)).isSameAs(whole);
    }
}
