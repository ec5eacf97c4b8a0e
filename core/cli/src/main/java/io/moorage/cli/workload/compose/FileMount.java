package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.secret.SecretStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of a service's configs or secrets.
 *
 * @param declared the entry in the top-level section
 */
record FileMount(Setting from, Setting declared, String key, String target, boolean secret) {
    static List<FileMount> all(Setting root, Service service) {
        return Stream.of("configs", "secrets")
                .flatMap(section -> service.get(section).list().stream().map(use -> {
                    var key = use.orKey("source").text();
                    var given = use.option("target").optional().orElse(key);
                    boolean secret = section.equals("secrets");
                    var target = given.startsWith("/") ? given : (secret ? "/run/secrets/" : "/") + given;
                    return new FileMount(use, Mount.declared(root, use, section, key), key, target, secret);
                }))
                .toList();
    }

    private Optional<Path> file() {
        var file = declared.get("file");
        return file.optional().map(file::localPath);
    }

    /** Returns the content of a declaration without a file. */
    private String text() {
        var variable = declared.get("environment");
        return variable.present()
                ? variable.variable(variable.text())
                        .orElseThrow(() -> variable.invalid(
                                "names a variable that is not set; set it in the environment or in .env"))
                : declared.get("content").text();
    }

    /** Adds the file to a definition. It replaces an earlier one at its path. */
    void addTo(Service service, LocalFiles project, ProjectSecrets secrets) {
        var json = service.json();
        var path = Mount.clean(target);
        Stream.of("files", "volumes").forEach(field -> {
            if (json.get(field) instanceof ObjectNode earlier) {
                earlier.remove(path);
            }
        });
        if (Mount.isExternal(declared)) {
            json.withObjectProperty("files")
                    .putObject(path)
                    .put("secret", Mount.givenName(declared).orElse(key));
        } else if (secret) {
            addSecret(service, path, secrets);
        } else if (file().isEmpty()) {
            json.withObjectProperty("files").putObject(path).put("text", text()).put("template", false);
        } else if (Files.exists(file().orElseThrow())) {
            json.withObjectProperty("volumes")
                    .putObject(path)
                    .put("upload", project.relative(file().orElseThrow()))
                    .put("readOnly", true);
            LocalFiles.inspectUpload(declared, file().orElseThrow(), List.of()).forEach(service.mountedTexts()::add);
        } else {
            throw LocalFiles.unreadable(declared.get("file"), file().orElseThrow());
        }
    }

    private void addSecret(Service service, String path, ProjectSecrets secrets) {
        var value = secretValue();
        var file = service.json().withObjectProperty("files").putObject(path);
        if (value.length == 0) {
            file.put("text", "").put("template", false); // A stored secret cannot be empty.
            return;
        }
        var name = secrets.add(key, value);
        file.put("secret", name);
        if (!service.job()) {
            service.json().withObjectProperty("secrets").put(name, "restart");
        }
    }

    private byte[] secretValue() {
        var file = file();
        try (var in = file.isPresent()
                ? Files.newInputStream(file.get())
                : new ByteArrayInputStream(text().getBytes(StandardCharsets.UTF_8))) {
            var value = in.readNBytes(SecretStore.VALUE_BYTES_MAX + 1);
            if (value.length > SecretStore.VALUE_BYTES_MAX) {
                throw declared.invalid("is larger than a secret can be (%d KiB); split it, or move it to 'configs'"
                        .formatted(SecretStore.VALUE_BYTES_MAX >> 10));
            }
            return value;
        } catch (IOException e) {
            throw LocalFiles.unreadable(declared.get("file"), file.orElseThrow());
        }
    }
}
