package io.moorage.cron.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.Confinement;
import io.moorage.workload.spec.Constraint;
import io.moorage.workload.spec.MachineChoice;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.spec.UnreachablePolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a user wants to have run, with every default filled in.
 *
 * @param labels fields that are kept and shown but decide nothing: owner, ownerName, description, and runAsUser as written
 * @param batchWork the work that the batch framework runs; empty for a job of Chronos, whose task this framework launches
 */
public record JobDefinition(
        JobName name,
        Trigger trigger,
        TaskSpec spec,
        Policy policy,
        Labels labels,
        Behavior behavior,
        Optional<BatchWork> batchWork) {

    /**
     * When a run is begun, ended and begun again.
     *
     * @param retries how often a run that failed is tried again
     * @param disabled slots pass and nothing runs
     * @param softError whether dependent jobs run after a failure too
     * @param highPriority launched before others
     * @param async whether the job itself reports its end
     * @param completionMax how long a run may take; absent for ever
     * @param dataProcessing whether tasks may report how many elements they have processed
     */
    public record Policy(
            int retries,
            boolean disabled,
            boolean softError,
            Overlap overlap,
            boolean highPriority,
            boolean async,
            Optional<Duration> completionMax,
            MissedRuns missedRuns,
            UnreachablePolicy unreachable,
            Optional<Webhook> webhook,
            boolean dataProcessing) {
        public boolean concurrent() {
            return overlap == Overlap.ALLOW;
        }
    }

    /**
     * The fields that are stored and returned, but have no effect.
     *
     * @param persistentVolumes the entries of {@code container.volumes} that have Marathon's {@code persistent}; never modified
     * @param byName the field {@code labels}
     */
    public record Labels(
            String owner,
            String ownerName,
            String description,
            String runAsUser,
            List<JsonNode> persistentVolumes,
            Map<String, String> byName) {
        public Labels {
            byName = Collections.unmodifiableMap(new TreeMap<>(byName));
        }
    }

    /** What an agent must have for a run: of jobs that are alike in this, what does not fit for one fits for none. */
    public record Demand(
            Sizes sizes,
            RoleClaim claim,
            List<Constraint> constraints,
            boolean image,
            MachineChoice machines,
            List<NamedMount> mounts,
            Optional<JobName> peersOf) {}

    /** Returns the demand of a run that has been evicted this often. */
    public Demand demand(int evictions) {
        return new Demand(
                spec.sizes(),
                claim(evictions),
                spec.constraints(),
                spec.image().isPresent(),
                spec.machines(),
                spec.mounts(),
                spec.dependsOnPeers() ? Optional.of(name) : Optional.empty());
    }

    /** Returns a copy whose {@link #batchWork} is confined. */
    public JobDefinition withConfinedWork() {
        var confined = spec.withConfinement(Confinement.CONFINED);
        return new JobDefinition(name, trigger, confined, policy, labels, behavior, batchWork.map(BatchWork::confined));
    }

    /** Returns a copy whose {@link #batchWork} has passed the launch policy with this result. */
    public JobDefinition withAdmittedWork(TaskSpec admitted) {
        var named = withSpec(admitted);
        var job = new JobDefinition(
                name,
                trigger,
                admitted,
                policy,
                named.labels,
                behavior,
                batchWork.map(work -> work.admittedAs(admitted.user())));
        return admitted.options().confined() ? job.withConfinedWork() : job;
    }

    /** Returns whether both run the same tasks, whatever their schedules. */
    public boolean hasSameWorkAs(JobDefinition other) {
        return batchWork.isPresent()
                ? batchWork.map(BatchWork::definition).equals(other.batchWork.map(BatchWork::definition))
                : (other.batchWork.isEmpty() && spec.equals(other.spec));
    }

    /** Returns how long an attempt's agent can be unreachable; empty for no limit. */
    public Optional<Duration> lostAfter() {
        return policy.unreachable().timeout().or(behavior.retry()::lostAfter);
    }

    /** Returns the named volumes of the task, or of all steps. */
    public Stream<String> volumeNames() {
        return batchWork()
                .map(work -> TaskFields.volumeNames(work.definition()))
                .orElseGet(() -> spec.mounts().stream().map(NamedMount::name));
    }

    public RoleClaim claim() {
        return spec.claim();
    }

    /** Returns the claim of a run that has been evicted this often. */
    public RoleClaim claim(int evictions) {
        return evictions < Evictions.MAX ? claim() : claim().withRevocable(false);
    }

    public Role role() {
        return claim().role();
    }

    public JobDefinition with(Trigger changed) {
        return new JobDefinition(name, changed, spec, policy, labels, behavior, batchWork);
    }

    public JobDefinition asDisabled() {
        return withDisabled(true);
    }

    public JobDefinition asEnabled() {
        return withDisabled(false);
    }

    private JobDefinition withDisabled(boolean disabled) {
        return new JobDefinition(
                name,
                trigger,
                spec,
                new Policy(
                        policy.retries,
                        disabled,
                        policy.softError,
                        policy.overlap,
                        policy.highPriority,
                        policy.async,
                        policy.completionMax,
                        policy.missedRuns,
                        policy.unreachable,
                        policy.webhook,
                        policy.dataProcessing),
                labels,
                behavior,
                batchWork);
    }

    /** Returns a copy with another specification, whose user is stored as {@code runAsUser}. */
    public JobDefinition withSpec(TaskSpec changed) {
        var named = new Labels(
                labels.owner(),
                labels.ownerName(),
                labels.description(),
                changed.user().orElse(labels.runAsUser()),
                labels.persistentVolumes(),
                labels.byName());
        return new JobDefinition(name, trigger, changed, policy, named, behavior, batchWork);
    }
}
