package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.forwarder.ForwarderDirectory;
import io.moorage.agent.runtime.forwarder.ForwardingTable;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Grant;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks that have service names, and their hosts files. Thread-safe; waits only for the disk. */
final class NameState {
    private static final Logger LOG = LoggerFactory.getLogger(NameState.class);

    private final ForwarderDirectory directory;
    private final Path hostsFiles;
    private final Path original;
    private final AddressBook book;
    private final VirtualAddresses virtual;
    private final Map<ContainerId, NamedTask> tasks = new ConcurrentHashMap<>();

    /** The names in each hosts file that this run has written. */
    private final Map<Path, Map<String, String>> written = new HashMap<>();

    /** The version of the original that each shared hosts file begins with. */
    private final Map<Path, Object> copied = new HashMap<>();

    private ServiceViews views = new ServiceViews(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of());
    private Optional<Map<String, ServiceAddresses>> viewed = Optional.empty();
    private boolean withdrawn;

    /** Loads the tasks of the previous run. {@code original} is the host's own hosts file. */
    NameState(ForwarderDirectory directory, Path original, AddressBook book) {
        this.directory = directory;
        this.hostsFiles = directory.path().resolve("hosts");
        this.original = original;
        this.book = book;
        this.virtual = VirtualAddresses.load(directory.path().resolve("addresses"));
        for (var file : list(directory.tasks())) {
            try {
                if (Files.size(file) == 0) {
                    Files.delete(file); // A power loss has emptied it, and has also ended its task.
                } else {
                    tasks.put(new ContainerId(String.valueOf(file.getFileName())), NamedTask.load(file));
                }
            } catch (IOException e) {
                LOG.warn("Cannot read '{}': {}. Restart its task to restore service names.", file, e.getMessage());
            }
        }
    }

    synchronized Map<ContainerId, NamedTask> tasks() {
        return Map.copyOf(tasks);
    }

    synchronized Optional<NamedTask> task(ContainerId id) {
        return Optional.ofNullable(tasks.get(id));
    }

    /** Unlike the other methods, never waits for the disk. */
    boolean isNamed(ContainerId id) {
        return tasks.containsKey(id);
    }

    synchronized boolean has(Grant grant) {
        return tasks.values().stream().anyMatch(task -> task.grant().equals(Optional.of(grant)));
    }

    /** Before the first list from a leader, the previous run is the best guess. */
    synchronized boolean hasServices(Role role) {
        return book.services()
                .map(all -> all.values().stream().anyMatch(service -> service.isVisibleTo(role)))
                .orElse(!virtual.isEmpty());
    }

    synchronized SortedMap<String, String> addresses(ContainerId id, Role role) throws IOException {
        change(id, role, task -> task);
        return withdrawn ? new TreeMap<>() : views(role).of(role);
    }

    /** Adds or changes a task. */
    synchronized void change(ContainerId id, Role role, UnaryOperator<NamedTask> change) throws IOException {
        var task = change.apply(tasks.getOrDefault(id, new NamedTask(role)));
        if (!task.equals(tasks.put(id, task))) {
            task.save(created(directory.tasks()).resolve(id.value()));
        }
    }

    synchronized void remove(ContainerId id) throws IOException {
        if (tasks.remove(id) != null) {
            Files.deleteIfExists(directory.tasks().resolve(id.value()));
        }
    }

    private Path sharedHostsFile(Role role) {
        return hostsFiles.resolve("role-" + UUID.nameUUIDFromBytes(role.value().getBytes(StandardCharsets.UTF_8)));
    }

    /** Leaves saving the task to the change that admits it, because replacing a file waits for the disk on ext4. */
    synchronized Path shareHostsFile(ContainerId id, Role role) throws IOException {
        var file = sharedHostsFile(role);
        created(hostsFiles);
        follow(file, originalVersion());
        var task = tasks.getOrDefault(id, new NamedTask(role)).withHostsFile(file);
        tasks.put(id, task);
        writeNames(file, task);
        return file;
    }

    synchronized Path copyHostsFile(ContainerId id, Role role, Path source) throws IOException {
        var file = created(hostsFiles).resolve(id.value());
        HostsFile.copy(source, file);
        return maintain(id, role, file);
    }

