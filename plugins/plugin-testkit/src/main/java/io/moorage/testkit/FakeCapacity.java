package io.moorage.testkit;

import io.moorage.api.demand.Demand;
import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.KeptAgent;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.SupplyNote;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The calls about rented agents that a scheduler has sent to a {@link SchedulerHost}. The test decides what a survey shows. */
public final class FakeCapacity {
    private final List<SchedulerCall.RetireAgent> retirements = new ArrayList<>();
    private Function<List<MachineTemplate>, CapacitySurvey> surveys =
            asked -> new CapacitySurvey(true, List.of(), List.of(), Map.of());
    private List<SupplyNote> notes = List.of();
    private List<Demand> everyAgent = List.of();
    private Optional<List<KeptAgent>> kept = Optional.empty();

    FakeCapacity() {}

    /** Sets the response to later surveys. By default, a survey is complete and empty. */
    public void respondWith(Function<List<MachineTemplate>, CapacitySurvey> response) {
        surveys = response;
    }

    /** Returns and clears the retirements since this method was last called. They have no effect on the host's agents. */
    public List<SchedulerCall.RetireAgent> takeRetirements() {
        var taken = List.copyOf(retirements);
        retirements.clear();
        return taken;
    }

    public List<SupplyNote> notes() {
        return notes;
    }

    /** Returns the agents that the scheduler keeps, or empty if it has not reported them since it last subscribed. */
    public Optional<List<KeptAgent>> kept() {
        return kept;
    }

    /** Returns the workloads for which new agents should keep room. */
    public List<Demand> everyAgent() {
        return everyAgent;
    }

    void apply(SchedulerCall.ReportEveryAgent call) {
        everyAgent = call.workloads();
    }

    SchedulerEvent survey(SchedulerCall.SurveyCapacity call) {
        return new SchedulerEvent.CapacitySurveyed(surveys.apply(call.templates()));
    }

    void apply(SchedulerCall.RetireAgent call) {
        retirements.add(call);
    }

    void apply(SchedulerCall.ReportSupply call) {
        notes = call.notes();
    }

    void apply(SchedulerCall.KeepAgents call) {
        kept = Optional.of(call.agents());
    }

    void subscribed() {
        notes = List.of();
        everyAgent = List.of();
        kept = Optional.empty();
    }
}
