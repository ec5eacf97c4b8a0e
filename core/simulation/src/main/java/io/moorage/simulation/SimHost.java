package io.moorage.simulation;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** A machine: its kernel, the processes of its tasks and their keeper. They outlive the agent; only the loss of power ends them all. */
public final class SimHost {
    /** How a task ends by itself, and how long after its start. */
    public record Ending(ExitStatus exit, Duration after) {}

    private final List<Integer> mainSignals = new ArrayList<>();
    private final SimWorld world;
    private final String name;
    private final Function<TaskInfo, Optional<Ending>> behaviour;
    private final Map<String, Kept> processes = new TreeMap<>();
    private List<ContainerConfig> running = List.of();
    private final Set<TaskId> outputs = new HashSet<>();
    private final Map<String, SimMailbox> mailboxes = new TreeMap<>();
    private boolean changed;
    private Set<String> volumes = new TreeSet<>();
    private Optional<ContainerListener> listener = Optional.empty();
    private Function<ContainerConfig, Optional<String>> launchFailure = config -> Optional.empty();
    private boolean skipsTokenSearch;
    private int boots = 1;
    private long nextPid = 100;

    /** One container as the kernel has it: running, or ended and not yet forgotten. */
    static final class Kept {
        final ContainerConfig config;
        final long pid;
        Optional<ExitStatus> exit = Optional.empty();
        boolean statusLost;
        boolean told;
        Optional<Duration> signalledAt = Optional.empty();

        Kept(ContainerConfig config, long pid) {
            this.config = config;
            this.pid = pid;
        }

        boolean running() {
            return exit.isEmpty();
        }
    }

    SimHost(SimWorld world, String name, Function<TaskInfo, Optional<Ending>> behaviour) {
        this.world = world;
        this.name = name;
        this.behaviour = behaviour;
    }

    /** A task's command says how it behaves: {@code exit CODE SECONDS}; every other runs for ever. */
    static Optional<Ending> asCommandSays(TaskInfo task) {
        return ending(task.command().value());
    }

    static Optional<Ending> ending(String command) {
        var words = command.split(" ", -1);
        return words[0].equals("exit")
                ? Optional.of(new Ending(
                        new ExitStatus.Exited(Integer.parseInt(words[1])),
                        Duration.ofSeconds(Long.parseLong(words[2]))))
                : Optional.empty();
    }

    String bootId() {
        return name + "-boot-" + boots;
    }

    /** As the agent's disk has them after this: volumes survive all but a wipe. */
    void keepVolumes(List<String> wanted) {
        volumes = new TreeSet<>(wanted);
    }

    /** The folders of persistent volumes. */
    public Set<String> volumes() {
        return Set.copyOf(volumes);
    }

    /** What runs now; the very same list until something starts or ends. */
    public List<ContainerConfig> running() {
        if (changed) {
            changed = false;
            running = processes.values().stream()
                    .filter(Kept::running)
                    .map(process -> process.config)
                    .toList();
        }
        return running;
    }

    Kept process(ContainerId id) {
        return Objects.requireNonNull(processes.get(id.value()));
    }

    /** The agent of a new life wants to know about these; what it does not know is ended. */
    void recover(List<ContainerConfig> known, ContainerListener newListener) {
        listener = Optional.of(newListener);
        var ids = known.stream().map(config -> config.containerId().value()).toList();
        for (var process : List.copyOf(processes.values())) {
            if (!ids.contains(process.config.containerId().value())) {
                world.reach("unknown container destroyed");
                remove(process.config.containerId());
            }
        }
        for (var config : known) {
            var process = processes.get(config.containerId().value());
            if (process == null || (skipsTokenSearch && !process.told)) {
                world.reach("container never ran");
                tell(new ContainerEvent.Failed(
                        config.containerId(), "The task never ran: the agent crashed before launching it."));
            } else {
                world.reach("container adopted");
                tell(new ContainerEvent.Started(config.containerId(), process.pid, ""));
                process.exit.ifPresent(exit -> tell(new ContainerEvent.Exited(config.containerId(), exit, "")));
            }
        }
    }

    /** The agent died: nobody listens. */
    void abandon() {
        listener = Optional.empty();
    }

    /** Fails each launch for which the function returns a message, as a failed fetch does. */
    public void failLaunches(Function<ContainerConfig, Optional<String>> failure) {
        launchFailure = failure;
    }

