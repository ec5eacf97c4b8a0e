package io.moorage.engine.machines;

import io.moorage.api.AgentInfo;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import io.moorage.api.machine.Shortage;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A plugin that takes no offers and makes the calls of node pools. */
final class Surveyor {
    private final Scene scene;
    private final FakeFramework framework;

    Surveyor(Scene scene) {
        this.scene = scene;
        framework = scene.framework("pools").call(new SchedulerCall.Suppress(Set.of()));
        framework.offers().forEach(offer -> framework.decline(offer, Duration.ZERO));
    }

    /** Returns a machine of 1024 MiB and these CPUs, with text attributes given as names and values in turn. */
    static AgentInfo machine(double cpus, String... attributes) {
        var byName = new TreeMap<String, Value>();
        for (int i = 0; i < attributes.length; i += 2) {
            byName.put(attributes[i], new Value.Text(attributes[i + 1]));
        }
        return new AgentInfo("new", "0.0.0.0", 0, Resources.of(cpus, 1024, 0), byName, "0");
    }

    static MachineTemplate template(String id, double cpus, String... attributes) {
        return new MachineTemplate(id, machine(cpus, attributes));
    }

    /** Returns an agent of 4 CPUs that has yet to register. */
    static FakeAgent rented(Scene scene, String machineId) {
        return new FakeAgent(scene, machineId)
                .like(MachineAttributes.MACHINE, new Value.Text(machineId))
                .like(MachineAttributes.POOL, new Value.Text("burst"));
    }

    FakeFramework framework() {
        return framework;
    }

    CapacitySurvey survey(MachineTemplate... templates) {
        framework.forgetHeard().call(new SchedulerCall.SurveyCapacity(List.of(templates)));
        return framework.heard(SchedulerEvent.CapacitySurveyed.class).getLast().survey();
    }

    /** Returns each shortage as {@code "demand: 2 on [a] + 1 on [b] | 3 on [c]"}, with a bar between options. */
    List<String> shortages(MachineTemplate... templates) {
        return survey(templates).shortages().stream()
                .map(shortage -> shortage.demandId() + ": "
                        + shortage.options().stream().map(Surveyor::text).collect(Collectors.joining(" | ")))
                .toList();
    }

    private static String text(Shortage.Option option) {
        return option.tasks().stream()
                .map(tasks -> tasks.count() + " on " + tasks.templates())
                .collect(Collectors.joining(" + "));
    }

    Optional<RentedAgent> find(FakeAgent agent) {
        return survey().agents().stream()
                .filter(rented -> rented.id().equals(agent.id()))
                .findFirst();
    }

    RentedAgent agent(FakeAgent agent) {
        return find(agent).orElseThrow();
    }

    void retire(FakeAgent agent, Retirement retirement) {
        framework.call(new SchedulerCall.RetireAgent(agent.id(), retirement, Optional.empty()));
    }

    boolean isGone(FakeAgent agent) {
        return scene.state().decided().agent(agent.id()).orElseThrow().gone();
    }
}
