package io.moorage.plugin.local;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderContext;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pf4j.Extension;

/** The provider {@code local}, whose machines are agent processes on the master's host. All its state is in files. */
@Extension
public final class LocalProvider implements NodeProvider, Configurable {
    private static final Setting<Path> DIRECTORY =
            Setting.path("directory", "where the machines keep their files; the master supplies a default");
    private static final Setting<Optional<Path>> MOOR = Setting.path(
                    "moor", "the program that starts agents (default: the master's own installation)")
            .optional();

    /** How long a terminated machine is remembered, with its log. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    private final ReentrantLock files = new ReentrantLock();
    private final Map<String, ReentrantLock> terminations = new ConcurrentHashMap<>();
    private Path directory = Path.of("");
    private MoorCommand moor = new MoorCommand(List.of());

    private interface Action<T> {
        T run() throws IOException, InterruptedException, ProviderException;
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(DIRECTORY, MOOR);
    }

    @Override
    public void configure(Settings settings) {
        directory = settings.get(DIRECTORY);
        moor = settings.get(MOOR)
                .map(program -> new MoorCommand(List.of(program.toString())))
                .orElseGet(MoorCommand::ofThisProcess);
    }

    @Override
    public String name() {
        return "local";
    }

    @Override
    public boolean reachesLoopback() {
        return true;
    }

    @Override
    public List<String> check(ProviderContext context, List<MachineType> types) {
        return Stream.concat(Stream.of(context.settings()), types.stream().map(MachineType::settings))
                .flatMap(settings -> settings.keySet().stream())
                .distinct()
                .sorted()
                .map("Provider 'local' has no setting '%s'. Remove it."::formatted)
                .toList();
    }

    @Override
    public Machine create(ProviderContext context, MachineRequest request) throws ProviderException {
        return locked(files, "start machine '%s'".formatted(request.id()), () -> {
            var own = Files.createDirectories(directory).toRealPath().resolve(request.id());
            var known = LocalMachine.read(own);
            if (known.isPresent() && !known.get().belongsTo(context)) {
                throw new ProviderException(
                        ProviderException.Kind.REJECTED,
                        "Cannot start machine '%s': another cluster or pool uses '%s'.".formatted(request.id(), own));
            }
            if (known.isPresent()) {
                return known.get().describe();
            }
            var machine = new LocalMachine(own, context.cluster(), context.pool(), freeSlot());
            machine.start(moor, request.agentArguments());
            return new Machine(machine.id(), own.toString(), Machine.State.STARTING);
        });
    }

    private int freeSlot() throws IOException, ProviderException {
        var used = all().stream()
                .filter(LocalMachine::hasData)
                .map(LocalMachine::slot)
                .toList();
        return IntStream.range(0, LocalMachine.SLOTS)
                .filter(slot -> !used.contains(slot))
                .findFirst()
                .orElseThrow(() -> new ProviderException(
                        ProviderException.Kind.NO_CAPACITY,
                        "This host already runs %d local machines, which is the limit.".formatted(LocalMachine.SLOTS)));
    }

    @Override
    public List<Machine> list(ProviderContext context) throws ProviderException {
        var machines = locked(files, "list the machines", () -> {
            var described = new ArrayList<Machine>();
            for (var machine : all()) {
                if (machine.belongsTo(context)) {
                    described.add(machine.describe());
                }
                machine.deleteIfOlder(Instant.now().minus(REMEMBERED));
            }
            return described;
        });
        // Nobody has to delete a terminated machine, but an agent that has exited leaves its tasks and data behind.
        for (var machine : machines) {
            if (machine.state() == Machine.State.TERMINATED && !terminations.containsKey(machine.id())) {
                delete(context, machine.id());
            }
        }
        return machines;
    }

    @Override
    public void delete(ProviderContext context, String machineId) throws ProviderException {
        var action = "delete machine '%s'".formatted(machineId);
        var machine = locked(
                        files,
                        action,
                        () -> Files.isDirectory(directory)
                                ? LocalMachine.read(directory.toRealPath().resolve(machineId))
                                : Optional.<LocalMachine>empty())
                .filter(found -> found.belongsTo(context));
        if (machine.isPresent()) {
            var lock = terminations.computeIfAbsent(machineId, id -> new ReentrantLock());
            try {
                locked(lock, action, () -> {
                    machine.get().terminate(moor);
                    return machine;
                });
            } finally {
                terminations.remove(machineId, lock);
            }
        }
    }

    private List<LocalMachine> all() throws IOException {
        var machines = new ArrayList<LocalMachine>();
        if (Files.isDirectory(directory)) {
            try (var entries = Files.list(directory.toRealPath())) {
                for (var entry : entries.filter(Files::isDirectory).sorted().toList()) {
                    LocalMachine.read(entry).ifPresent(machines::add);
                }
            }
        }
        return machines;
    }

    private static <T> T locked(ReentrantLock lock, String description, Action<T> action) throws ProviderException {
        try {
            lock.lockInterruptibly();
            try {
                return action.run();
            } finally {
                lock.unlock();
            }
        } catch (IOException e) {
            throw new ProviderException(ProviderException.Kind.UNKNOWN, "Cannot %s: %s.".formatted(description, e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProviderException(
                    ProviderException.Kind.UNKNOWN, "Cannot %s: the call was interrupted.".formatted(description), e);
        }
    }
}