    public SimMailbox mailbox(String sandbox) {
        return mailboxes.computeIfAbsent(sandbox, first -> new SimMailbox(world));
    }

    boolean hasOutputs(TaskId taskId) {
        return outputs.contains(taskId);
    }

    /** Deletes the archived outputs of all tasks, as garbage collection of their sandboxes does. */
    public void deleteOutputs() {
        outputs.clear();
    }

    void launch(ContainerConfig config) {
        var id = config.containerId().value();
        if (processes.containsKey(id)) {
            return;
        }
        var failure = launchFailure.apply(config);
        if (failure.isPresent()) {
            tell(new ContainerEvent.Failed(config.containerId(), failure.get()));
            return;
        }
        var process = new Kept(config, nextPid++);
        processes.put(id, process);
        changed = true;
        int boot = boots;
        world.after(world.skewed(Duration.ofMillis(1), Duration.ofMillis(200)), () -> {
            if (boot == boots && processes.get(id) == process) {
                process.told = listener.isPresent();
                tell(new ContainerEvent.Started(config.containerId(), process.pid, ""));
                behave(process);
            }
        });
    }

    private void behave(Kept process) {
        behaviour.apply(process.config.task()).ifPresent(ending -> {
            int boot = boots;
            world.after(ending.after(), () -> {
                if (boot == boots) {
                    end(process, ending.exit());
                }
            });
        });
    }

    /** A running task ends, by itself or by somebody's hand. */
    public void end(ContainerId id, ExitStatus exit) {
        Optional.ofNullable(processes.get(id.value())).ifPresent(process -> end(process, exit));
    }

    private void end(Kept process, ExitStatus exit) {
        var id = process.config.containerId();
        if (process.running() && processes.get(id.value()) == process) {
            changed = true;
            process.config
                    .task()
                    .files()
                    .filter(files -> !files.outputs().isEmpty())
                    .ifPresent(files -> outputs.add(process.config.task().taskId()));
            process.exit = Optional.of(process.statusLost ? new ExitStatus.Unknown() : exit);
            world.trace("host %s: container %s ended with %s", name, id.value(), process.exit.get());
            tell(new ContainerEvent.Exited(id, process.exit.get(), ""));
        }
    }

    void tell(ContainerEvent event) {
        listener.ifPresent(heard -> world.after(world.skewed(Duration.ofNanos(100_000), Duration.ofMillis(5)), () -> {
            if (listener.equals(Optional.of(heard))) {
                heard.on(event);
            }
        }));
    }

    void signal(ContainerId id, int signal) {
        var process = processes.get(id.value());
        if (process != null && process.running()) {
            process.signalledAt = process.signalledAt.or(() -> Optional.of(world.lived()));
            boolean obeys = signal == 9 || world.chance(0.8);
            if (obeys) {
                int boot = boots;
                world.after(world.skewed(Duration.ofMillis(1), Duration.ofMillis(500)), () -> {
                    if (boot == boots) {
                        end(process, new ExitStatus.Signalled(signal));
                    }
                });
            } else {
                world.reach("task ignores SIGTERM");
            }
        }
    }

    /** Tasks handle every signal but SIGKILL. */
    void signalMain(ContainerId id, int signal) {
        var process = processes.get(id.value());
        if (process != null && process.running()) {
            mainSignals.add(signal);
            if (signal == 9) {
                signal(id, signal);
            }
        }
    }

    /** Returns the signals that main processes have received, in order. */
    List<Integer> mainSignals() {
        return List.copyOf(mainSignals);
    }

    void remove(ContainerId id) {
        processes.remove(id.value());
        changed = true;
    }

    /** kill -9 of some running task, by nobody we know. */
    void killSomeTask() {
        var running = processes.values().stream().filter(Kept::running).toList();
        if (!running.isEmpty()) {
            world.reach("fault task killed");
            end(running.get(world.below(running.size())), new ExitStatus.Signalled(9));
        }
    }

    void skipTokenSearch() {
        skipsTokenSearch = true;
    }

    /** kill -9 of the keeper: tasks run on, but how they end is not known any more. */
    void killKeeper() {
        world.reach("fault keeper killed");
        world.trace("host %s: the keeper is killed", name);
        processes.values().forEach(process -> process.statusLost = true);
    }

    void losePower() {
        boots++;
        mailboxes.values().forEach(SimMailbox::losePower);
        processes.clear();
        changed = true;
        listener = Optional.empty();
    }
}
