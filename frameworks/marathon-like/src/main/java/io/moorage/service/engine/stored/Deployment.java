package io.moorage.service.engine.stored;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.moorage.framework.state.Always;
import io.moorage.framework.state.Required;
import io.moorage.service.model.AppId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A change of one or more apps, which locks them until it is complete. Its stages (Marathon's "steps") run in order, and
 * the steps of one stage (Marathon's "actions") run together.
 *
 * @param stage the index of the current stage
 * @param failure why the deployment has failed
 * @param rollback whether it undoes another change; a rollback is never rolled back automatically
 */
public record Deployment(
        String id,
        Instant version,
        @Required List<Step> steps,
        @Always int stage,
        @Always boolean paused,
        Optional<String> failure,
        @Always boolean rollback) {
    public Deployment {
        steps = List.copyOf(steps);
    }

    /** Marathon's words, under which clients know them. */
    public enum Action {
        StartApplication,
        ScaleApplication,
        RestartApplication,
        StopApplication
    }

    /** Whether a step compares the 5xx responses of the new version with those of the previous one. */
    public enum Comparison {
        @JsonEnumDefaultValue
        NONE,
        IF_TRAFFIC,

        /** The app has had traffic during the step. A new leader, which has no figures yet, must not take it for quiet. */
        HAS_TRAFFIC
    }

    /**
     * The change of one app.
     *
     * @param from the app's version before the change
     * @param canary whether only canaries may start, because the step has not been promoted
     */
    public record Step(
            @JsonProperty("app") AppId appId,
            Action action,
            @Always boolean pod,
            @Always int stage,
            Optional<Instant> from,
            @Always boolean canary,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Comparison comparison) {
        public String actionName() {
            return pod ? action.name().replace("Application", "Pod") : action.name();
        }

        public Step inStage(int index) {
            return new Step(appId, action, pod, index, from, canary, comparison);
        }

        Step promoted() {
            return new Step(appId, action, pod, stage, from, false, comparison);
        }

        Step withTraffic() {
            return new Step(appId, action, pod, stage, from, canary, Comparison.HAS_TRAFFIC);
        }
    }

    public List<List<Step>> stages() {
        return stages(steps);
    }

    public static List<List<Step>> stages(List<Step> steps) {
        return List.copyOf(steps.stream()
                .collect(Collectors.groupingBy(Step::stage, TreeMap::new, Collectors.toList()))
                .values());
    }

    public List<Step> current() {
        return steps.stream().filter(step -> step.stage == stage).toList();
    }

    public Step step(AppId app) {
        return steps.stream().filter(step -> step.appId.equals(app)).findFirst().orElseThrow();
    }

    public boolean halted() {
        return paused || failure.isPresent();
    }

    public Deployment inNextStage() {
        return new Deployment(id, version, steps, stage + 1, paused, failure, rollback);
    }

    public Deployment with(boolean pause, Optional<String> failed) {
        return new Deployment(id, version, steps, stage, pause, failed, rollback);
    }

    public Deployment promoted(List<Step> chosen) {
        return changing(chosen, Step::promoted);
    }

    public Deployment withTraffic(Step step) {
        return changing(List.of(step), Step::withTraffic);
    }

    private Deployment changing(List<Step> chosen, UnaryOperator<Step> change) {
        var changed = steps.stream()
                .map(step -> chosen.contains(step) ? change.apply(step) : step)
                .toList();
        return new Deployment(id, version, changed, stage, paused, failure, rollback);
    }
}
