package io.moorage.batch.engine;

import io.moorage.api.Blob;
import io.moorage.api.HealthCheck;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.gang.Assignment;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.route.RoutePublisher;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** The jobs that have a {@code port}. Their routes exist until they end, and lead to the first task while it is healthy. */
public final class JobPorts {
    private static final String KIND = "batch";
    private static final String TABLE = "moorage.ports";

    /** The start of the keys of the stored records. */
    static final String KEY_PREFIX = TABLE + "/";

    private final BatchState state;
    private final RoutePublisher routes = new RoutePublisher(KIND);
    private final StateStore store;
    private final StateTable<Listener> listeners;
    private final Set<String> changed = new TreeSet<>();

    /** The stored record of a job's latest task with the port. */
    record Listener(TaskId task, Address address, boolean checked, boolean ready) {}

    JobPorts(BatchState state, SortedMap<String, Blob> stored) {
        this.state = state;
        store = new StateStore(stored.subMap(KEY_PREFIX, KEY_PREFIX + Character.MAX_VALUE));
        listeners = store.table(TABLE, Listener.class);
    }

    /** Adds a job's URLs and the problems of its routes to its report. */
    public Workload describe(String id, Workload report) {
        var listener = state.job(id).flatMap(this::listener);
        listener.ifPresent(own -> report.endpoint(
                "port", own.address().host() + ":" + own.address().port()));
        if (listener.filter(own -> own.checked() && !own.ready()).isPresent()) {
            report.note("It has not passed its latest health check, so it gets no requests.");
        }
        return routes.describe(id, report);
    }

    void changed(Job job) {
        if (job.definition().options().served().isPresent()) {
            changed.add(job.id());
        }
    }

    /** Returns the host port for a job's {@code port}, if this member has it. */
    private static Optional<Integer> hostPort(Job job, Assignment member) {
        var options = job.definition().options();
        return options.served()
                .filter(any -> member.rank() == 0)
                .map(any -> member.ports().get(options.ports()));
    }

    /** Prepares the task of a gang's member, and returns its health checks. */
    static List<HealthCheck> prepare(Job job, Assignment member, TaskBuilder task) {
        var hostPort = hostPort(job, member);
        if (hostPort.isEmpty()) {
            return List.of();
        }
        var port = job.definition().options().served().orElseThrow();
        task.listen(hostPort.get(), port.port());
        if (!port.routes().isEmpty()) {
            task.routed(hostPort.get());
        }
        return port.checks(task, List.of(hostPort.get()));
    }

    void launched(Job job, Assignment member, TaskInfo task) {
        hostPort(job, member)
                .filter(any -> Address.isValidHost(member.ip()))
                .ifPresent(port -> listeners.put(
                        job.id(),
                        new Listener(
                                task.taskId(),
                                new Address(member.ip(), port),
                                task.healthCheck().isPresent(),
                                false)));
    }

    void on(SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed) {
            changed.addAll(listeners.all().keySet());
            state.jobs().forEach(this::changed);
            routes.subscribed(List.of());
        } else if (event instanceof SchedulerEvent.RoutesReported reported) {
            routes.on(reported);
        } else if (event instanceof SchedulerEvent.Update(var status)
                && !listeners.all().isEmpty()) {
            state.tracker().find(status.taskId()).ifPresent(task -> updated(task.jobId(), status));
        }
    }

    /** A status without a result, such as that of a reconciliation, leaves the last one. */
    private void updated(String id, TaskStatus status) {
        listeners.get(id).filter(own -> own.task().equals(status.taskId())).ifPresent(own -> {
            boolean ready = status.state() == TaskState.TASK_RUNNING
                    && (!own.checked() || status.healthy().orElse(own.ready()));
            if (status.state() != TaskState.TASK_UNREACHABLE) {
                listeners.put(id, new Listener(own.task(), own.address(), own.checked(), ready));
            }
            changed.add(id);
        });
    }

    void settle(Turn turn) {
        for (var id : changed) {
            routes.changed(id);
            if (state.job(id).flatMap(this::listener).isEmpty()) {
                listeners.remove(id);
            }
        }
        changed.clear();
        routes.settle(turn, this::workload);
        store.flush(turn);
    }

    private Optional<Listener> listener(Job job) {
        return listeners
                .get(job.id())
                .filter(own -> state.tracker().find(own.task()).isPresent());
    }

    private Optional<RoutedWorkload> workload(String id) {
        return state.job(id).filter(job -> !job.over() && !job.removing()).flatMap(job -> {
            var ready = listener(job)
                    .filter(own -> own.ready()
                            && !job.ending()
                            && !state.tracker().find(own.task()).orElseThrow().unreachable())
                    .map(Listener::address);
            return job.definition()
                    .options()
                    .served()
                    .flatMap(port -> port.routes()
                            .toWorkload(
                                    KIND,
                                    id,
                                    job.definition().role(),
                                    ready.stream().toList(),
                                    Optional.empty()));
        });
    }
}
