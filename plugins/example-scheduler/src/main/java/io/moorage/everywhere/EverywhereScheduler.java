package io.moorage.everywhere;

import static io.moorage.everywhere.EverywhereFactory.PATH;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Acknowledge;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerCall.Delete;
import io.moorage.api.scheduler.SchedulerCall.Kill;
import io.moorage.api.scheduler.SchedulerCall.Launch;
import io.moorage.api.scheduler.SchedulerCall.Put;
import io.moorage.api.scheduler.SchedulerCall.Reconcile;
import io.moorage.api.scheduler.SchedulerCall.Respond;
import io.moorage.api.scheduler.SchedulerCall.Revive;
import io.moorage.api.scheduler.SchedulerCall.SetTimer;
import io.moorage.api.scheduler.SchedulerCall.TaskReference;
import io.moorage.api.scheduler.SchedulerEvent.AgentRecovered;
import io.moorage.api.scheduler.SchedulerEvent.Error;
import io.moorage.api.scheduler.SchedulerEvent.Failure;
import io.moorage.api.scheduler.SchedulerEvent.Offers;
import io.moorage.api.scheduler.SchedulerEvent.Recovered;
import io.moorage.api.scheduler.SchedulerEvent.Requested;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.api.scheduler.SchedulerEvent.Subscribed;
import io.moorage.api.scheduler.SchedulerEvent.TimerFired;
import io.moorage.api.scheduler.SchedulerEvent.Update;
import io.moorage.api.scheduler.Start;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A scheduler that keeps one task of each job running on every agent. It owns no thread, clock or connection: it
 * receives events, returns calls and stores durable state with {@code Put}. The host calls it from one thread at a
 * time.
 */
final class EverywhereScheduler implements Scheduler {
    /** The maximum number of jobs. Anything that clients can create needs a limit. */
    static final int JOBS_MAX = 100;

    /** The filter for unused resources. They are offered again when it expires or the scheduler revives. */
    private static final Filters LATER = new Filters(Duration.ofMinutes(1));

    /** A launched task and its last reported state. */
    private record Task(String job, AgentId agentId, TaskState state, Instant since) {}

    // Jobs by name, stored as job:NAME.
    private final TreeMap<String, Job> jobs = new TreeMap<>();
    // Tasks by ID, stored as task:ID. An entry stays until the task terminates, even if its job is deleted.
    private final TreeMap<String, Task> tasks = new TreeMap<>();
    // Launch delays by job and agent. They are not stored, because an immediate retry after a restart is harmless.
    private final TreeMap<String, Wait> waits = new TreeMap<>();

    /** Restores the scheduler from committed state, which is all that survives a restart, crash or upgrade. */
    EverywhereScheduler(Start start) {
        start.state().forEach((key, value) -> {
            var name = key.substring(key.indexOf(':') + 1);
            if (key.startsWith("job:")) {
                jobs.put(name, Job.of(name, value));
            } else {
                var job = name.substring(0, name.indexOf('.')); // see the ID format in launch()
                tasks.put(name, new Task(job, new AgentId(value.toUtf8()), TaskState.TASK_UNKNOWN, start.now()));
            }
        });
    }

    /** Handles one event. The returned calls are committed atomically, which keeps the rest of this class simple. */
    @Override
    public Batch on(Delivery delivery) {
        var calls = new ArrayList<SchedulerCall>();
        switch (delivery.event()) {
            case Subscribed subscribed -> {} // offers arrive without a request
            case Offers made -> made.offers().forEach(offer -> use(offer, delivery, calls));
            case Rescind rescind -> {} // this scheduler never holds an offer
            case Update update -> heard(update.status(), delivery.now(), calls);
            case Failure failure -> {} // tasks are tied to their agent, so wait for it to return
            case AgentRecovered recovered -> reconcile(recovered.agentId(), calls);
            case Recovered recovered -> calls.add(new Reconcile(List.of())); // heard() kills any unknown tasks
            case TimerFired fired -> calls.add(new Revive(Set.of())); // a backoff expired: clear the filters
            case Requested asked -> calls.add(new Respond(asked.requestId(), answer(asked.request(), calls)));
            case Error error -> {} // an operator removed the framework; no more events follow
            default -> {} // events of features that this scheduler does not use, and those of later releases
        }
        return new Batch(calls);
    }

    /** Accepts or declines the offer immediately, because other frameworks cannot use resources that are on offer. */
    private void use(Offer offer, Delivery delivery, List<SchedulerCall> calls) {
        var left = offer.resources();
        var launches = new ArrayList<TaskInfo>();
        for (var entry : jobs.entrySet()) {
            var name = entry.getKey();
            var needs = entry.getValue().resources();
            var place = name + " " + offer.agentId().value();
            var wait = waits.get(place);
            boolean now = (wait == null || !delivery.now().isBefore(wait.until()))
                    && tasks.values().stream()
                            .noneMatch(t -> (t.job() + " " + t.agentId().value()).equals(place));
            if (now && left.contains(needs)) {
                left = left.minus(needs);
                launches.add(launch(name, entry.getValue(), offer, delivery, calls));
            } else if (now) { // record the reason for the job's status response
                var reason = "needs %s, but the offer has %s".formatted(needs, left);
                waits.put(place, Wait.forRoom(reason, delivery.now()));
            }
        }
        var ids = List.of(offer.id());
        calls.add(launches.isEmpty() ? new Decline(ids, LATER) : new Accept(ids, List.of(new Launch(launches)), LATER));
    }

