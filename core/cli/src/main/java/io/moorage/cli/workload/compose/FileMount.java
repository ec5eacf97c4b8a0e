package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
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

    /** Returns the name of the stored secret, if the declaration is external. Warns of a secret that is not. */
    private Optional<String> storedSecret() {
        var name = Mount.givenName(declared).orElse(key);
        if (!Mount.isExternal(declared) && secret) {
            declared.warn(
                    "is stored unencrypted, and everyone in the role can read it; to encrypt it, run 'moor secret set %s' and declare it 'external: true'"
                            .formatted(name));
        }
        return Optional.of(name).filter(any -> Mount.isExternal(declared));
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
    void addTo(Service service, LocalFiles project) {
        var json = service.json();
        var path = Mount.clean(target);
        Stream.of("files", "volumes").forEach(field -> {
            if (json.get(field) instanceof ObjectNode earlier) {
                earlier.remove(path);
            }
        });
        var stored = storedSecret();
        if (stored.isPresent()) {
            json.withObjectProperty("files").putObject(path).put("secret", stored.get());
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
}
