package io.moorage.agent.daemon.executor;

import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.ExecutorCall;
import io.moorage.agent.engine.ExecutorEvent;
import io.moorage.agent.engine.HeldExecutor;
import io.moorage.api.AgentInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.endpoints.LocalOwner;
import io.moorage.endpoints.PostedBody;
import io.moorage.endpoints.Refused;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.MessageSchema;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Serves {@code /api/v1/executor}: authenticates calls, passes them to the engine and streams its events back. */
public final class ExecutorApi {
    private static final Pattern PATH = Pattern.compile("(/slave(\\(1\\)|%281%29))?/api/v1/executor/?");
    private static final MessageSchema CALL = Schema.mesosV1().message("executor.Call");
    private static final Refused BUSY = new Refused(503, "The agent is busy. Try again.");

    private final WireCodec codec = new WireCodec(WireLimits.DEFAULT);
    private final Map<ContainerId, ExecutorStream> streams = new ConcurrentHashMap<>();
    private final Vertx vertx;
    private final Config config;
    private final ExecutorTokens tokens;
    private final Supplier<AgentImage> image;
    private final Predicate<AgentInput> engine;

    /** The settings of the API. Without {@code tokenRequired}, the local owner and the executor's own Unix user may omit the token. */
    public record Config(AgentInfo agent, Path keyFile, boolean tokenRequired) {}

    /** Creates the API. {@code engine} queues an input and returns false if it has no room. */
    public ExecutorApi(Vertx vertx, Config config, Supplier<AgentImage> image, Predicate<AgentInput> engine)
            throws IOException {
        this.vertx = vertx;
        this.config = config;
        this.image = image;
        this.engine = engine;
        tokens = new ExecutorTokens(config.keyFile());
    }

    /** Adds the route ahead of the operators' authentication, because executors have their own. */
    public Router mount(Router router) {
        router.route().order(-1).handler(context -> {
            if (PATH.matcher(context.normalizedPath()).matches()) {
                authenticate(context.request());
            } else {
                context.next();
            }
        });
        return router;
    }

    /** Adds the agent's address and the token to the environment of an executor's container. */
    public ContainerConfig withAccess(ContainerConfig container, String endpoint) {
        if (!image.get().executors().containsKey(container.containerId())) {
            return container;
        }
        var environment = new TreeMap<>(container.environment());
        environment.putIfAbsent("MESOS_AGENT_ENDPOINT", endpoint);
        environment.putIfAbsent("MESOS_SLAVE_PID", "slave(1)@" + endpoint);
        environment.put("MESOS_EXECUTOR_AUTHENTICATION_TOKEN", tokens.of(container.containerId()));
        return container.withEnvironment(environment);
    }

    /** Returns the executor's container if an Authorization header has its token. */
    public Optional<ContainerId> caller(String authorization) {
        return tokens.verify(authorization);
    }

    public void send(ContainerId id, ExecutorEvent event) {
        Optional.ofNullable(streams.get(id)).ifPresent(stream -> stream.send(event));
    }

    /** Holds back an executor's events until the returned action is run. */
    public Runnable pause(ContainerId id) {
        var stream = streams.get(id);
        return stream == null ? () -> {} : stream.pause();
    }

    /** Closes the stream of a container that has exited. */
    public void remove(ContainerId id) {
        Optional.ofNullable(streams.remove(id)).ifPresent(ExecutorStream::close);
    }

    private void authenticate(HttpServerRequest request) {
        var header = Optional.ofNullable(request.getHeader("authorization"));
        var caller = header.flatMap(tokens::verify);
        var from = request.remoteAddress().hostAddress();
        boolean local =
                from.startsWith("127.") || from.equals(request.localAddress().hostAddress());
        if (caller.isEmpty() && (header.isPresent() || config.tokenRequired() || !local)) {
            unauthenticated(request).answer(request.response());
            return;
        }
        Consumer<Refused> reject = refused -> refused.answer(request.response());
        PostedBody.read(vertx, request, reject, (encoding, body) -> {
            try {
                handle(request, caller, codec.decode(encoding, body.getBytes(), CALL))
                        .ifPresent(reject);
            } catch (WireException e) {
                reject.accept(new Refused(400, String.valueOf(e.getMessage())));
            }
        });
    }

    private Optional<Refused> handle(HttpServerRequest request, Optional<ContainerId> caller, Message message) {
        Optional<ExecutorCall> call;
        try {
            call = CallReader.read(message);
        } catch (WireException | IllegalArgumentException e) {
            return Optional.of(new Refused(400, "Failed to validate Executor::Call: " + e.getMessage()));
        }
        var executor = image.get()
                .executor(CallReader.executor(message))
                .filter(held -> held.info().custom());
        if (executor.isEmpty()) {
            return Optional.of(new Refused(400, "Executor cannot be found"));
        }
        var id = executor.get().containerId();
        if (caller.isEmpty() && !LocalOwner.sent(request) && !isFromUserOf(executor.get(), request)) {
            return Optional.of(unauthenticated(request));
        }
        if (caller.isPresent() && !caller.get().equals(id)) {
            return Optional.of(new Refused(403, "The token belongs to another executor."));
        }
        if (call.isPresent() && call.get() instanceof ExecutorCall.Subscribe) {
            return subscribe(request, executor.get(), call.get());
        }
        if (!streams.containsKey(id)) {
            return Optional.of(new Refused(403, "Executor is not subscribed"));
        }
        if (call.isPresent() && !engine.test(new AgentInput.FromExecutor(id, call.get()))) {
            return Optional.of(BUSY);
        }
        request.response().setStatusCode(202).end();
        return Optional.empty();
    }

    private static Refused unauthenticated(HttpServerRequest request) {
        request.response().putHeader("www-authenticate", "Bearer realm=\"mesos-agent-executor\"");
        return new Refused(401, "Send the value of MESOS_EXECUTOR_AUTHENTICATION_TOKEN as a bearer token.");
    }

    /** A sandbox belongs to the user of its executor, who can read the token anyway. */
    private static boolean isFromUserOf(HeldExecutor executor, HttpServerRequest request) {
        try {
            var owner = (int) Files.getAttribute(Path.of(executor.container().sandbox()), "unix:uid");
            return LocalOwner.uid(request).equals(OptionalInt.of(owner));
        } catch (IOException missing) {
            return false;
        }
    }

    private Optional<Refused> subscribe(HttpServerRequest request, HeldExecutor executor, ExecutorCall call) {
        var encoding = Encoding.accepted(request.getHeader("accept"));
        if (encoding.isEmpty()) {
            return Optional.of(
                    new Refused(406, "Expecting 'Accept' to allow 'application/x-protobuf' or 'application/json'"));
        }
        var id = executor.containerId();
        var stream = new ExecutorStream(
                vertx.getOrCreateContext(), request, encoding.get(), new EventWriter(executor, config.agent()));
        Optional.ofNullable(streams.put(id, stream)).ifPresent(old -> {
            old.send(new ExecutorEvent.Rejected("A newer subscription of this executor has replaced this one."));
            old.close();
        });
        if (!engine.test(new AgentInput.FromExecutor(id, call))) {
            closed(id, stream);
            return Optional.of(BUSY);
        }
        stream.open(() -> closed(id, stream));
        return Optional.empty();
    }

    private void closed(ContainerId id, ExecutorStream stream) {
        if (streams.remove(id, stream)) {
            // This input is rejected only when the agent is stopping.
            var unused = engine.test(new AgentInput.FromExecutor(id, new ExecutorCall.Disconnected()));
        }
    }
}
