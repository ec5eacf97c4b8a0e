package io.moorage.agent.runtime.plugged;

import io.moorage.api.RuntimeStatus;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.RuntimeContext;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.ExtensionContext;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/** One version of a plugin's runtime, with the life cycle of the agent's other extensions. Thread-safe. */
public final class RuntimeExtension implements AgentExtension {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,63}");
    private static final int FEATURES_MAX = 128;

    private final String pluginId;
    private final Containerizer runtime;
    private final PluginRuntimes all;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile RuntimeStatus status;
    private volatile Optional<String> fault = Optional.empty();

    RuntimeExtension(String pluginId, Containerizer runtime, PluginRuntimes all) {
        this.pluginId = pluginId;
        this.runtime = runtime;
        this.all = all;
        status = new RuntimeStatus(runtime.getClass().getName(), false, "");
    }

    @Override
    public String name() {
        return status.name();
    }

    @Override
    public void open(ExtensionContext context) {
        var name = runtime.name();
        if (!NAME.matcher(name).matches() || !RuntimeStatus.isOfPlugin(name)) {
            throw new IllegalArgumentException(
                    "the name '%.70s' is reserved or invalid; use up to 64 lower-case letters, digits and '-'"
                            .formatted(name));
        }
        all.slot(name)
                .current()
                .filter(other -> !other.pluginId.equals(pluginId))
                .ifPresent(other -> {
                    throw new IllegalArgumentException(
                            "plugin '%s' already provides runtime '%s'".formatted(other.pluginId, name));
                });
        runtime.open(new RuntimeContext(context.stateDirectory(), context.agentIp()));
        var features = runtime.features().stream().sorted().toList();
        if (features.size() > FEATURES_MAX || !features.stream().allMatch(NAME.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "it must have at most %d features, with valid names".formatted(FEATURES_MAX));
        }
        status = new RuntimeStatus(name, false, "The runtime has not reported its state yet.", features);
    }

    /** Lets the opened runtime take over the tasks that name it. */
    public void activate() {
        all.slot(name()).attach(this);
        all.report();
    }

    @Override
    public Optional<String> problem() {
        Optional<String> problem;
        try {
            problem = fault.or(runtime::problem);
        } catch (RuntimeException | LinkageError e) {
            problem = Optional.of("Runtime '%s' failed in problem(): %s".formatted(name(), e));
        }
        var next = status.with(problem.isEmpty(), problem.orElse(""));
        if (!next.equals(status)) {
            status = next;
            all.report();
        }
        return problem;
    }

    /** Makes the runtime unavailable until its plugin is loaded again. */
    void fail(String message) {
        fault = Optional.of(message);
        status = status.with(false, message);
        all.report();
    }

    boolean failed() {
        return fault.isPresent();
    }

    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            all.slot(name()).detach(this);
            all.report();
        }
    }

    String pluginId() {
        return pluginId;
    }

    Containerizer runtime() {
        return runtime;
    }

    RuntimeStatus status() {
        return status;
    }
}
