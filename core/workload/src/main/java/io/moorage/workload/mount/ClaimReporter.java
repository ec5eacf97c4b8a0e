package io.moorage.workload.mount;

import io.moorage.api.Internal;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.volume.VolumeClaim.Submission;
import io.moorage.api.volume.VolumeUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Tells the master which named volumes a scheduler's definitions mount. It stores nothing: each subscription derives the claims from
 * the definitions again, so that none outlives its workload.
 */
@Internal
public final class ClaimReporter {
    private final Map<String, List<VolumeUse>> reported = new HashMap<>();
    private final Map<String, Submission> submissions = new HashMap<>();
    private final Map<String, Submission> remembered = new HashMap<>();
    private final Set<String> changed = new LinkedHashSet<>();
    private final Set<String> removed = new LinkedHashSet<>();

    /** Takes note that a workload's claims may have changed. */
    public void changed(String id) {
        changed.add(id);
    }

    /** Takes note of a definition that was accepted, even if it changed nothing. */
    public void submitted(String id, Submission submission) {
        submissions.put(id, submission);
        changed.add(id);
    }

    /** Keeps a job's submission until {@link #forget}. The master drops it when the job ends, but a retry claims the volumes again. */
    public void remember(String id, Submission submission) {
        remembered.put(id, submission);
    }

    public Optional<Submission> remembered(String id) {
        return Optional.ofNullable(remembered.get(id));
    }

    public void forget(String id) {
        remembered.remove(id);
    }

    /** Ends the claims of a workload whose kind may still describe it while its tasks stop. */
    public void removed(String id) {
        forget(id);
        removed.add(id);
        changed.add(id);
    }

    /** Returns the call that replaces all claims of the scheduler. */
    public SchedulerCall.ClaimVolumes all(Collection<String> ids, Function<String, List<VolumeUse>> uses) {
        reported.clear();
        var all = new ArrayList<VolumeUse>();
        for (var id : ids) {
            var own = uses.apply(id);
            if (!own.isEmpty()) {
                reported.put(id, own);
                all.addAll(own);
            }
        }
        return new SchedulerCall.ClaimVolumes(true, List.of(), all);
    }

    /** Returns the call for the changes since the last one, if there are any. */
    public Optional<SchedulerCall.ClaimVolumes> changes(Function<String, List<VolumeUse>> uses) {
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        var replaced = new LinkedHashSet<String>();
        var current = new ArrayList<VolumeUse>();
        for (var id : changed) {
            var now = removed.contains(id) ? List.<VolumeUse>of() : uses.apply(id);
            var before = Optional.ofNullable(now.isEmpty() ? reported.remove(id) : reported.put(id, now))
                    .orElse(List.of());
            var submission = Optional.ofNullable(submissions.get(id));
            if (!now.equals(before) || submission.isPresent()) {
                var given = submission.or(() -> remembered(id));
                before.forEach(use -> replaced.add(use.claim().workload()));
                now.forEach(use -> current.add(use.with(use.claim().with(given))));
            }
        }
        changed.clear();
        removed.clear();
        submissions.clear();
        return replaced.isEmpty() && current.isEmpty()
                ? Optional.empty()
                : Optional.of(new SchedulerCall.ClaimVolumes(false, List.copyOf(replaced), current));
    }
}
