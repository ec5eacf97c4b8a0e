package io.moorage.engine.volumes;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskInfo;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.api.containerizer.RuntimeFeatures;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.NamedVolume.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Binds the tasks of one accept to their named volumes, and creates those that do not exist. */
public final class VolumeLaunches {
    private static final int USERS_MAX = 16;

    /** Each change of a volume stores the placements of all its users again. */
    private static final int PLACEMENT_LENGTH_MAX = 8_192;

    private final View view;
    private final VolumeClaims claims;
    private final FrameworkId frameworkId;
    private final Role role;
    private final LiveAgent agent;
    private final Instant now;
    private Map<String, NamedVolume> changed = Map.of();

    /**
     * Why tasks cannot start.
     *
     * @param temporary whether the scheduler acted on outdated information, and should simply try again
     */
    public record Rejection(boolean temporary, String message) {}

    public VolumeLaunches(
            View view, VolumeClaims claims, FrameworkId frameworkId, Role role, LiveAgent agent, Instant now) {
        this.view = view;
        this.claims = claims;
        this.frameworkId = frameworkId;
        this.role = role;
        this.agent = agent;
        this.now = now;
    }

    /** Takes the volumes of a task or a group, all or none, after the tasks that this accept has already launched. */
    public Optional<Rejection> take(List<TaskInfo> together, List<TaskInfo> earlier) {
        var next = new LinkedHashMap<>(changed);
        var own = resources(together);
        var starting = resources(earlier).plus(own);
        // A mount with a size creates the volume, which another member of the group may only name.
        var mounts = together.stream()
                .flatMap(task -> task.volumes().stream())
                .sorted(Comparator.comparing(mount -> mount.sizeMib() == 0))
                .toList();
        if (mounts.stream().map(VolumeMount::name).distinct().count() > VolumeMount.PER_TASK_MAX) {
            return Optional.of(reject(
                    false,
                    mounts.getLast(),
                    "a task or group may mount at most %d volumes".formatted(VolumeMount.PER_TASK_MAX)));
        }
        var rejection = together.stream()
                .flatMap(task -> task.volumes().stream()
                        .flatMap(mount -> invalid(task, mount).map(cause -> reject(false, mount, cause)).stream()))
                .findFirst();
        for (var mount : mounts) {
            rejection = rejection.or(() -> take(mount, next, starting, earlier));
        }
        if (rejection.isPresent()) {
            return rejection;
        }
        var ids = mounts.stream()
                .map(mount -> Objects.requireNonNull(next.get(mount.name())).id())
                .distinct()
                .sorted()
                .toList();
        var runtime = together.stream()
                .map(RuntimeFeatures::runtimeOf)
                .filter(name -> !name.equals(RuntimeStatus.PROCESS))
                .findFirst()
                .orElse(RuntimeStatus.PROCESS);
        for (var mount : mounts) {
            var user = new NamedVolume.User(
                    frameworkId,
                    mount.placement(),
                    own.nonRevocable().scalars(),
                    runtime,
                    ids,
                    true,
                    mounts.stream().anyMatch(one -> one.name().equals(mount.name()) && givesSettings(one, next)));
            next.computeIfPresent(mount.name(), (name, volume) -> with(volume, user));
        }
        changed = next;
        return Optional.empty();
    }

    private static boolean givesSettings(VolumeMount mount, Map<String, NamedVolume> volumes) {
        var settings = Objects.requireNonNull(volumes.get(mount.name())).settings();
        return !settings.equals(VolumeSettings.DEFAULT) && mount.settings().equals(Optional.of(settings));
    }

    private static Resources resources(List<TaskInfo> tasks) {
        return Resources.sum(tasks.stream().map(TaskInfo::resources).toList());
    }

