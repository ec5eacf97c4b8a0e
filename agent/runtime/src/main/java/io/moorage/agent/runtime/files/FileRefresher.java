package io.moorage.agent.runtime.files;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.api.ContainerId;
import io.moorage.api.discovery.ServiceAddresses;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the files of an agent's running tasks up to date. A trigger marks tasks with {@link #invalidate}, and one pass
 * then refreshes all of them, so a burst of changes causes few rewrites. Thread-safe.
 *
 * <p>A task that has replaced a file's directory with a link keeps the old file.
 */
public final class FileRefresher {
    /** The wait for further changes after a quiet time. */
    static final Duration FIRST_DELAY = Duration.ofMillis(200);

    /** The pause between passes. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(FileRefresher.class);

    /** Runs work later, on a thread that may block. */
    public interface Timer {
        Timer REAL = (delay, work) -> CompletableFuture.delayedExecutor(
                        delay.toNanos(),
                        TimeUnit.NANOSECONDS,
                        due -> Thread.ofVirtual().name("config-files").start(due))
                .execute(work);

        void after(Duration delay, Runnable work);
    }

    private static final class Task {
        final ContainerId id;
        final TaskTemplates templates;
        List<String> problems = List.of();

        Task(ContainerId id, TaskTemplates templates) {
            this.id = id;
            this.templates = templates;
        }
    }

    private final AddressBook addresses;
    private final Timer timer;
    private final Map<ContainerId, Task> tasks = new HashMap<>();
    private final Map<ContainerId, RenderedAddresses> rendered = new HashMap<>();
    private final Set<Task> invalid = new LinkedHashSet<>();
    private boolean scheduled;

    private FileRefresher(AddressBook addresses, Timer timer) {
        this.addresses = addresses;
        this.timer = timer;
    }

    /** Returns a refresher that is triggered by changed addresses. */
    public static FileRefresher following(AddressBook addresses, Timer timer) {
        var refresher = new FileRefresher(addresses, timer);
        addresses.listen(names -> refresher.invalidate(templates -> templates.uses(names)));
        return refresher;
    }

    /** Notes that a task has started with the addresses of these services in its files. */
    public synchronized void started(ContainerId id, Set<String> services) {
        if (!services.isEmpty()) {
            rendered.put(id, new RenderedAddresses(services));
        }
    }

    /** Returns whether a task may still send requests to an address from its files. */
    public synchronized boolean uses(String service, ServiceAddresses.Address address) {
        long now = System.nanoTime();
        return rendered.values().stream().anyMatch(one -> one.contains(service, address, now));
    }

    /** Starts to update a task's files, which may be outdated already. */
    public synchronized void watch(ContainerId id, TaskTemplates templates) {
        invalid.remove(tasks.remove(id));
        var task = new Task(id, templates);
        tasks.put(id, task);
        invalid.add(task);
        schedule();
    }

    public synchronized void unwatch(ContainerId id) {
        rendered.remove(id);
        invalid.remove(tasks.remove(id));
    }

    /** Marks the tasks whose files may have to change. Does not block. */
    public synchronized void invalidate(Predicate<TaskTemplates> affected) {
        tasks.values().stream().filter(task -> affected.test(task.templates)).forEach(invalid::add);
        schedule();
    }

    private void schedule() {
        if (!scheduled && !invalid.isEmpty()) {
            scheduled = true;
            timer.after(FIRST_DELAY, this::pass);
        }
    }

    private void pass() {
        var due = takeInvalid();
        if (!due.isEmpty()) {
            try {
                due.forEach(this::refresh);
            } finally {
                timer.after(PAUSE, this::pass);
            }
        }
    }

    /** Returns nothing before the first list of addresses, when every service would look empty. */
    private synchronized List<Task> takeInvalid() {
        var due = addresses.services().isPresent() ? List.copyOf(invalid) : List.<Task>of();
        due.forEach(invalid::remove);
        scheduled = !due.isEmpty();
        return due;
    }

    private synchronized Set<String> servicesOf(ContainerId id) {
        return Optional.ofNullable(rendered.get(id))
                .map(RenderedAddresses::services)
                .orElse(Set.of());
    }

    private void refresh(Task task) {
        var services = addresses.excerpt(servicesOf(task.id)).flatMap(AddressBook::services);
        var outcome = task.templates.refresh();
        synchronized (this) {
            if (!task.equals(tasks.get(task.id))) {
                return;
            }
            if (outcome.retry()) {
                invalid.add(task);
            } else if (services.isPresent()) {
                Optional.ofNullable(rendered.get(task.id))
                        .ifPresent(one -> one.update(services.get(), System.nanoTime()));
            }
        }
        if (!outcome.problems().isEmpty() && !outcome.problems().equals(task.problems)) {
            LOG.warn(
                    "Cannot update the files of container '{}': {}.",
                    task.id.value(),
                    String.join("; ", outcome.problems()));
        }
        task.problems = outcome.problems();
    }
}
