package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Epoch;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.engine.change.LiveChange.AgentConnected;
import io.moorage.link.DiskAccount;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.RunningExecutor;
import io.moorage.link.volume.AgentVolumes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSet;

/** A {@link Live} under change, for one applier at a time: it keeps agents, tasks, offers and frameworks in step. */
final class LiveDraft {
    private final Decided decided;
    Optional<Epoch> epoch;
    PMap<Integer, AgentPage> agentPages;
    PMap<FrameworkId, LiveFramework> frameworks;
    OutstandingOffers offers;
    InverseOffers inverseOffers;
    PMap<AgentId, Instant> awaited;

    LiveDraft(Decided decided, Live live) {
        this.decided = decided;
        epoch = live.epoch();
        agentPages = live.agentPages();
        frameworks = live.frameworks();
        offers = live.offers();
        inverseOffers = live.inverseOffers();
        awaited = live.awaited();
    }

    Live build() {
        return new Live(epoch, agentPages, frameworks, offers, inverseOffers, awaited);
    }

    Optional<LiveAgent> findAgent(AgentId id) {
        return decided.agent(id).flatMap(admitted -> {
            var page = agentPages.get(AgentPage.numberOf(admitted.slot()));
            return page == null
                    ? Optional.empty()
                    : Optional.ofNullable(page.agents().get(id));
        });
    }

    void addAgent(AgentConnected change, Optional<DiskAccount> disk) {
        putAgent(new LiveAgent(
                change.agentId(),
                change.slot(),
                change.info(),
                change.session(),
                Optional.empty(),
                change.agentVersion(),
                HashTreePMap.empty(),
                0,
                HashTreePMap.empty(),
                Resources.NONE,
                ReclaimEstimate.UNREPORTED,
                disk,
                Optional.empty(),
                0));
    }

    void dropAgent(LiveAgent agent) {
        int number = AgentPage.numberOf(agent.slot());
        var page = agentPages.getOrDefault(number, AgentPage.empty(number));
        var left = page.agents().minus(agent.id());
        agentPages = left.isEmpty() ? agentPages.minus(number) : agentPages.plus(number, new AgentPage(number, left));
    }

    private void putAgent(LiveAgent agent) {
        int number = AgentPage.numberOf(agent.slot());
        var page = agentPages.getOrDefault(number, AgentPage.empty(number));
        agentPages = agentPages.plus(number, new AgentPage(number, page.agents().plus(agent.id(), agent)));
    }

    /** Changes an agent if it is there. */
    void agent(AgentId id, Consumer<AgentDraft> change) {
        findAgent(id).ifPresent(agent -> {
            var draft = new AgentDraft(agent);
            change.accept(draft);
            putAgent(draft.build());
        });
    }

    /** Changes a framework; one that is only decided so far gets its live part now, one that is over gets none. */
    void framework(FrameworkId id, Consumer<FrameworkDraft> change) {
        var known = frameworks.get(id);
        if (known == null) {
            var info = decided.framework(id)
                    .filter(framework -> framework.tornDownAt().isEmpty())
                    .map(DecidedFramework::info);
            if (info.isEmpty()) {
                return;
            }
            known = LiveFramework.unknown(id, info.get());
        }
        var draft = new FrameworkDraft(known);
        change.accept(draft);
        frameworks = frameworks.plus(id, draft.build());
    }

    /** The role of a task of which only its agent knew, and not in which role. */
    Role firstRole(FrameworkId id) {
        return decided.framework(id)
                .flatMap(framework -> framework.info().roles().stream().findFirst())
                .orElse(Role.DEFAULT);
    }

    void addTask(LiveTask task) {
        addTasks(
                task.agentId(),
                task.key().frameworkId(),
                List.of(task),
                task.latest().terminal() ? Resources.NONE : task.info().resources());
    }

    /** Tasks of one agent and framework, and what they hold together. */
    void addTasks(AgentId agentId, FrameworkId frameworkId, List<LiveTask> tasks, Resources held) {
        agent(agentId, agent -> {
            tasks.forEach(task -> agent.setTask(task.key(), Optional.of(task)));
            agent.used = agent.used.plus(held);
        });
        framework(frameworkId, framework -> {
            for (var task : tasks) {
                framework.tasks = framework.tasks.plus(task.key().taskId(), agentId);
            }
            framework.used = framework.used.plus(held.exclusive().scalars());
        });
    }

    /** Changes or, with an empty result, removes a task if it is there. */
    void task(AgentId agentId, TaskKey key, BiFunction<AgentDraft, LiveTask, Optional<LiveTask>> change) {
        var agent = findAgent(agentId);
        var task = agent.map(found -> found.tasks().get(key));
        if (task.isEmpty()) {
            return;
        }
        var draft = new AgentDraft(agent.get());
        var changed = change.apply(draft, task.get());
        draft.setTask(task.get().key(), changed);
        putAgent(draft.build());
    }

    /** What a task held is free again. */
    void release(AgentDraft agent, LiveTask task) {
        agent.used = agent.used.minus(task.info().resources());
        framework(
                task.key().frameworkId(),
                framework -> framework.used =
                        framework.used.minus(task.info().resources().exclusive().scalars()));
    }

    /** A {@link LiveAgent} under change. */
    static final class AgentDraft {
        private final LiveAgent agent;
        AgentInfo info;
        Optional<Instant> disconnectedAt;
        private PMap<TaskKey, LiveTask> tasks;
        private int endingTasks;
        PMap<ExecutorKey, RunningExecutor> executors;
        Resources used;
        ReclaimEstimate estimate;
        Optional<DiskAccount> disk;
        Optional<AgentVolumes> volumes;
        long volumeDiskMib;

        AgentDraft(LiveAgent agent) {
            this.agent = agent;
            info = agent.info();
            disconnectedAt = agent.disconnectedAt();
            tasks = agent.tasks();
            endingTasks = agent.endingTasks();
            executors = agent.executors();
            used = agent.used();
            estimate = agent.estimate();
            disk = agent.disk();
            volumes = agent.volumes();
            volumeDiskMib = agent.volumeDiskMib();
        }

        void setTask(TaskKey key, Optional<LiveTask> task) {
            var before = tasks.get(key);
            endingTasks +=
                    (task.filter(LiveTask::ending).isPresent() ? 1 : 0) - (before != null && before.ending() ? 1 : 0);
            tasks = task.isPresent() ? tasks.plus(key, task.get()) : tasks.minus(key);
        }

        LiveAgent build() {
            return new LiveAgent(
                    agent.id(),
                    agent.slot(),
                    info,
                    agent.session(),
                    disconnectedAt,
                    agent.agentVersion(),
                    tasks,
                    endingTasks,
                    executors,
                    used,
                    estimate,
                    disk,
                    volumes,
                    volumeDiskMib);
        }
    }

    /** A {@link LiveFramework} under change. */
    static final class FrameworkDraft {
        private final FrameworkId id;
        FrameworkInfo info;
        Optional<Incarnation> incarnation;
        PSet<Role> suppressed;
        PMap<TaskId, AgentId> tasks;
        Resources used;

        FrameworkDraft(LiveFramework framework) {
            id = framework.id();
            info = framework.info();
            incarnation = framework.incarnation();
            suppressed = framework.suppressed();
            tasks = framework.tasks();
            used = framework.used();
        }

        LiveFramework build() {
            return new LiveFramework(id, info, incarnation, suppressed, tasks, used);
        }
    }
}
