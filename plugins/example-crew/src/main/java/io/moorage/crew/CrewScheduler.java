package io.moorage.crew;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.KindScheduler;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import io.moorage.workload.supervisor.GangSupervisor;
import io.moorage.workload.supervisor.MemberTask;
import io.moorage.workload.task.TaskEnd;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Serves the workload kind {@code crew}. */
final class CrewScheduler extends KindScheduler implements KindFormat {
    private final StateStore store;
    private final StateTable<Crew> crews;
    private final GangSupervisor gangs;

    CrewScheduler(Start start, FrameworkInfo framework) {
        super(start);
        store = new StateStore(start.state());
        crews = store.table("crews", Crew.class);
        gangs = new GangSupervisor(framework, store, this::variables);
        gangs.failWhen(this::failed);
        crews.all().forEach(this::run);
    }

    private void run(String id, Crew crew) {
        gangs.want(id, crew.members(id));
        crew.port().ifPresent(port -> gangs.serve(id, "head", port));
    }

    /** In the format, a drain is no failure. */
    private boolean failed(MemberTask task, TaskEnd end) {
        return crews.get(task.workload()).flatMap(Crew::definition).isPresent()
                ? !end.blameless()
                : end.cause() != TaskEnd.Cause.PREEMPTION;
    }

    private Map<String, String> variables(MemberTask task) {
        var head = gangs.tasks(task.workload(), "head").getFirst();
        return Map.of("CREW_HEAD", head.address(), "CREW_MEMBER", task.name());
    }

    @Override
    public Collection<String> ids() {
        return crews.all().keySet();
    }

    @Override
    public Optional<Workload> find(Turn turn, String id) {
        return crews.get(id).map(crew -> {
            ObjectNode older = crews.toJson(crew).withObject("").without("definition");
            var report =
                    gangs.report(id, crew.role()).definition(crew.definition().isPresent() ? crew.write(id) : older);
            gangs.tasks(id, "head").forEach(head -> report.endpoint("head", head.address()));
            return report.component("head", gangs.running(id, "head"), 1)
                    .scalableComponent("worker", gangs.running(id, "worker"), crew.workers());
        });
    }

    @Override
    public Optional<KindFormat> format() {
        return Optional.of(this);
    }

    @Override
    public List<FieldTable> tables() {
        return List.of(Crew.TABLE);
    }

    @Override
    public Optional<Described> describe(Turn turn, String id) {
        return crews.get(id)
                .map(crew -> new Described(crew.write(id), crew.definition().isEmpty(), List.of()));
    }

    @Override
    public Prepared prepare(Change change, Values definition) {
        var crew = Crew.read(definition, change);
        return new Prepared(crew.write(change.id()), update(change.turn(), change.id(), crew));
    }

    @Override
    public Runnable prepare(Change change, Cursor definition) {
        return update(change.turn(), change.id(), Crew.read(definition, change.role()));
    }

    @Override
    public void scale(Change change, String component, int count) {
        var crew = crews.get(change.id()).orElseThrow();
        update(change.turn(), change.id(), crew.withWorkers(count)).run();
    }

    private Runnable update(Turn turn, String id, Crew crew) {
        gangs.validate(crew.members(id));
        return () -> {
            var scaled = crews.get(id).orElse(crew).withWorkers(crew.workers());
            if (!scaled.write(id).without("source").equals(crew.write(id).without("source"))) {
                gangs.restart(turn, id);
            }
            crews.put(id, crew);
            run(id, crew);
        };
    }

    @Override
    public void remove(Change change) {
        crews.remove(change.id());
        gangs.remove(change.turn(), change.id(), change.purge());
    }

    @Override
    protected Response answerVolumes(Turn turn, Request request) {
        return gangs.answerVolumes(turn, request);
    }

    @Override
    protected void on(Turn turn, SchedulerEvent event) {
        gangs.on(turn, event);
    }

    @Override
    protected void settle(Turn turn) {
        gangs.settle(turn);
        store.flush(turn);
    }
}