    private static Optional<String> invalid(TaskInfo task, VolumeMount mount) {
        if (task.volumes().size() > VolumeMount.PER_TASK_MAX) {
            return Optional.of("a task may mount at most %d volumes".formatted(VolumeMount.PER_TASK_MAX));
        }
        if (task.executor().filter(ExecutorInfo::custom).isPresent()) {
            return Optional.of("the task has a custom executor");
        }
        if (Stream.of(mount.path().replaceFirst("^/", "").split("/", -1)).anyMatch(Set.of("", ".", "..")::contains)
                || mount.path().chars().anyMatch(Character::isISOControl)) {
            return Optional.of("its path has a control character, or an empty, '.' or '..' segment");
        }
        if (task.volumes().stream()
                        .filter(other -> other.path().equals(mount.path()))
                        .count()
                > 1) {
            return Optional.of("another volume has the same path");
        }
        if (mount.placement().toString().length() > PLACEMENT_LENGTH_MAX) {
            return Optional.of("the workload's ID and constraints exceed %d characters. Shorten the constraints"
                    .formatted(PLACEMENT_LENGTH_MAX));
        }
        return VolumeLimits.definitionProblem(
                mount.name(),
                mount.sizeMib() == 0 ? 1 : mount.sizeMib(),
                mount.settings().orElse(VolumeSettings.DEFAULT));
    }

    private Optional<Rejection> take(
            VolumeMount mount, Map<String, NamedVolume> next, Resources starting, List<TaskInfo> earlier) {
        var volumes = view.decided().volumes();
        var known = Optional.ofNullable(next.get(mount.name())).or(() -> volumes.find(role, mount.name()));
        if (known.isEmpty() && mount.sizeMib() == 0) {
            return Optional.of(reject(
                    true, mount, "role '%s' has no such volume. Give it a size to create it".formatted(role.value())));
        }
        var volume = claims.applyTo(
                view.state(),
                known.orElseGet(() -> VolumeRequests.newVolume(
                        view, role, mount.name(), mount.sizeMib(), VolumeSettings.DEFAULT, now)));
        if (known.isEmpty() && RestoredRecords.mayLackVolumes(view, now)) {
            return Optional.of(reserveName(
                    volume.edit().unconfirmed(true).build(),
                    mount,
                    "the masters were restored, and must first look for it in the store"));
        }
        boolean placed = volume.state() != State.UNPLACED;
        if (placed && (volume.state() != State.READY || !volume.heldBy(agent.id()))) {
            return Optional.of(reject(
                    true,
                    mount,
                    volume.state() == State.READY
                            ? "it is on another agent"
                            : "it is " + volume.state().name().toLowerCase(Locale.ROOT)));
        }
        var writing = otherWriter(volume, mount, earlier);
        if (writing.isPresent()) {
            return Optional.of(
                    known.isEmpty() ? reserveName(volume, mount, writing.get()) : reject(true, mount, writing.get()));
        }
        var wanted = VolumeRequests.changed(
                        volume, Math.max(volume.sizeMib(), mount.sizeMib()), settings(volume, mount))
                .edit()
                .holder(Optional.of(agent.id()))
                .recovery(volume.recovery().filter(any -> mount.readOnly()))
                .build();
        next.put(mount.name(), wanted);
        if (wanted.equals(volume)) {
            return Optional.empty();
        }
        var quota = VolumeLimits.quotaProblem(view.state(), role, next.values());
        var problem = quota.or(() -> VolumeLimits.roomProblem(view.state(), agent, next.values(), starting));
        if (problem.isPresent() && placed) {
            // A volume that cannot grow must not keep its service down.
            var sameSize = wanted.edit().sizeMib(volume.sizeMib()).build();
            next.put(mount.name(), sameSize);
            boolean settingsFit = VolumeLimits.roomProblem(view.state(), agent, next.values(), starting)
                    .isEmpty();
            var kept = settingsFit
                    ? sameSize
                    : volume.edit().recovery(wanted.recovery()).build();
            var message = "Volume '%s' keeps its size%s, because %s."
                    .formatted(volume.name(), settingsFit ? "" : " and settings", problem.get());
            boolean told = volume.lastEvent(Kind.WARNING)
                    .filter(last -> last.message().equals(message))
                    .isPresent();
            next.put(
                    mount.name(),
                    told ? kept : kept.edit().event(now, Kind.WARNING, message).build());
            return Optional.empty();
        }
        // Offers show the free disk, but not the number of volumes, so a scheduler must back off from that limit.
        boolean temporary =
                quota.isEmpty() && volumes.on(agent.id()).size() + next.size() <= VolumeLimits.PER_AGENT_MAX;
        return problem.map(cause -> reject(temporary, mount, cause));
    }

