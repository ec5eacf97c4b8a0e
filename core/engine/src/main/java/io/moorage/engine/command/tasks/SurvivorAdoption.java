package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.DrainConfig;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.RentedMachine;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Updates a restored registry from an agent's first registration. The agent's state is newer than the backup, so it wins:
 * otherwise the registration would delete newer volumes, repeat old drains and kill the tasks of newer frameworks.
 */
public final class SurvivorAdoption {
    /** The real failover timeout of a framework that the backup lacks is unknown. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofMinutes(10);

    private final View view;
    private final ToMaster.Register register;
    private final AgentId id;
    private final Optional<AdmittedAgent> known;
    private final Instant now;
    private final Result.Draft draft = new Result.Draft();

    private SurvivorAdoption(View view, ToMaster.Register register, Instant now) {
        this.view = view;
        this.register = register;
        this.now = now;
        id = register.agentId().orElseThrow();
        known = view.decided().agent(id);
    }

    public static Result.Outcome of(View view, ToMaster.Register register, Instant now) {
        var adoption = new SurvivorAdoption(view, register, now);
        adoption.admit();
        adoption.adoptResources();
        adoption.adoptMaintenance();
        adoption.adoptFrameworks();
        return adoption.draft.build();
    }

    private void admit() {
        if (known.isEmpty()) {
            var info = register.info();
            draft.change(new DurableChange.AgentAdmitted(
                    id,
                    view.decided().nextAgentNumber(),
                    info.hostname(),
                    now,
                    info.resources().unreserved(),
                    Optional.empty(),
                    RentedMachine.of(info)));
            report("joined after the backup");
        }
    }

    private void adoptResources() {
        var before = known.map(AdmittedAgent::converted).orElse(Resources.NONE);
        if (!before.equals(register.converted())) {
            draft.change(new DurableChange.ResourcesConverted(id, register.converted()));
            report("has the reservations and volumes [%s]; the backup had [%s]"
                    .formatted(register.converted(), before));
        }
    }

    private void adoptMaintenance() {
        var machine = view.decided().maintenance().downMachineOf(register.info());
        boolean down = machine.isPresent()
                || known.filter(agent -> agent.standing() == AdmittedAgent.Standing.DOWN)
                        .isPresent();
        boolean drained = known.flatMap(AdmittedAgent::drain).isPresent();
        if (register.drain().isPresent()) {
            if (!down && !drained) {
                draft.change(new DurableChange.AgentDrainStarted(
                        id, new DrainConfig(register.drain().get().maxGracePeriod(), false), now));
                report("was drained or taken down after the backup, and stays drained");
            }
            return;
        }
        if (drained) {
            draft.change(new DurableChange.AgentReactivated(id));
            report("is no longer drained");
        }
        if (down) {
            machine.ifPresent(up -> draft.change(new DurableChange.MachinesBroughtUp(List.of(up))));
            draft.change(new DurableChange.AgentReadmitted(id, now));
            report("is no longer down for maintenance");
        }
    }

    private void adoptFrameworks() {
        var roles = new LinkedHashMap<FrameworkId, Role>();
        register.tasks()
                .forEach(task ->
                        roles.putIfAbsent(task.frameworkId(), task.role().orElse(Role.DEFAULT)));
        register.executors().forEach(executor -> roles.putIfAbsent(executor.frameworkId(), executor.role()));
        roles.keySet().removeAll(view.decided().frameworks().keySet());
        roles.forEach((framework, role) -> {
            var info = new FrameworkInfo("unknown", "", List.of(role), FAILOVER_TIMEOUT, Set.of(), "", "");
            draft.change(new DurableChange.FrameworkSubscribed(framework, info, Optional.empty()));
            draft.change(new DurableChange.FrameworkDisconnected(framework, now.plus(FAILOVER_TIMEOUT)));
            report("runs tasks of framework '%s', which the backup lacks".formatted(framework.value()));
        });
    }

    private void report(String difference) {
        draft.effect(new Effect.Note("Agent '%s' %s.".formatted(id.value(), difference)));
        if (view.decided().held()) {
            draft.change(new DurableChange.RestoreDifferenceFound(id, difference));
        }
    }
}