    private TaskInfo launch(String name, Job job, Offer offer, Delivery delivery, List<SchedulerCall> calls) {
        // The ID is unique: a delivery launches a job once per agent, and each delivery has new entropy.
        var id = "%s.%s.%016x".formatted(name, offer.agentId().value(), delivery.entropy());
        tasks.put(id, new Task(name, offer.agentId(), TaskState.TASK_STAGING, delivery.now()));
        // Store the task in the batch that launches it, so that a restarted scheduler knows every running task.
        calls.add(new Put("task:" + id, Blob.utf8(offer.agentId().value())));
        var command = CommandInfo.shell(job.command(), Map.of()); // no variables beyond those that the agent adds
        return TaskInfo.process(new TaskId(id), name, offer.agentId(), job.resources(), command);
    }

    private void heard(TaskStatus status, Instant now, List<SchedulerCall> calls) {
        var id = status.taskId();
        var task = tasks.get(id.value());
        // UNKNOWN means that the master no longer knows the agent. An UNREACHABLE task may return with its agent.
        boolean over = status.state().terminal() || status.state() == TaskState.TASK_UNKNOWN;
        if (task == null && !over) { // a task that was already written off has reappeared
            calls.add(new Kill(id, status.agentId(), Optional.empty()));
        } else if (task != null && over) {
            tasks.remove(id.value());
            calls.add(new Delete("task:" + id.value()));
            var place = task.job() + " " + task.agentId().value();
            var before = Optional.ofNullable(waits.get(place));
            var wait = Wait.afterEnd(status, before, Duration.between(task.since(), now), now);
            waits.put(place, wait);
            calls.add(new SetTimer(place, wait.until())); // replaces any timer for this job and agent
        } else if (task != null && task.state() != status.state()) {
            tasks.put(id.value(), new Task(task.job(), task.agentId(), status.state(), now));
        }
        // The agent resends an update until it is acknowledged. Acknowledging in this batch means that none is lost.
        status.uuid().ifPresent(uuid -> {
            calls.add(new Acknowledge(id, status.agentId().orElseThrow(), uuid));
        });
    }

    /** Reconciles the known tasks of a recovered agent. The results arrive as status updates. */
    private void reconcile(AgentId agentId, List<SchedulerCall> calls) {
        tasks.forEach((id, task) -> {
            if (task.agentId().equals(agentId)) {
                calls.add(new Reconcile(List.of(new TaskReference(new TaskId(id), Optional.of(agentId)))));
            }
        });
    }

    // ---- HTTP: GET PATH lists the jobs; GET, PUT and DELETE PATH/NAME read, store and delete a job

    private Response answer(Request request, List<SchedulerCall> calls) {
        var name = request.path().substring(PATH.length()).replaceFirst("^/", "");
        if (!jobs.containsKey(name) && Set.of("GET", "DELETE").contains(request.method()) && !name.isEmpty()) {
            return answer(404, "There is no job '" + name + "'.");
        }
        return switch (request.method() + (name.isEmpty() ? "" : " NAME")) {
            case "GET" -> answer(200, jobs.keySet().stream().map(this::show).toList());
            case "GET NAME" -> answer(200, show(name));
            case "PUT NAME" -> put(name, request.body(), calls);
            case "DELETE NAME" -> {
                jobs.remove(name);
                calls.add(new Delete("job:" + name));
                end(name, calls);
                yield answer(200, "Job '" + name + "' was deleted."); // every response is sent after the commit
            }
            default -> answer(405, "Method not allowed. Use GET to list jobs, or GET, PUT or DELETE with a job name.");
        };
    }

    private Response put(String name, Blob body, List<SchedulerCall> calls) {
        if (jobs.size() >= JOBS_MAX && !jobs.containsKey(name)) {
            return answer(409, "The limit of " + JOBS_MAX + " jobs has been reached. Delete a job first.");
        }
        try {
            var job = Job.of(name, body);
            if (!job.equals(jobs.put(name, job))) {
                calls.add(new Put("job:" + name, job.json()));
                end(name, calls); // kill the old version; each task is replaced when it terminates
                calls.add(new Revive(Set.of())); // clear the filters so that every agent is offered
            }
            return answer(200, show(name));
        } catch (IllegalArgumentException e) {
            return answer(400, String.valueOf(e.getMessage()));
        }
    }

    /** Kills the job's tasks. One call is enough: the master retries until the task is terminal, even after crashes. */
    private void end(String name, List<SchedulerCall> calls) {
        waits.keySet().removeIf(place -> place.startsWith(name + " "));
        tasks.forEach((id, task) -> {
            if (task.job().equals(name)) {
                calls.add(new Kill(new TaskId(id), Optional.of(task.agentId()), Optional.empty()));
            }
        });
    }

    /** Returns the job and, for each agent, the task's state or the reason it is waiting. */
    private Map<String, Object> show(String name) {
        var agents = new TreeMap<String, String>();
        waits.forEach((place, wait) -> {
            if (place.startsWith(name + " ")) {
                agents.put(place.substring(name.length() + 1), "waits: " + wait.reason());
            }
        });
        tasks.values().stream()
                .filter(task -> task.job().equals(name))
                .forEach(task -> agents.put(task.agentId().value(), task.state().name()));
        return new TreeMap<>(Map.of("name", name, "job", jobs.get(name), "agents", agents));
    }

    private static Response answer(int status, Object body) {
        var json = Job.JSON.valueToTree(body instanceof String sentence ? Map.of("message", sentence) : body);
        return new Response(status, Map.of("content-type", "application/json"), Blob.utf8(json.toString()));
    }
}
