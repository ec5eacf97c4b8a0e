package io.moorage.engine.scene;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ClusterId;
import io.moorage.api.DrainConfig;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.UnitLayout;
import io.moorage.api.Value;
import io.moorage.api.Value.Ranges;
import io.moorage.engine.command.Command;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.ToMaster.ReportedTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** An agent that records what it hears, holds what it is told to launch, and says only what the test says. */
public final class FakeAgent {
    private final Scene scene;
    private final SortedSet<String> capabilities = new TreeSet<>();
    private final String hostname;
    private final List<ToAgent> heard = new ArrayList<>();
    private final Map<TaskKey, ReportedTask> held = new LinkedHashMap<>();
    private Resources resources = Resources.of(4, 1024, 1024).with(Resources.PORTS, Ranges.of(31000, 31099));
    private final TreeMap<String, Value> attributes = new TreeMap<>();
    private Optional<FaultDomain> domain = Optional.empty();
    private final TreeMap<String, UnitLayout> units = new TreeMap<>();
    private Resources converted = Resources.NONE;
    private Optional<DrainConfig> drain = Optional.empty();
    private Optional<AgentId> id = Optional.empty();
    private ClusterId cluster = Scene.CLUSTER;
    private Optional<String> identity = Optional.empty();
    private Optional<Long> nonce = Optional.empty();
    private long session;
    private long updates;

    public FakeAgent(Scene scene, String hostname) {
        this.scene = scene;
        this.hostname = hostname;
    }

    public FakeAgent has(Resources all) {
        resources = all;
        return this;
    }

    public FakeAgent divides(String resource, UnitLayout layout) {
        units.put(resource, layout);
        return this;
    }

    public FakeAgent like(String attribute, Value value) {
        attributes.put(attribute, value);
        return this;
    }

    public FakeAgent in(String regionAndZone) {
        domain = FaultDomain.parse(regionAndZone);
        return this;
    }

    /** Shows a certificate for that name. */
    public FakeAgent shows(String name) {
        identity = Optional.of(name);
        return this;
    }

    public FakeAgent withNonce(long value) {
        nonce = Optional.of(value);
        return this;
    }

    public FakeAgent claims(AgentId claimed, ClusterId claimedCluster) {
        id = Optional.of(claimed);
        cluster = claimedCluster;
        return this;
    }

    /** Dials anew and registers with what it holds. */
    public FakeAgent register() {
        session = scene.link(this);
        boolean nameless = id.isEmpty();
        list();
        return nameless && id.isPresent() ? list() : this;
    }

    /** Sends a registration, but receives no response. */
    public FakeAgent registerOnBrokenLink() {
        session = scene.link(this);
        scene.unlink(session);
        return list();
    }

    /** Registers over the link that it has. */
    public FakeAgent list() {
        var info = new AgentInfo(hostname, "10.0.0.1", 5051, resources, attributes, "test", domain, capabilities)
                .withUnits(units);
        var register = new ToMaster.Register(
                id,
                id.map(known -> cluster),
                "boot",
                info,
                1,
                converted,
                drain,
                List.copyOf(held.values()),
                List.of(),
                id.isEmpty() ? nonce : Optional.empty());
        scene.submit(new Command.RegisterAgent(session, register, identity));
        return this;
    }

    public FakeAgent closeLink() {
        return losesLinkAfter(Duration.ZERO);
    }

    /** The master gives the link up because nothing has come over it for so long. */
    public FakeAgent losesLinkAfter(Duration silence) {
        scene.unlink(session);
        scene.submit(new Command.AgentLinkClosed(id(), session, silence));
        return this;
    }