    /** The tasks of one group may write together, so only those that started before count. */
    private Optional<String> otherWriter(NamedVolume volume, VolumeMount mount, List<TaskInfo> earlier) {
        if (mount.readOnly()) {
            return Optional.empty();
        }
        var rule = VolumeClaims.rule(view.state(), volume);
        for (var task : earlier) {
            for (var other : task.volumes()) {
                if (!other.readOnly() && other.name().equals(mount.name())) {
                    rule = rule.plus(VolumeClaims.writer(volume, frameworkId, other));
                }
            }
        }
        return rule.obstacle(VolumeClaims.writer(volume, frameworkId, mount));
    }

    /** Stores a volume without an agent, so that the scheduler learns what its task waits for. */
    private Rejection reserveName(NamedVolume volume, VolumeMount mount, String cause) {
        var next = new LinkedHashMap<>(changed);
        next.put(mount.name(), volume);
        var quota = VolumeLimits.quotaProblem(view.state(), role, next.values());
        if (quota.isPresent()) {
            return reject(false, mount, quota.get());
        }
        changed = next;
        return reject(true, mount, cause);
    }

    /** A job that repeats only the size must not take the hooks, the lease or the retention from a service. */
    private VolumeSettings settings(NamedVolume volume, VolumeMount mount) {
        return mount.settings()
                .filter(given -> !given.equals(VolumeSettings.DEFAULT)
                        || volume.users().stream()
                                .filter(NamedVolume.User::ownsSettings)
                                .allMatch(user ->
                                        user.is(frameworkId, mount.placement().workload())))
                .orElse(volume.settings());
    }

    private static Rejection reject(boolean temporary, VolumeMount mount, String cause) {
        return new Rejection(temporary, "Cannot mount volume '%.100s': %s.".formatted(mount.name(), cause));
    }

    /** Another instance that shares one volume and has others of its own ties those to the shared one too. */
    private boolean isOtherInstance(NamedVolume.User old, NamedVolume.User user) {
        return old.mounted().stream()
                .filter(id -> !user.mounted().contains(id))
                .anyMatch(id ->
                        changed.values().stream().anyMatch(taken -> taken.id().equals(id))
                                || view.decided()
                                        .volumes()
                                        .find(id)
                                        .flatMap(other -> VolumeFacts.tasks(view.state(), other)
                                                .findAny())
                                        .isPresent());
    }

    private NamedVolume with(NamedVolume volume, NamedVolume.User user) {
        if (volume.users().contains(user)) {
            return volume;
        }
        var users = new ArrayList<>(volume.users());
        users.removeIf(old -> old.is(user.frameworkId(), user.placement().workload())
                && !(old.placement().equals(user.placement()) && isOtherInstance(old, user)));
        if (users.size() >= USERS_MAX) {
            // A burst of jobs must not displace the service that has run the longest.
            users.remove(users.stream()
                    .filter(old -> !old.running())
                    .min(Comparator.comparing(NamedVolume.User::ownsSettings))
                    .filter(old -> !old.ownsSettings() || users.getLast().ownsSettings())
                    .orElse(users.getLast()));
        }
        users.add(user);
        return volume.edit().users(users).build();
    }

    /** Returns a task whose volumes were taken, with the copies that it may use. */
    public TaskInfo bind(TaskInfo task) {
        return task.volumes().isEmpty()
                ? task
                : task.toBuilder()
                        .volumes(task.volumes().stream()
                                .map(mount -> {
                                    var volume = Objects.requireNonNull(changed.get(mount.name()));
                                    return mount.with(new VolumeMount.Binding(volume.id(), volume.generation()));
                                })
                                .toList())
                        .build();
    }

    /** Returns the disk that this accept has added to the agent's volumes. */
    public long addedMib() {
        return Math.max(0, VolumeLimits.addedMib(view.state(), agent, changed.values()));
    }

    public void store(Result.Draft draft) {
        if (!changed.isEmpty()) {
            draft.add(VolumeRequests.store(view, changed.values()));
        }
    }
}
