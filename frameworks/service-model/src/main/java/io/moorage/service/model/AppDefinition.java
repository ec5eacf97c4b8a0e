package io.moorage.service.model;

import io.moorage.api.VolumeSettings;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.api.task.CutOffStop;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.workload.child.Owner;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.volume.VolumeSpec;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a user wants to have running, normalized: every deprecated form is gone, every default is filled in.
 */
public record AppDefinition(
        AppId id,
        TaskSpec spec,
        int instances,
        Networking networking,
        List<HealthCheckDefinition> healthChecks,

        BackoffSeconds backoff,
        Lifecycle lifecycle,

        SortedMap<String, String> labels,
        AppRoles roles,
        List<String> dependencies,
        AppOptions options) {

    public AppDefinition {

        healthChecks = List.copyOf(healthChecks);

        labels = labels.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        dependencies = List.copyOf(dependencies);
    }

    /** How long a failing app waits between tries. */
    public record BackoffSeconds(double seconds, double factor, double maxDelaySeconds) {
        public BackoffPolicy toPolicy() {
            return new BackoffPolicy(ofSeconds(seconds), factor, ofSeconds(maxDelaySeconds));
        }

        private static Duration ofSeconds(double seconds) {
            return Duration.ofMillis(Math.round(seconds * 1000));
        }
    }

    /** How instances come and go. */
    public record Lifecycle(
            Optional<Integer> killGracePeriodSeconds,
            UpgradeStrategy upgrade,
            KillSelection killSelection,
            UnreachableStrategy unreachable,
            Rollout rollout,
            Optional<Autoscale> autoscale) {
        private Lifecycle withoutAutoscale() {
            return new Lifecycle(
                    killGracePeriodSeconds, upgrade, killSelection, unreachable, rollout, Optional.empty());
        }
    }

    /** Both are shares of the wanted count, from 0 to 1. */
    public record UpgradeStrategy(double minimumHealthCapacity, double maximumOverCapacity) {}

    /** Which of several equal instances goes first. */
    public enum KillSelection {
        YOUNGEST_FIRST,
        OLDEST_FIRST
    }

    /** What becomes of an instance whose agent cannot be reached. */
    public sealed interface UnreachableStrategy {
        /** It is waited for, for ever. */
        record Disabled() implements UnreachableStrategy {}

        /** It is replaced after the first time and forgotten after the second. */
        record After(int inactiveSeconds, int expungeSeconds) implements UnreachableStrategy {}
    }

    public AppDefinition withInstances(int count) {
        return new AppDefinition(
                id, spec, count, networking, healthChecks, backoff, lifecycle, labels, roles, dependencies, options);
    }

    public AppDefinition withNetworking(Networking changed) {
        return new AppDefinition(
                id, spec, instances, changed, healthChecks, backoff, lifecycle, labels, roles, dependencies, options);
    }

    public AppDefinition withDependencies(List<String> changed) {
        return new AppDefinition(
                id, spec, instances, networking, healthChecks, backoff, lifecycle, labels, roles, changed, options);
    }

    /** Returns a copy with another definition's {@code source}, if both are in the format {@code moorage: 1}. */
    public AppDefinition withSourceOf(AppDefinition other) {
        return withSpec(spec.withOptions(spec.options().withSourceOf(other.spec.options())));
    }

    /** Whether running instances of {@code other} must be replaced; a changed count, visibility or notification replaces none. */
    public boolean differsBeyondCount(AppDefinition other) {
        return !withoutScale().equals(other.withoutScale());
    }

    private AppDefinition withoutScale() {
        return new AppDefinition(
                id,
                spec.withOptions(spec.options().affectingTasks()),
                0,
                networking,
                healthChecks,
                backoff,
                lifecycle.withoutAutoscale(),
                labels,
                roles,
                dependencies,
                options.withoutDescriptions());
    }

    public Optional<Autoscale> autoscale() {
        return lifecycle.autoscale();
    }

    /** Returns the settings of a service whose count follows its requests. */
    public Optional<RequestScale> requestScale() {
        return autoscale().flatMap(Autoscale::requests);
    }

    public boolean canSleep() {
        return autoscale().filter(policy -> policy.minInstances() == 0).isPresent();
    }

    /** Returns how many instances must work to prove a version. Requests may ask for more than the cluster has room for. */
    public int instancesToProve() {
        return requestScale().isPresent()
                ? Math.min(instances, autoscale().orElseThrow().minAwake())
                : instances;
    }

    public AppDefinition withSubmitter(Optional<String> submitter) {
        return submitter.equals(spec.options().submitter()) ? this : withSpec(spec.withSubmitter(submitter));
    }

    /** Returns a copy with another specification, whose role it adopts. */
    public AppDefinition withSpec(TaskSpec changed) {
        var role = changed.claim().role();
        var named = role.equals(roles.role()) ? roles : new AppRoles(Optional.of(role), roles.accepted());
        return new AppDefinition(
                id,
                changed,
                instances,
                networking,
                healthChecks,
                backoff,
                lifecycle,
                labels,
                named,
                dependencies,
                options);
    }

    AppDefinition withOptions(AppOptions changed) {
        return new AppDefinition(
                id,
                spec,
                instances,
                networking,
                healthChecks,
                backoff,
                lifecycle,
                labels,
                roles,
                dependencies,
                changed);
    }

    public Optional<PodDefinition> pod() {
        return options.pod();
    }

    /** Returns whether the instances have persistent volumes, which bind them to their agents. */
    public boolean resident() {
        return !options.persistentVolumes().isEmpty();
    }

    /** Returns whether the instances run where their named volumes are. */
    public boolean hasNamedVolumes() {
        return !spec.mounts().isEmpty();
    }

    /** Returns the mounts of the volumes that are named after the service. */
    public List<NamedMount> ownMounts() {
        return spec.mounts().stream()
                .filter(mount -> mount.perInstance() && new OwnVolumes(id.value()).includes(mount.name()))
                .toList();
    }

    /** Returns the mount that declares the service's own volume for a path, or for a name that containers share. */
    public Optional<NamedMount> ownMount(String path) {
        var name = new OwnVolumes(id.value()).name(path);
        return ownMounts().stream()
                .filter(mount -> mount.name().equals(name) && mount.settings().isPresent())
                .findFirst();
    }

    /** Returns whether an instance starts empty when its own named volumes are lost without a snapshot. */
    public boolean startsEmptyAfterLoss() {
        var settings = spec.mounts().stream()
                .filter(NamedMount::perInstance)
                .flatMap(mount -> mount.settings().stream())
                .toList();
        return !settings.isEmpty() && settings.stream().allMatch(VolumeSettings::emptyIfLost);
    }

    /** Returns whether each instance has an index that only one task holds at a time, so that no successor shares its named volumes. */
    public boolean indexed() {
        return hasNamedVolumes() && spec.mounts().stream().anyMatch(mount -> !mount.readOnly() || mount.perInstance());
    }

    /** Returns whether there is one instance on each matching agent. {@link #instances} is then 1, and not the count. */
    public boolean everyAgent() {
        return options.everyAgent();
    }

    public boolean isPod() {
        return pod().isPresent();
    }

    /** Returns the definition of each task of an instance: this app, or the containers of this pod. */
    public List<AppDefinition> tasks() {
        return pod().map(pod -> pod.containers().stream()
                        .map(container -> container.within(this))
                        .toList())
                .orElse(List.of(this));
    }

    /** Returns the specification as it is launched. */
    public TaskSpec launchSpec() {
        return options.applyTo(spec);
    }

    /** Returns the specification as the launch policy must see it. */
    public TaskSpec policySpec() {
        return launchSpec()
                .withoutMountsOf(options.persistentVolumes().stream()
                        .map(VolumeSpec::containerPath)
                        .toList());
    }

    /** Returns whether the app has the default {@code unreachableStrategy}, and instances that can run elsewhere. */
    public boolean replacesUnreachableAtOnce() {
        return !everyAgent() && lifecycle().unreachable().equals(new UnreachableStrategy.After(0, 0));
    }

    /** Returns when an agent that is cut off kills an instance: for a service with one instance, before its replacement starts. */
    public CutOffStop cutOffStop() {
        boolean single =
                !everyAgent() && autoscale().map(Autoscale::maxInstances).orElse(instances) == 1;
        return single
                        && behavior().stopsWhenCutOff()
                        && lifecycle.unreachable() instanceof UnreachableStrategy.After after
                ? new CutOffStop(Optional.of(Duration.ofSeconds(after.inactiveSeconds())))
                : CutOffStop.NEVER;
    }

    public Behavior behavior() {
        return options.behavior();
    }

    public Routing routing() {
        return options.routing();
    }

    /** Returns the operator's workload that owns the app. */
    public Optional<Owner> owner() {
        return spec.options().owner();
    }
}
