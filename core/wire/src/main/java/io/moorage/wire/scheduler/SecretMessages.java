package io.moorage.wire.scheduler;

import io.moorage.api.SecretReference;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.wire.Message;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads Mesos' secrets. A task with a custom executor carries those of the executor. */
final class SecretMessages {
    private SecretMessages() {}

    static void read(Message task, TaskInfoBuilder builder) {
        var executor = task.message("executor");
        boolean custom = executor.filter(info -> info.has("command")).isPresent();
        var launched = custom ? executor.orElseThrow() : task;
        var ignored = custom ? Optional.of(task) : executor;
        if (ignored.filter(other -> !variables(other).isEmpty()
                        || !files(other).isEmpty()
                        || pull(other).isPresent())
                .isPresent()) {
            throw new IllegalArgumentException(
                    "Secrets belong on the executor if it is custom, and otherwise on the task.");
        }
        builder.secrets(variables(launched)).secretFiles(files(launched)).pullSecret(pull(launched));
    }

    static boolean isSecret(Message variable) {
        return variable.has("secret") || variable.text("type").equals(Optional.of("SECRET"));
    }

    static Optional<Message> source(Message volume) {
        return volume.message("source").filter(SecretMessages::isSecret);
    }

    private static SortedMap<String, SecretReference> variables(Message owner) {
        var secrets = new TreeMap<String, SecretReference>();
        owner.message("command").stream()
                .flatMap(TaskMessages::variables)
                .filter(SecretMessages::isSecret)
                .forEach(variable ->
                        secrets.put(variable.text("name").orElseThrow(), reference(variable.message("secret"))));
        return secrets;
    }

    private static SortedMap<String, SecretReference> files(Message owner) {
        var secrets = new TreeMap<String, SecretReference>();
        owner.message("container").stream()
                .flatMap(container -> container.messages("volumes").stream())
                .forEach(volume -> source(volume)
                        .ifPresent(source -> secrets.put(
                                volume.text("container_path").orElseThrow(), reference(source.message("secret")))));
        return secrets;
    }

    private static Optional<SecretReference> pull(Message owner) {
        var config = Optional.of(owner);
        for (var field : List.of("container", "mesos", "image", "docker", "config")) {
            config = config.flatMap(parent -> parent.message(field));
        }
        return config.isEmpty() ? Optional.empty() : Optional.of(reference(config));
    }

    private static SecretReference reference(Optional<Message> given) {
        var secret = given.filter(one -> one.has("reference") != one.has("value"))
                .filter(one -> !one.text("type").equals(Optional.of(one.has("value") ? "REFERENCE" : "VALUE")))
                .orElseThrow(() -> new IllegalArgumentException(
                        "A secret must have either 'reference' or 'value', according to its type."));
        if (secret.has("value")) {
            return SecretReference.ofInline(secret.message("value")
                    .flatMap(value -> value.bytes("data"))
                    .orElseThrow());
        }
        var reference = secret.message("reference").orElseThrow();
        return new SecretReference(
                reference.text("name").orElseThrow(), reference.text("key").filter(key -> !key.isEmpty()));
    }
}