    synchronized Path maintain(ContainerId id, Role role, Path file) throws IOException {
        change(id, role, task -> task.withHostsFile(file));
        writeNames(file, Objects.requireNonNull(tasks.get(id)));
        return file;
    }

    /** Without a forwarder, a name would lead to whatever listens on the same port of this host. */
    synchronized void withdrawNames(boolean withdraw) {
        withdrawn = withdraw;
    }

    /** Returns the forwarder's table, unless no leader has sent the services yet. */
    synchronized Optional<ForwardingTable> table() throws IOException {
        if (book.services().isEmpty()) {
            return Optional.empty();
        }
        // Read first: a waiting connection must not be released before the routes have all instances.
        var partial = book.partial();
        if (!book.services().equals(viewed) || !views.addresses().keySet().equals(roles())) {
            computeViews();
        }
        var grants = tasks.values().stream().flatMap(task -> task.grant().stream());
        var allowed = new HashMap<>(views.allowed());
        for (var task : tasks.values()) {
            task.ownView()
                    .ifPresent(view -> allowed.computeIfAbsent(
                            view,
                            first -> views.allowed(
                                    task.role(),
                                    task.aliases().addTo(views.of(task.role())).values())));
        }
        return Optional.of(new ForwardingTable(
                virtual.reserved(),
                ProcessHandle.current().pid(),
                views.routes(),
                allowed,
                grants.collect(Collectors.toSet()),
                book.protectedPorts(),
                views.queues(),
                views.near(),
                views.services().entrySet().stream()
                        .filter(service -> partial.contains(service.getValue()))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet())));
    }

    /** Returns the ID of the service at each virtual address of the last table. */
    synchronized Map<String, String> servicesByAddress() {
        return views.services();
    }

    /** Brings all hosts files up to date, and deletes those that no task uses. */
    synchronized void refreshHostsFiles() throws IOException {
        var used = new HashMap<Path, NamedTask>();
        tasks.values().forEach(task -> task.hostsFile().ifPresent(file -> used.put(file, task)));
        written.keySet().retainAll(used.keySet());
        copied.keySet().retainAll(used.keySet());
        for (var file : list(hostsFiles)) {
            if (!used.containsKey(file)) {
                Files.delete(file);
            }
        }
        var version = originalVersion();
        used.forEach((file, task) -> {
            try {
                if (file.equals(sharedHostsFile(task.role()))) {
                    follow(file, version);
                }
                writeNames(file, task);
            } catch (NoSuchFileException containerRemoved) {
                LOG.debug("Hosts file '{}' is gone.", file);
            } catch (IOException e) {
                LOG.warn("Cannot update the service names in '{}': {}", file, e.toString());
            }
        });
    }

    /** Changes whenever the host's file is edited or replaced. */
    private Object originalVersion() throws IOException {
        return Files.readAttributes(original, "unix:ino,size,ctime");
    }

    private void follow(Path file, Object version) throws IOException {
        if (!version.equals(copied.get(file))) {
            HostsFile.copy(original, file);
            copied.put(file, version);
        }
    }

    private void writeNames(Path file, NamedTask task) throws IOException {
        if (book.services().isPresent()) {
            var names = withdrawn
                    ? Map.<String, String>of()
                    : task.aliases().addTo(views(task.role()).of(task.role()));
            if (!names.equals(written.get(file))) {
                HostsFile.update(file, names, task.aliases().targets().keySet());
                written.put(file, names);
            }
        }
    }

    private ServiceViews views(Role role) throws IOException {
        if (!book.services().equals(viewed) || !views.addresses().containsKey(role)) {
            computeViews();
        }
        return views;
    }

    private void computeViews() throws IOException {
        var services = book.services();
        views = ServiceViews.of(services.orElse(Map.of()), roles(), virtual, book.region());
        viewed = services;
    }

    private Set<Role> roles() {
        return tasks.values().stream().map(NamedTask::role).collect(Collectors.toSet());
    }

    private static Path created(Path path) throws IOException {
        return Files.isDirectory(path)
                ? path
                : Files.createDirectories(
                        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private static List<Path> list(Path path) {
        try (var files = Files.list(path)) {
            return files.toList();
        } catch (IOException absent) {
            return List.of();
        }
    }
}
