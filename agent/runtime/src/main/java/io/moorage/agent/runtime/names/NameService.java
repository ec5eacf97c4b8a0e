package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.forwarder.ForwarderDirectory;
import io.moorage.agent.runtime.forwarder.ForwarderProcess;
import io.moorage.agent.runtime.forwarder.ForwardingTable;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Caller;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.api.discovery.ServiceHostName;
import io.moorage.api.tenancy.Environment;
import io.moorage.api.tenancy.ServiceProtection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets an agent's tasks reach services by name. It keeps their hosts files and the forwarder in step with the address
 * book. One thread does everything that waits for the forwarder.
 */
public final class NameService implements TaskNames.Source {
    /** A task that sets this variable to {@code false} gets no names. */
    public static final String VARIABLE = "MOORAGE_SERVICE_NAMES";

    private static final Logger LOG = LoggerFactory.getLogger(NameService.class);
    static final String APP_ID = "MARATHON_APP_ID";
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    private interface Work {
        void run() throws IOException;
    }

    private final NameState state;
    private final ForwarderControl forwarder;
    private final ConnectionReporter connections;
    private final UsageFollower usage;
    private final CompletableFuture<Function<ContainerId, Optional<Role>>> roles = new CompletableFuture<>();
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("service-names").factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicBoolean updateQueued = new AtomicBoolean();

    private volatile Consumer<String> warnings = warning -> {};
    private volatile boolean started;
    private Future<?> checks = new CompletableFuture<>();
    private boolean idle;
    private String lastFailure = "";

    /** Creates the service of the agent with this data directory. */
    public NameService(Path agentData, AddressBook book) {
        var directory = ForwarderDirectory.of(agentData);
        this.state = new NameState(directory, TaskNames.HOSTS, book);
        this.forwarder = new ForwarderControl(new ForwarderProcess(directory), this::forwarderProblem);
        this.connections = new ConnectionReporter(new ForwarderProcess(directory));
        this.usage = new UsageFollower(new ForwarderProcess(directory), state, book);
        book.enableNames();
        book.listen(changed -> requestUpdate());
    }

    /** Sets the source of containers' roles. Launches wait for it. */
    public void connect(Function<ContainerId, Optional<Role>> source) {
        roles.complete(source);
    }

    /** Sets the receiver of a warning for operators. It is empty when the problem is over. */
    public void reportTo(Consumer<String> listener) {
        warnings = listener;
    }

    /** Sets the receiver of the counts of connections to services with a queue. It must not block. */
    public void reportConnectionsTo(Consumer<List<ServiceConnections>> receiver) {
        connections.reportTo(receiver);
    }

    /** Returns the step that tracks the starts and ends of containers. */
    public LaunchStep step() {
        return new Tracking();
    }

    @Override
    public Optional<TaskNames> of(ContainerConfig container) {
        return "false".equals(container.environment().get(VARIABLE))
                ? Optional.empty()
                : roles.join().apply(container.containerId()).map(role -> new Starting(container, role));
    }

    /** Returns the hosts file of a process task in the host's network, if it has one. */
    public Optional<Path> hostsFile(ContainerConfig container) {
        return state.task(container.containerId()).flatMap(NamedTask::hostsFile);
    }

    /** Returns the test whether the forwarder still routes to an instance, or has a request for it. Blocks. */
    public Predicate<ServiceAddresses.Address> forwarded() {
        var inUse = forwarder.inUse();
        return address -> inUse.test(new ForwardingTable.Endpoint(address.host(), address.port()));
    }

    private void forwarderProblem(String cause) {
        var warning = cause.isEmpty()
                ? ""
                : "Cannot start or update the forwarder for service names: %s. See names/forwarder.log in the agent's data directory."
                        .formatted(cause);
        if (!warning.isEmpty()) {
            LOG.warn(warning);
        }
        warnings.accept(warning);
    }

    private void requestUpdate() {
        if (started && updateQueued.compareAndSet(false, true)) {
            post(this::update);
        }
    }

    /** The forwarder comes first, so that a new name works as soon as it resolves. */
    private void update() throws IOException {
        updateQueued.set(false);
        boolean anyTasks = !state.tasks().isEmpty();
        if (idle && !anyTasks) {
            return;
        }
        applyTable(anyTasks);
        state.withdrawNames(forwarder.unavailable());
        state.refreshHostsFiles();
        idle = !anyTasks && !forwarder.running();
    }

    private void applyTable(boolean anyTasks) throws IOException {
        forwarder.apply(state.table(), anyTasks);
        usage.update(forwarder.running());
        if (forwarder.hasQueues()) {
            connections.start();
        }
    }

    private void post(Work work) {
        thread.execute(() -> guarded(work));
    }

