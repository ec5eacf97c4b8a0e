package io.moorage.agent.runtime.files;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.names.NameService;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.tenancy.Environment;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Connects the files of an agent's runtimes to its addresses and its engine. Thread-safe. */
public final class FileUpdates {
    private record Engine(
            Function<ContainerId, Optional<Role>> roles, BiPredicate<ContainerId, List<String>> changes) {}

    private final AddressBook addresses;
    private final FileRefresher refresher;
    private final CompletableFuture<Engine> engine = new CompletableFuture<>();

    /** Opens when the engine is connected and the first list of addresses has arrived. */
    private final CountDownLatch ready = new CountDownLatch(1);

    public FileUpdates(AddressBook addresses) {
        this.addresses = addresses;
        refresher = FileRefresher.following(addresses, FileRefresher.Timer.REAL);
        addresses.listen(names -> checkReady());
    }

    /**
     * Connects the agent once it has started.
     *
     * @param changes receives the changed files of a container, and returns whether it has accepted them
     */
    public void connect(Function<ContainerId, Optional<Role>> roles, BiPredicate<ContainerId, List<String>> changes) {
        engine.complete(new Engine(roles, changes));
        checkReady();
    }

    private void checkReady() {
        if (engine.isDone() && addresses.services().isPresent()) {
            ready.countDown();
        }
    }

    /**
     * Waits until the agent has all addresses for a container's files, and returns the services that the container may see. The
     * agent follows them until {@link #release}. While it has only a sample of one, the earlier addresses are returned.
     */
    public Function<String, Optional<ServiceAddresses>> awaitServices(ContainerConfig container)
            throws InterruptedException {
        ready.await();
        var role = engine.join().roles().apply(container.containerId());
        boolean names = !"false".equals(container.environment().get(NameService.VARIABLE));
        var ids = idsOf(container);
        var known = new AtomicReference<>(addresses.awaitExcerpt(container.containerId(), ids));
        return name -> {
            var book = known.updateAndGet(earlier -> addresses.excerpt(ids).orElse(earlier));
            return role.flatMap(reader -> names ? book.findForTemplate(name, reader) : book.find(name, reader));
        };
    }

    /** Stops updating the files of a container, and following their services. */
    public void release(ContainerId id) {
        refresher.unwatch(id);
        addresses.need(id, Set.of());
    }

    /** Returns the IDs of the services that the names in a container's files can mean. Waits until the agent is connected. */
    public Set<String> idsOf(ContainerConfig container) {
        var names = container.task().configFiles().values().stream()
                .flatMap(file -> file.services().stream())
                .toList();
        var ids = new HashSet<>(names);
        engine.join()
                .roles()
                .apply(container.containerId())
                .flatMap(Environment::of)
                .ifPresent(environment -> names.forEach(name -> ids.addAll(environment.copyNames(name))));
        return ids;
    }

    public FileRefresher refresher() {
        return refresher;
    }

    public void changed(ContainerId id, List<String> paths) throws IOException {
        if (!engine.join().changes().test(id, paths)) {
            throw new IOException("the agent's event queue is full");
        }
    }
}
