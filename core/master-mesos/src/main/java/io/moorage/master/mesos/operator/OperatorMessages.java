package io.moorage.master.mesos.operator;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.endpoints.AgentMessages;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.DrainInfo;
import io.moorage.engine.state.InverseStanding;
import io.moorage.wire.Message;
import io.moorage.wire.OfferMessages;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.scheduler.FrameworkMessages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** What operators decided, and the small parts of answers, as messages of Mesos' v1 API. */
final class OperatorMessages {
    private static final ResourceMessages.Form BARE = new ResourceMessages.Form(Optional.empty(), true);

    private OperatorMessages() {}

    static Message drain(DrainInfo drain) {
        return newMessage("DrainInfo")
                .set("state", drain.state().name())
                .set("config", AgentMessages.drain(drain.config()))
                .build();
    }

    /** What roles hold, each resource with its role. */
    static List<Message> held(SortedMap<Role, Resources> byRole) {
        return byRole.entrySet().stream()
                .flatMap(held -> ResourceMessages.shown(held.getValue(), Optional.of(held.getKey())).stream())
                .toList();
    }

    /** Resources that are nobody's in particular. */
    static List<Message> bare(Resources resources) {
        return ResourceMessages.write(resources, BARE);
    }

    /** The roles that somebody gave a weight. */
    static List<DecidedRole> weighed(ClusterState state) {
        return decided(state).stream()
                .filter(role -> role.weight() != DecidedRole.WEIGHT)
                .toList();
    }

    private static List<DecidedRole> decided(ClusterState state) {
        return state.decided().roles().values().stream()
                .sorted(Comparator.comparing(DecidedRole::role, Role.BY_TREE))
                .toList();
    }

    static Message quota(ClusterState state) {
        var quotas = decided(state).stream()
                .filter(role -> !role.quota().equals(Quota.NONE))
                .toList();
        return newMessage("quota.QuotaStatus")
                .set("infos", quotas.stream().map(OperatorMessages::info).toList())
                .set("configs", quotas.stream().map(OperatorMessages::config).toList())
                .build();
    }

    private static Message info(DecidedRole role) {
        return newMessage("quota.QuotaInfo")
                .set("role", role.role().value())
                .set("guarantee", bare(Resources.of(role.quota().guarantees())))
                .build();
    }

    private static Message config(DecidedRole role) {
        return newMessage("quota.QuotaConfig")
                .set("role", role.role().value())
                .set("guarantees", FrameworkMessages.amounts(role.quota().guarantees()))
                .set("limits", FrameworkMessages.amounts(role.quota().limits()))
                .build();
    }

    static Message schedule(ClusterState state) {
        return newMessage("maintenance.Schedule")
                .set(
                        "windows",
                        state.decided().maintenance().schedule().windows().stream()
                                .map(OperatorMessages::window)
                                .toList())
                .build();
    }

    private static Message window(MaintenanceWindow window) {
        return newMessage("maintenance.Window")
                .set(
                        "machine_ids",
                        window.machines().stream()
                                .map(OperatorMessages::machine)
                                .toList())
                .set("unavailability", OfferMessages.unavailability(window.unavailability()))
                .build();
    }

    static Message machine(MachineId machine) {
        return newMessage("MachineID")
                .set("hostname", machine.hostname())
                .set("ip", machine.ip())
                .build();
    }

    /** Which machines of the schedule are down, and which are not yet. */
    static Message maintenance(ClusterState state) {
        var maintenance = state.decided().maintenance();
        var machines = maintenance.schedule().windows().stream()
                .flatMap(window -> window.machines().stream())
                .toList();
        var answers = answers(state);
        return newMessage("maintenance.ClusterStatus")
                .set(
                        "draining_machines",
                        machines.stream()
                                .filter(machine -> !maintenance.down().contains(machine))
                                .map(machine -> newMessage("maintenance.ClusterStatus.DrainingMachine")
                                        .set("id", machine(machine))
                                        .set("statuses", answers.getOrDefault(machine, List.of()))
                                        .build())
                                .toList())
                .set(
                        "down_machines",
                        machines.stream()
                                .filter(maintenance.down()::contains)
                                .map(OperatorMessages::machine)
                                .toList())
                .build();
    }

    /** What frameworks that run something on a machine were asked, and what they said. */
    private static Map<MachineId, List<Message>> answers(ClusterState state) {
        var answers = new HashMap<MachineId, List<Message>>();
        for (var agent : state.agents()) {
            var machine = state.decided().maintenance().machineOf(agent.info());
            var standings = state.live().inverseOffers().of(agent.id());
            if (machine.isPresent() && !standings.isEmpty()) {
                var known = answers.computeIfAbsent(machine.get(), key -> new ArrayList<>());
                standings.forEach(standing -> known.add(answer(standing)));
            }
        }
        return answers;
    }

    private static Message answer(InverseStanding standing) {
        return newMessage("allocator.InverseOfferStatus")
                .set("status", standing.status().name())
                .set("framework_id", StatusMessages.id("FrameworkID", standing.frameworkId()))
                .set("timestamp", StatusMessages.time(standing.statusAt()))
                .build();
    }
}