    private void guarded(Work work) {
        try {
            work.run();
        } catch (IOException | RuntimeException e) {
            if (!lastFailure.equals(e.toString())) {
                lastFailure = e.toString();
                LOG.warn("Cannot update the service names of tasks.", e);
            }
        }
    }

    /** Returns after the work, or when it takes too long. */
    private void await(Work work) {
        var done = new CountDownLatch(1);
        post(work);
        post(done::countDown);
        try {
            if (!thread.isShutdown() && !done.await(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("The forwarder for service names has not responded for {} s.", WAIT_MAX.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void begin() {
        started = true;
        checks = thread.scheduleWithFixedDelay(
                () -> guarded(this::update), 0, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private final class Starting implements TaskNames {
        private final ContainerConfig container;
        private final ContainerId id;
        private final Role role;
        private final Optional<String> app;
        private final Aliases aliases;

        Starting(ContainerConfig container, Role role) {
            this.container = container;
            this.id = container.containerId();
            this.role = role;
            // A task knows its own service by the ID in the files.
            this.app = Optional.ofNullable(container.environment().get(APP_ID))
                    .map(own -> Environment.of(role)
                            .flatMap(environment -> environment.originalId(own))
                            .orElse(own));
            this.aliases = Aliases.of(container.settings().image(), app.orElse(""));
        }

        @Override
        public SortedMap<String, String> addresses() throws IOException {
            return aliases.addTo(state.addresses(id, role));
        }

        /**
         * An instance of the first service may arrive before that service's addresses. A team's task has a mount namespace
         * anyway, so names for services that appear later cost it little.
         */
        @Override
        public boolean expected() {
            return app.isPresent()
                    || "true".equals(container.environment().get(VARIABLE))
                    || ServiceProtection.covers(role)
                    || state.hasServices(role);
        }

        @Override
        public Path sharedHostsFile() throws IOException {
            return state.shareHostsFile(id, role);
        }

        @Override
        public Path copyHostsFile(Path original) throws IOException {
            state.change(id, role, task -> task.withAliases(aliases));
            return state.copyHostsFile(id, role, original);
        }

        @Override
        public void maintainHostsFile(Path file) throws IOException {
            state.change(id, role, task -> task.withAliases(aliases));
            state.maintain(id, role, file);
        }

        /** A task that sees only its own service does not wait. */
        @Override
        public void prepareForwarder() throws IOException {
            var own = app.flatMap(ServiceHostName::of).orElse("");
            if (addresses().keySet().stream().allMatch(own::equals)) {
                requestUpdate();
            } else {
                await(() -> {
                    idle = false;
                    applyTable(true);
                });
            }
        }

        @Override
        public void admit(Caller caller) throws IOException {
            // A process has no aliases, because it shares its hosts file.
            UnaryOperator<NamedTask> admitted =
                    task -> (container.hasImage() ? task.withAliases(aliases) : task).withCaller(caller);
            var grant = admitted.apply(new NamedTask(role)).grant().orElseThrow();
            // A grant that no other task has may be about to be removed.
            boolean served = forwarder.serves(grant) && state.has(grant);
            state.change(id, role, admitted);
            if (!served) {
                prepareForwarder();
            }
        }

        @Override
        public void abandon(IOException cause) throws IOException {
            LOG.warn("Container '{}' starts without the names of services: {}", id.value(), cause.getMessage());
            state.remove(id);
        }
    }

    /** A task gets its names before it starts, so the others need not wake the thread. */
    private final class Tracking implements LaunchStep.NonBlocking {
        @Override
        public String name() {
            return "names";
        }

        @Override
        public void recover(List<StepContext> known) {
            var ended = new HashSet<>(state.tasks().keySet());
            known.forEach(one -> ended.remove(one.id()));
            ended.forEach(id -> post(() -> state.remove(id)));
            post(NameService.this::begin);
        }

        @Override
        public ContainerEvent.Started started(StepContext context, ContainerEvent.Started event) {
            if (state.isNamed(context.id())) {
                post(() -> {
                    var task = state.task(context.id());
                    if (task.isPresent()) {
                        state.change(context.id(), task.get().role(), known -> known.withPid(event.pid()));
                    }
                });
            }
            return event;
        }

        @Override
        public ContainerEvent ended(StepContext context, ContainerEvent event) {
            if (state.isNamed(context.id())) {
                post(() -> state.remove(context.id()));
            }
            return event;
        }

        /** The forwarder stays for the tasks that keep running. */
        @Override
        public void close() {
            await(() -> {
                started = false;
                checks.cancel(false);
                if (state.tasks().isEmpty()) {
                    forwarder.stop();
                }
            });
            thread.shutdown();
            connections.stop();
            usage.stop();
        }
    }
}
