package io.moorage.server.agent;

import io.moorage.agent.daemon.Agent;
import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.forwarder.ForwarderDirectory;
import io.moorage.agent.runtime.forwarder.ForwarderProcess;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.names.NameService;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.agent.runtime.python.InstallContainer;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.discovery.ServiceAddresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The service names of an agent, or the warning that says why it has none. Thread-safe. */
final class NamesPart {
    private final Optional<NameService> service;
    private Consumer<List<RuntimeStatus>> listener = states -> {};
    private List<RuntimeStatus> runtimes = List.of();
    private String warning;

    NamesPart(boolean enabled, Path data, AddressBook addresses) {
        var missing = enabled ? ForwarderProcess.missingRequirement() : Optional.<String>empty();
        warning = missing.map(
                        "Tasks cannot reach services by name: that needs %s. Use --no-service-names to do without."
                                ::formatted)
                .orElse("");
        if (enabled && missing.isEmpty()) {
            service = Optional.of(new NameService(data, addresses));
        } else {
            service = Optional.empty();
            stopForwarder(data);
        }
    }

    /** Stops the forwarder that an agent has left running for its tasks. */
    static void stopForwarder(Path data) {
        var forwarder = new ForwarderProcess(ForwarderDirectory.of(data));
        try {
            if (forwarder.running().isPresent()) {
                forwarder.stop();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    TaskNames.Source source() {
        return service.isPresent() ? service.get() : TaskNames.Source.NONE;
    }

    Optional<LaunchStep> step() {
        return service.map(NameService::step);
    }

    Optional<Path> hostsFile(ContainerConfig container) {
        return service.flatMap(names -> names.hostsFile(container));
    }

    Predicate<ServiceAddresses.Address> forwarded() {
        return service.map(NameService::forwarded).orElse(address -> false);
    }

    void connect(Agent agent) {
        service.ifPresent(names -> names.reportConnectionsTo(agent::reportConnections));
        service.ifPresent(names -> names.connect(id -> agent.image().roleOf(InstallContainer.taskOf(id))));
    }

    /** Returns a listener that adds the warning to the available runtimes, and passes them on. */
    synchronized Consumer<List<RuntimeStatus>> withWarning(Consumer<List<RuntimeStatus>> advertised) {
        listener = advertised;
        service.ifPresent(names -> names.reportTo(this::warningChanged));
        return this::runtimesChanged;
    }

    private synchronized void warningChanged(String next) {
        if (!next.equals(warning)) {
            warning = next;
            runtimesChanged(runtimes);
        }
    }

    private synchronized void runtimesChanged(List<RuntimeStatus> states) {
        runtimes = states;
        if (!states.isEmpty()) {
            listener.accept(states.stream().map(this::warned).toList());
        }
    }

    private RuntimeStatus warned(RuntimeStatus runtime) {
        return runtime.available() ? runtime.with(true, (runtime.warning() + " " + warning).strip()) : runtime;
    }
}
