package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Internal;
import io.moorage.api.Resources;
import io.moorage.workload.json.Dialect;
import java.util.TreeMap;

/** The writer of a specification's parts, in the syntax of {@link SpecReader}. Each method adds fields to its argument. */
@Internal
public final class SpecWriter {
    private SpecWriter() {}

    /** Writes the fields that all kinds of workloads share. Call it after writing the variables and the container. */
    public static void shared(ObjectNode json, TaskSpec spec, Dialect dialect) {
        files(json, spec);
        secrets(json, spec.secrets(), dialect);
        constraints(json, spec);
        otherResources(json, spec);
        revocable(json, spec);
        spec.machines().write(json);
        options(json, spec.options(), dialect);
    }

    /** Writes the options that are set. */
    public static void options(ObjectNode json, TaskOptions options, Dialect dialect) {
        options.outputs()
                .forEach(path -> json.withArray(dialect == Dialect.NATIVE ? "/outputs" : "/outputs/paths")
                        .add(path));
        options.notifications().ifPresent(notifications -> notifications.write(json));
        if (dialect == Dialect.NATIVE) {
            options.python().ifPresent(python -> python.write(json));
        }
    }

    /** Writes {@code gpus} and {@code resources} only if they are used, because clients fail on unknown fields. */
    public static void otherResources(ObjectNode json, TaskSpec spec) {
        spec.sizes().others().forEach((name, amount) -> {
            var parent = name.equals(Resources.GPUS) ? json : json.withObjectProperty("resources");
            if (amount.thousandths() % 1000 == 0) {
                parent.put(name, (int) amount.units());
            } else {
                parent.put(name, amount.units());
            }
        });
    }

    /** Writes {@code revocable} only if it is set. */
    public static void revocable(ObjectNode json, TaskSpec spec) {
        if (spec.claim().revocable()) {
            json.put("revocable", true);
        }
    }

    /** Writes {@code files} only if there are some. */
    public static void files(ObjectNode json, TaskSpec spec) {
        spec.files().forEach((path, file) -> {
            var files = json.withObjectProperty("files");
            if (!file.template()) {
                files.putObject(path).put("text", file.text()).put("template", false);
            } else if (file.onChange().isPresent()) {
                files.putObject(path)
                        .put("text", file.text())
                        .put("onChange", file.onChange().get().word());
            } else {
                files.put(path, file.text());
            }
        });
    }

    public static void userAndExecutor(ObjectNode json, TaskSpec spec) {
        spec.user().ifPresent(user -> json.put("user", user));
        spec.executor().ifPresent(executor -> json.put("executor", executor.program()));
    }

    public static void env(ObjectNode json, TaskSpec spec) {
        new TreeMap<>(spec.env()).forEach(json.putObject("env")::put);
    }

    public static void constraints(ObjectNode json, TaskSpec spec) {
        var list = json.putArray("constraints");
        for (var constraint : spec.constraints()) {
            var parts = list.addArray()
                    .add(constraint.field())
                    .add(constraint.operator().name());
            constraint.value().ifPresent(parts::add);
        }
    }

    public static void fetch(ObjectNode json, TaskSpec spec) {
        var list = json.putArray("fetch");
        for (var uri : spec.fetch()) {
            var entry = list.addObject()
                    .put("uri", uri.value())
                    .put("extract", uri.extract())
                    .put("executable", uri.executable())
                    .put("cache", uri.cache());
            uri.outputFile().ifPresent(path -> entry.put("destPath", path));
        }
    }

    public static void network(ObjectNode json, NetworkSpec network) {
        var list = json.putArray("networks");
        if (network.mode() != NetworkSpec.Mode.NAMED) {
            list.addObject().put("mode", network.mode() == NetworkSpec.Mode.HOST ? "host" : "container/bridge");
        }
        for (var named : network.named()) {
            var entry = list.addObject().put("mode", "container").put("name", named.name());
            named.labels()
                    .forEach((key, value) -> entry.withObjectProperty("labels").put(key, value));
        }
    }

    public static void container(ObjectNode json, ContainerSpec container) {
        var written = json.putObject("container").put("type", container.type().name());
        if (!container.image().isEmpty()) {
            var docker = written.putObject("docker")
                    .put("image", container.image())
                    .put("forcePullImage", container.forcePullImage())
                    .put("privileged", container.privileged());
            parameters(docker, container);
        }
        var volumes = written.putArray("volumes");
        for (var volume : container.volumes()) {
            volumes.addObject()
                    .put("containerPath", volume.containerPath())
                    .put("hostPath", volume.hostPath())
                    .put("mode", volume.readOnly() ? "RO" : "RW");
        }
    }

    public static void parameters(ObjectNode json, ContainerSpec container) {
        var list = json.putArray("parameters");
        for (var parameter : container.parameters()) {
            list.addObject().put("key", parameter.key()).put("value", parameter.value());
        }
    }

    /** Adds the secrets and their uses to a definition whose variables and container are already written. */
    public static void secrets(ObjectNode json, SecretSpec secrets, Dialect dialect) {
        boolean chronos = dialect == Dialect.CHRONOS;
        new TreeMap<>(secrets.sources())
                .forEach((alias, source) ->
                        json.withObjectProperty("secrets").putObject(alias).put("source", source));
        secrets.onChange()
                .forEach((alias, onChange) -> json.withObjectProperty("secrets")
                        .withObjectProperty(alias)
                        .put("onChange", onChange.word()));
        secrets.generated()
                .forEach(alias -> json.withObjectProperty("secrets")
                        .withObjectProperty(alias)
                        .put("generate", true));
        new TreeMap<>(secrets.env()).forEach((name, alias) -> {
            var entry = chronos
                    ? json.withArrayProperty("environmentVariables").addObject().put("name", name)
                    : json.withObjectProperty("env").putObject(name);
            entry.put("secret", alias);
        });
        new TreeMap<>(secrets.files())
                .forEach((path, alias) -> json.withArray("/container/volumes")
                        .addObject()
                        .put("containerPath", path)
                        .put("secret", alias));
        secrets.pull()
                .ifPresent(alias -> json.withObject(chronos ? "/container" : "/container/docker")
                        .putObject("pullConfig")
                        .put("secret", alias));
    }
}