    void hear(ToAgent message) {
        heard.add(message);
        switch (message) {
            case ToAgent.Named named -> claims(named.agentId(), scene.epoch().clusterId());
            case ToAgent.Registered registered -> cluster = scene.epoch().clusterId();
            case ToAgent.Converted said -> converted = said.converted();
            case ToAgent.Launch launch ->
                launch.tasks()
                        .forEach(task -> held.put(
                                new TaskKey(launch.frameworkId(), task.taskId()),
                                new ReportedTask(
                                        launch.frameworkId(),
                                        task,
                                        TaskState.TASK_STAGING,
                                        launch.terms().role(),
                                        Optional.empty())));
            case ToAgent.Acknowledge acknowledge -> {
                var key = new TaskKey(acknowledge.frameworkId(), acknowledge.taskId());
                var task = held.get(key);
                if (task != null && task.state().terminal()) {
                    held.remove(key);
                }
            }
            case ToAgent.Acknowledgements several -> several.all().forEach(this::hear);
            case ToAgent.Drain said -> {
                drain = said.config();
                said.told().forEach(this::saysNoMoreOf);
            }
            case ToAgent.MarkedGone gone -> {}
            case ToAgent.Leading leading -> {}
            case ToAgent.Refused refused -> {}
            case ToAgent.Kill kill -> {}
            case ToAgent.RepeatUpdates repeat -> {}
            case ToAgent.ShutdownExecutor shutdown -> {}
            case ToAgent.MessageExecutor forExecutor -> {}
            case ToAgent.ShutdownFramework shutdown -> {}
            case ToAgent.Ping ping -> {}
            case ToAgent.ReadFile read -> {}
            case ToAgent.SecretValues values -> {}
            case ToAgent.SecretVersions versions -> {}
            case ToAgent.InputData data -> {}
            case ToAgent.ReadMetrics read -> {}
            case ToAgent.Addresses addresses -> {}
            case ToAgent.SignalTask signal -> {}
            case ToAgent.OpenExec exec -> {}
            case ToAgent.BrowseFiles browse -> {}
        }
    }

    private void saysNoMoreOf(TaskKey key) {
        if (held.containsKey(key) && held.get(key).state().terminal()) {
            held.remove(key);
        }
    }

    /** As if its journal had lost them. */
    public FakeAgent forgetsConverted() {
        converted = Resources.NONE;
        return this;
    }

    /** What it was told that operations made of its resources. */
    public Resources converted() {
        return converted;
    }

    public FakeAgent holds(FrameworkId frameworkId, TaskInfo task, TaskState state) {
        held.put(new TaskKey(frameworkId, task.taskId()), new ReportedTask(frameworkId, task, state));
        return this;
    }

    /** As after a power cut: it has its id and no task. */
    public FakeAgent losesTasks() {
        held.clear();
        return this;
    }

    public FakeAgent acceptsLaunch(FrameworkId frameworkId, TaskId... tasks) {
        scene.submit(new Command.AgentAcceptedLaunch(
                id(), session, new ToMaster.LaunchAccepted(frameworkId, List.of(tasks))));
        return this;
    }

    public FakeAgent hasShutDown(FrameworkId frameworkId) {
        held.keySet().removeIf(key -> key.frameworkId().equals(frameworkId));
        scene.submit(new Command.AgentShutDownFramework(id(), session, frameworkId));
        return this;
    }

    public StatusUuid says(FrameworkId frameworkId, TaskId taskId, TaskState state) {
        return says(frameworkId, taskId, state, state);
    }

    /** An update whose task has meanwhile come further. */
    public StatusUuid says(FrameworkId frameworkId, TaskId taskId, TaskState state, TaskState latest) {
        var uuid = new StatusUuid("%s-%d".formatted(hostname, ++updates));
        held.computeIfPresent(
                new TaskKey(frameworkId, taskId),
                (key, task) -> new ReportedTask(frameworkId, task.task(), latest, task.role(), task.status()));
        repeats(frameworkId, taskId, state, latest, uuid);
        return uuid;
    }

    public void repeats(FrameworkId frameworkId, TaskId taskId, TaskState state, TaskState latest, StatusUuid uuid) {
        var status = new TaskStatus(
                taskId,
                state,
                StatusSource.AGENT,
                Optional.empty(),
                "",
                Optional.of(id()),
                scene.now(),
                Optional.of(uuid),
                Optional.empty(),
                Optional.empty());
        scene.submit(new Command.AgentUpdates(
                id(),
                session,
                new ToMaster.StatusUpdates(List.of(new ToMaster.StatusUpdate(frameworkId, status, latest)))));
    }

    public AgentId id() {
        return id.orElseThrow();
    }

    public String hostname() {
        return hostname;
    }

    public boolean admitted() {
        return id.isPresent();
    }

    public long session() {
        return session;
    }

    /** Says the rest over an older link. */
    public FakeAgent speaksOver(long older) {
        session = older;
        return this;
    }

    public Resources resources() {
        return resources;
    }

    public Map<TaskKey, ReportedTask> held() {
        return held;
    }

    public <T extends ToAgent> List<T> heard(Class<T> type) {
        return heard.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** The test looks only at what comes from here on. */
    public FakeAgent forgetHeard() {
        heard.clear();
        return this;
    }

    public FakeAgent advertises(String capability) {
        capabilities.add(capability);
        return this;
    }
}
