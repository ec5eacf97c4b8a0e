package io.moorage.service.model;

import io.moorage.api.NamedNetwork;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.ContainerSpec;
import io.moorage.workload.spec.MachineChoice;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.SpecReader;
import io.moorage.workload.spec.TaskCommand;
import io.moorage.workload.spec.TaskOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The reader of an app's task specification. */
final class AppSpecReader extends SpecReader {
    private final AppRoles roles;
    private NetworkSpec.Mode mode = NetworkSpec.Mode.HOST;

    AppSpecReader(AppRoles roles) {
        this.roles = roles;
    }

    @Override
    protected TaskCommand command(Cursor app) {
        var args = app.texts("args", AppLimits.ARGS_MAX, AppLimits.VALUE_LENGTH_MAX);
        if (!app.has("cmd")) {
            return new TaskCommand("", false, args);
        }
        if (!args.isEmpty()) {
            app.invalid("AppDefinition must have either cmd or args, not both. Remove one of them.");
        }
        return TaskCommand.ofShell(app.requiredText("cmd", AppLimits.COMMAND_LENGTH_MAX));
    }

    /** An app reaches remote regions through its constraints, as in Marathon. */
    @Override
    protected MachineChoice machines(Cursor app) {
        return new MachineChoice(false, app.bool(MachineChoice.INTERRUPTIBLE, false), false);
    }

    @Override
    protected Set<TaskOptions.Field> supportedOptions() {
        return Set.of(TaskOptions.Field.NOTIFY);
    }

    @Override
    protected RoleClaim claim(Cursor app) {
        // The role names may be invalid if there are problems.
        return app.problems().all().isEmpty() ? roles.claim() : RoleClaim.DEFAULT;
    }

    @Override
    protected Map<String, String> env(Cursor app) {
        var env = super.env(app);
        int chars = env.entrySet().stream()
                .mapToInt(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
        if (chars > AppLimits.ENV_CHARS_MAX) {
            app.invalidAt(
                    "env",
                    "The environment is too large: %d characters (limit %d). Move some variables into a file.",
                    chars,
                    AppLimits.ENV_CHARS_MAX);
        }
        return env;
    }

    /** Gives an app outside the host's network a container, which holds its port mappings. */
    @Override
    protected Optional<ContainerSpec> container(Cursor app) {
        return super.container(app)
                .or(() ->
                        DeprecatedForms.mapsPorts(app.node()) ? Optional.of(ContainerSpec.PROCESS) : Optional.empty());
    }

    /** As in Marathon, the bridge of a process is the CNI network {@code mesos-bridge}. */
    @Override
    protected NetworkSpec network(Cursor app) {
        var network = super.network(app);
        mode = network.mode();
        return mode == NetworkSpec.Mode.BRIDGE && !app.get("container").hasNonNull("docker")
                ? NetworkSpec.of(List.of(NamedNetwork.of("mesos-bridge")))
                : network;
    }

    /** Returns the network mode that the last definition specified. */
    NetworkSpec.Mode mode() {
        return mode;
    }

    /** Accepts every name. They depend on the whole app or pod, so the engine checks them at submission. */
    @Override
    protected Optional<Predicate<String>> launchVariables(Cursor app) {
        return Optional.of(name -> true);
    }

    @Override
    protected boolean replacesStaleTasks() {
        return true;
    }
}
