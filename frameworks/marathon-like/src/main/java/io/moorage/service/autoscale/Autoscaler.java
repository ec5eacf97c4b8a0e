package io.moorage.service.autoscale;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.TaskId;
import io.moorage.api.TaskUsage;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.service.engine.EngineListener;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the usage of autoscaled apps periodically and adjusts their instance counts. */
public final class Autoscaler implements EngineListener {
    public static final String TIMER = "autoscale";
    /** The prefix of the stored keys. */
    public static final String KEY = "autoscale:";

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** One step may double the count, or add this many. */
    private static final int STEP_UP_MIN = 4;
    /** The apps that one turn scales. Each stores its definition twice, and the master limits the size of a batch. */
    private static final int APPS_PER_TURN_MAX = 2;

    private final ServiceEngine engine;
    private final DecisionLog decisions;
    private final Map<AppId, Tracked> apps = new TreeMap<>();
    /** The apps that the current round has yet to evaluate. */
    private final Deque<AppId> pending = new ArrayDeque<>();

    private Map<TaskId, TaskUsage> usage = Map.of();
    private boolean waiting;

    private static final class Tracked {
        StabilizationWindow window = new StabilizationWindow();
        List<TaskId> sample = List.of();
        String status = "Waiting for the first measurement.";
    }

    public Autoscaler(ServiceEngine engine, Map<String, Blob> stored) {
        this.engine = engine;
        decisions = new DecisionLog(KEY, stored);
        engine.state().apps().stream().filter(Autoscaler::followsUse).forEach(app -> apps.put(app.id(), new Tracked()));
    }

    @Override
    public void appChanged(Optional<App> before, Optional<App> after) {
        var id = after.or(() -> before).orElseThrow().id();
        if (after.filter(Autoscaler::followsUse).isPresent()) {
            apps.put(id, new Tracked());
        } else if (apps.remove(id) != null) {
            decisions.remove(id);
        }
    }

    private static boolean followsUse(App app) {
        return app.definition().autoscale().isPresent()
                && app.definition().requestScale().isEmpty();
    }

    /** Continues the current round, or starts one. With too many instances, it reads a sample of each app. */
    public void timerFired(Turn turn) {
        if (!pending.isEmpty()) {
            evaluateSome(turn);
            return;
        }
        var tasks = new ArrayList<TaskId>();
        apps.forEach((id, tracked) -> {
            tracked.sample = serving(id).measurable().stream()
                    .map(Instance::taskId)
                    .limit(IoCall.ReadUsage.TASKS_MAX / apps.size())
                    .toList();
            tasks.addAll(tracked.sample);
        });
        turn.io(new IoCall.ReadUsage(tasks));
        waiting = false;
    }

    public void on(Turn turn, IoEvent event) {
        if (event instanceof IoEvent.UsageRead read) {
            usage = read.usage().stream()
                    .collect(Collectors.toMap(each -> each.task().taskId(), each -> each));
            pending.clear();
            pending.addAll(apps.keySet());
            evaluateSome(turn);
        }
    }

    public void settle(Turn turn) {
        if (!waiting && !apps.isEmpty() && engine.frameworkId().isPresent()) {
            turn.call(new SchedulerCall.SetTimer(
                    TIMER, pending.isEmpty() ? turn.now().plus(INTERVAL) : turn.now()));
            waiting = true;
        }
        decisions.flush(turn);
    }

    /** Handles {@code /v2/autoscale/ID}, given the segments of the ID. */
    public Response handle(Turn turn, Call call) {
        if (!call.method().equals("GET")) {
            return Answer.message(405, "Use GET for this path.");
        }
        var name = "/" + String.join("/", call.segments());
        return AppId.parse(name)
                .flatMap(engine.view(turn)::app)
                .flatMap(app -> report(app.id()))
                .map(json -> Answer.json(200, json))
                .orElseGet(() ->
                        Answer.message(404, "App '%s' does not exist or has no 'autoscale' field.".formatted(name)));
    }

    /** Returns the status and the decisions of an app that has the field {@code autoscale}. */
    public Optional<ObjectNode> report(AppId id) {
        return Optional.ofNullable(apps.get(id)).map(tracked -> {
            var json = JsonText.object().put("status", tracked.status);
            json.putArray("decisions").addAll(decisions.of(id));
            return json;
        });
    }

    private void evaluateSome(Turn turn) {
        int scaled = 0;
        while (!pending.isEmpty() && scaled < APPS_PER_TURN_MAX) {
            var id = pending.remove();
            var tracked = apps.get(id);
            if (tracked != null && evaluate(turn, serving(id), tracked)) {
                scaled++;
            }
        }
        waiting = false;
    }

    /** Returns whether it scaled the app. */
    private boolean evaluate(Turn turn, ServingInstances serving, Tracked tracked) {
        var newest = serving.app().definition();
        var policy = newest.autoscale().orElseThrow();
        if (newest.instances() == 0) {
            return pause(tracked, "Paused while the service has 0 instances.");
        }
        if (serving.deploying()) {
            return pause(tracked, "Paused during a deployment.");
        }
        var app = serving.definition(policy);
        int current = app.instances();
        int allowed = Math.clamp(current, policy.minInstances(), policy.maxInstances());
        if (allowed != current) {
            tracked.status = "The count was outside the limits of %d to %d."
                    .formatted(policy.minInstances(), policy.maxInstances());
            return scale(turn, app, tracked, allowed);
        }
        var measured =
                tracked.sample.stream().map(usage::get).filter(Objects::nonNull).toList();
        if (measured.isEmpty()) {
            return pause(tracked, "Waiting for a measurement of a healthy instance.");
        }
        double coverage =
                Math.min(1, (double) serving.healthy().count() / current) * measured.size() / tracked.sample.size();
        var recommendation = Recommendation.of(app, policy, measured, coverage);
        int wanted = Math.clamp(recommendation.instances(), policy.minInstances(), policy.maxInstances());
        int count = tracked.window.stabilize(policy, current, wanted, turn.now());
        tracked.status = recommendation.reason()
                + (recommendation.instances() > wanted ? " Limited to the maximum of %d.".formatted(wanted) : "");
        if (count == current && wanted != current) {
            tracked.status += " Scaling to %d once this has lasted %d s."
                    .formatted(wanted, wanted > current ? policy.scaleUpSeconds() : policy.stabilizationSeconds());
        }
        return count != current && scale(turn, app, tracked, Math.min(count, current + Math.max(current, STEP_UP_MIN)));
    }

    private static boolean pause(Tracked tracked, String status) {
        tracked.window = new StabilizationWindow();
        tracked.status = status;
        return false;
    }

    private boolean scale(Turn turn, AppDefinition app, Tracked tracked, int count) {
        engine.commands().autoscale(turn, app.id(), count);
        decisions.add(app.id(), turn.now(), app.instances(), count, tracked.status);
        apps.put(app.id(), tracked); // Only a user's change restarts the window.
        return true;
    }

    private ServingInstances serving(AppId id) {
        return new ServingInstances(engine, engine.state().app(id).orElseThrow());
    }
}
