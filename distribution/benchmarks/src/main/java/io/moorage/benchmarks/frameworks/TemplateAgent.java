package io.moorage.benchmarks.frameworks;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.files.FileRefresher;
import io.moorage.agent.runtime.files.FileStore;
import io.moorage.agent.runtime.files.SandboxFiles;
import io.moorage.agent.runtime.files.TaskTemplates;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.LinkedAgent;
import io.moorage.link.AddressReceiver;
import io.moorage.link.ToAgent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A simulated agent with the production address book and template refresh. It writes real files, but runs no process. */
final class TemplateAgent implements LinkedAgent.Watcher, AutoCloseable {
    private final AddressBook book = new AddressBook();
    private final AddressReceiver receiver = new AddressReceiver();
    private final FileRefresher refresher = FileRefresher.following(book, FileRefresher.Timer.REAL);
    private final CompletableFuture<LinkedAgent> link = new CompletableFuture<>();
    private final BenchMaster master;
    private final TemplateProgress progress;
    private final List<ContainerId> watched = new CopyOnWriteArrayList<>();
    private final List<TaskInfo> waiting = new ArrayList<>();

    TemplateAgent(BenchMaster master, TemplateProgress progress) {
        this.master = master;
        this.progress = progress;
        receiver.connect(book::update);
        book.sendNeedsTo(receiver::need);
    }

    void connect(HttpClient client, String hostname, Resources resources) {
        link.complete(LinkedAgent.connect(client, master.endpoint(), hostname, resources, this));
    }

    @Override
    public void received(ToAgent message) {
        if (message instanceof ToAgent.Addresses addresses) {
            progress.messages.incrementAndGet();
            receiver.receive(addresses, request -> link.join().say(request));
            progress.appliedNanos = System.nanoTime();
            waiting.removeIf(this::startWithFiles);
        } else if (message instanceof ToAgent.Kill) {
            progress.kills.incrementAndGet();
        } else if (message instanceof ToAgent.Launch launch) {
            launch.tasks().forEach(task -> start(launch.frameworkId(), task));
        }
    }

    private void start(FrameworkId frameworkId, TaskInfo task) {
        if (task.configFiles().isEmpty()) {
            progress.backendStarted(healthy -> link.join().reportHealth(frameworkId, task.taskId(), healthy));
        } else if (!startWithFiles(task)) {
            waiting.add(task);
        }
    }

    /** Returns false if the agent has to wait for all addresses of a service. */
    private boolean startWithFiles(TaskInfo task) {
        var services = task.configFiles().values().stream()
                .flatMap(file -> file.services().stream())
                .collect(Collectors.toSet());
        book.need(task.taskId(), services);
        if (book.excerpt(services).isEmpty()) {
            return false;
        }
        try {
            var id = new ContainerId(UUID.randomUUID().toString());
            var sandbox =
                    Files.createDirectories(master.folder().resolve("sandboxes").resolve(id.value()));
            var store = new Store(id, new SandboxFiles(sandbox), progress);
            var templates =
                    new TaskTemplates(task.configFiles(), Map.of(), name -> book.find(name, Role.DEFAULT), store);
            templates.create();
            refresher.watch(id, templates);
            watched.add(id);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void launched(TaskId taskId, Instant at) {}

    @Override
    public void over(TaskId taskId) {}

    @Override
    public boolean goOn() {
        return true;
    }

    @Override
    public void close() {
        watched.forEach(refresher::unwatch);
        link.thenAccept(LinkedAgent::close).getNow(null);
    }

    private record Store(ContainerId id, SandboxFiles files, TemplateProgress progress) implements FileStore {
        @Override
        public void write(String path, Blob content) throws IOException {
            files.replace(path, content, false);
            progress.written(id, (int) content.toUtf8().lines().count());
        }

        /** A real agent sends one signal for each such report. */
        @Override
        public void changed(List<String> paths) {
            progress.signals.incrementAndGet();
        }
    }
}
