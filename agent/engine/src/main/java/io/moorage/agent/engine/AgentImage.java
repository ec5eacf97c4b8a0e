package io.moorage.agent.engine;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.ContainerId;
import io.moorage.api.DrainConfig;
import io.moorage.api.Epoch;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.VolumeMount;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LaunchTerms;
import io.moorage.link.RegistryPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * What an agent's journal says. Immutable and shared structurally, so that a snapshot costs nothing while the agent goes on. The
 * engine changes it by {@link #apply} alone, with the records that it journals: replaying them gives the same image.
 *
 * @param position the newest that a leader of this cluster has reported
 * @param agentVersion of its resources; 0 before the first life
 * @param resources as configured
 * @param converted what operations have made of some of them
 * @param used by tasks that have not ended
 * @param tasks by framework; a framework without tasks is absent
 * @param containers of tasks that have not ended
 * @param evictions the cause for each running container that is being evicted
 * @param shuttingDown frameworks that are being ended
 * @param told tasks that are being ended, and whose frameworks have heard so
 * @param drain present while the agent drains: its tasks are ended, and no others begin
 * @param gone whether an operator took it for gone, for ever
 */
public record AgentImage(
        Optional<AgentId> agentId,
        Optional<ClusterId> clusterId,
        Optional<Epoch> epoch,
        Optional<RegistryPosition> position,
        Optional<String> bootId,
        long agentVersion,
        Resources resources,
        Resources converted,
        Resources used,
        PMap<FrameworkId, PMap<TaskId, HeldTask>> tasks,
        PMap<ContainerId, HeldTask> containers,
        PMap<ContainerId, HeldExecutor> executors,
        PMap<ContainerId, String> evictions,
        int taskCount,
        PSet<FrameworkId> shuttingDown,
        PSet<TaskKey> told,
        Optional<DrainConfig> drain,
        boolean gone) {
    public static final AgentImage EMPTY = new AgentImage(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            0,
            Resources.NONE,
            Resources.NONE,
            Resources.NONE,
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            0,
            HashTreePSet.empty(),
            HashTreePSet.empty(),
            Optional.empty(),
            false);

    /** The image after one more record. Never fails: what a lost record leaves without sense changes nothing. */
    public AgentImage apply(JournalRecord record) {
        return JournalApplier.apply(this, record);
    }

    /** All that there is, after operations. */
    Resources total() {
        return resources.withConverted(converted);
    }

    /** Records that lead from {@link #EMPTY} to this image: what a snapshot holds. */
    public List<JournalRecord> toRecords() {
        var records = new ArrayList<JournalRecord>();
        agentId.ifPresent(id -> records.add(new JournalRecord.AgentNamed(id, clusterId.orElseThrow())));
        epoch.ifPresent(seen -> records.add(new JournalRecord.EpochSeen(seen, position)));
        if (agentVersion > 0) {
            records.add(new JournalRecord.ResourcesStated(agentVersion, resources));
        }
        if (!converted.isEmpty()) {
            records.add(new JournalRecord.ResourcesConverted(converted));
        }
        if (drain.isPresent()) {
            records.add(new JournalRecord.DrainSaid(drain));
        }
        if (gone) {
            records.add(new JournalRecord.MarkedGone());
        }
        bootId.ifPresent(id -> records.add(new JournalRecord.BootSeen(id)));
        heldTasks().forEach(held -> records.add(new JournalRecord.TaskHeld(held)));
        // After the tasks, whose resources each executor already includes.
        heldExecutors().forEach(executor -> records.add(new JournalRecord.ExecutorHeld(executor)));
        evictions.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().value()))
                .forEach(entry -> records.add(new JournalRecord.Evicted(entry.getKey(), entry.getValue())));
        shuttingDown.stream()
                .sorted(Comparator.comparing(FrameworkId::value))
                .forEach(id -> records.add(new JournalRecord.FrameworkShutdownAsked(id)));
        told.stream()
                .sorted(HeldTask.BY_KEY)
                .forEach(task -> records.add(new JournalRecord.EndTold(task.frameworkId(), task.taskId())));
        return records;
    }

    /** Whether nobody waits to hear what becomes of the task. */
    boolean abandoned(TaskKey task) {
        return shuttingDown.contains(task.frameworkId()) || told.contains(task);
    }

    public Optional<HeldTask> task(FrameworkId frameworkId, TaskId taskId) {
        return Optional.ofNullable(tasks.get(frameworkId)).map(ofFramework -> ofFramework.get(taskId));
    }

    Optional<HeldTask> task(TaskKey key) {
        return task(key.frameworkId(), key.taskId());
    }

    /** Sorted by framework and task id, so that equal images are told in equal order. */
    public Stream<HeldTask> heldTasks() {
        return tasks.values().stream()
                .flatMap(ofFramework -> ofFramework.values().stream())
                .sorted(Comparator.comparing(HeldTask::key, HeldTask.BY_KEY));
    }

    /** Sorted by task id. */
    public Stream<HeldTask> heldTasks(FrameworkId frameworkId) {
        return tasks.getOrDefault(frameworkId, HashTreePMap.empty()).values().stream()
                .sorted(Comparator.comparing(HeldTask::key, HeldTask.BY_KEY));
    }

    /** Returns the executors in a stable order. */
    public List<HeldExecutor> heldExecutors() {
        return executors.values().stream()
                .sorted(Comparator.comparing(executor -> executor.containerId().value()))
                .toList();
    }

    public Optional<HeldExecutor> executor(ExecutorKey key) {
        return executors.values().stream()
                .filter(executor -> executor.key().equals(key))
                .findFirst();
    }

    /** Returns the active tasks of an executor. */
    List<HeldTask> tasksOf(HeldExecutor executor) {
        var key = Optional.of(executor.key());
        return heldTasks(executor.key().frameworkId())
                .filter(held -> held.live() && held.executorKey().equals(key))
                .toList();
    }

    /** Returns whether the container of a command task or executor is still in use. */
    public boolean runs(ContainerId id) {
        return containers.containsKey(id) || executors.containsKey(id);
    }

    /** Returns the containers that have a process, in no particular order. */
    public List<HeldContainer> heldContainers() {
        return Stream.concat(containers.keySet().stream(), executors.keySet().stream())
                .flatMap(id -> heldContainer(id).stream())
                .toList();
    }

    Optional<HeldContainer> heldContainer(ContainerId id) {
        return Optional.ofNullable(containers.get(id))
                .map(task -> HeldContainer.of(this, task))
                .or(() -> Optional.ofNullable(executors.get(id))
                        .filter(executor -> executor.info().custom())
                        .map(HeldContainer::of));
    }

    /** Returns the containers of all command tasks and executors that were launched, in a stable order. */
    public List<ContainerConfig> runningContainers() {
        return Stream.concat(
                        heldTasks()
                                .filter(held -> held.live()
                                        && !held.hosted()
                                        && !held.backingOff()
                                        && !TaskGroups.isWaiting(this, held))
                                .flatMap(held -> held.container().stream()),
                        heldExecutors().stream()
                                .filter(executor -> executor.info().custom())
                                .map(HeldExecutor::sized))
                .toList();
    }

    /** Returns the running containers, and those that wait to start or restart. */
    public List<ContainerConfig> liveContainers() {
        return Stream.concat(
                        heldTasks().filter(HeldTask::live).flatMap(held -> held.container().stream()),
                        heldExecutors().stream().map(HeldExecutor::container))
                .toList();
    }

    /** Returns the role of a live container's task or executor. */
    public Optional<Role> roleOf(ContainerId id) {
        return termsOf(id).flatMap(LaunchTerms::role);
    }

    public Optional<LaunchTerms> termsOf(ContainerId id) {
        return Optional.ofNullable(containers.get(id))
                .map(HeldTask::terms)
                .or(() -> Optional.ofNullable(executors.get(id)).map(HeldExecutor::terms));
    }

    /** Returns the copies of named volumes that tasks use, or will use when they start. */
    public Set<VolumeMount.Binding> volumesInUse() {
        return containers.values().stream().flatMap(HeldTask::volumeBindings).collect(Collectors.toSet());
    }
}
