package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.workload.importers.DefinitionFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a project's files into one document: those that it includes, the services that it extends, and its overrides. */
final class ComposeFiles {
    private static final int FILES_MAX = 200;
    private static final int EXTENDS_DEPTH_MAX = 32;
    private static final List<String> SECTIONS = List.of("services", "volumes", "networks", "configs", "secrets");

    private final Setting.Origin main;
    private final Merge merge;
    private final Map<Path, Setting> extended = new HashMap<>();
    private final Set<Path> included = new HashSet<>();
    private int files;

    ComposeFiles(Setting.Origin main) {
        this.main = main;
        merge = new Merge(main.source(), main.origins());
    }

    /** Returns the files that override the main one: those after it in COMPOSE_FILE, or else the one that is named after it. */
    static List<Path> overrides(Path file, Optional<String> composeFile) {
        var listed = composeFile.filter(list -> list.indexOf('\0') < 0).stream()
                .flatMap(list -> Stream.of(list.split(File.pathSeparator, -1)))
                .map(name -> file.resolveSibling(name).normalize())
                .toList();
        if (!listed.isEmpty() && listed.getFirst().equals(file)) {
            return listed.subList(1, listed.size());
        }
        var name = String.valueOf(file.getFileName());
        return Stream.of("compose", "docker-compose")
                .filter(any -> name.matches("(docker-)?compose\\.ya?ml"))
                .flatMap(stem -> Stream.of(stem + ".override.yml", stem + ".override.yaml"))
                .map(file::resolveSibling)
                .filter(Files::isRegularFile)
                .limit(1)
                .toList();
    }

    /** Returns the merged document. The paths in an override are relative to the main file. */
    JsonNode read(JsonNode document, List<Path> overrides) {
        var root = register(document, main);
        var result = resolve(root, new ArrayList<>());
        for (var file : overrides) {
            var override = load(root.get("services"), file, main.local(), main.interpolation());
            result = merge.documents(result, resolve(override, new ArrayList<>()));
        }
        return result.json();
    }

    /** Returns one file without 'extends' and 'include'. */
    private Setting resolve(Setting file, List<Path> including) {
        var result = merge.copy(file.json());
        result.remove("include");
        if (file.get("services").json().isObject()) {
            var services = merge.copy(file.get("services").json());
            file.get("services")
                    .entries()
                    .forEach((name, service) -> services.set(
                            name, extend(file, service, new ArrayList<>()).json()));
            result.set("services", services);
        }
        for (var entry : file.get("include").list()) {
            include(entry, including).ifPresent(other -> addSections(result, other, entry));
        }
        return file.with(result);
    }

    private Setting extend(Setting file, Setting service, List<Setting> chain) {
        var reference = service.get("extends");
        if (!reference.present()) {
            return service;
        } else if (chain.contains(service) || chain.size() == EXTENDS_DEPTH_MAX) {
            throw reference.invalid("forms a cycle, or a chain of more than %d services; remove one 'extends'"
                    .formatted(EXTENDS_DEPTH_MAX));
        }
        chain.add(service);
        var other = reference.option("file").present() ? extendedFile(reference.get("file")) : file;
        var name = reference.orKey("service").text();
        if (!other.get("services").json().has(name)) {
            throw reference.invalid("names '%s', which is not a service of '%s'"
                    .formatted(name, other.origin().file()));
        }
        var own = merge.copy(service.json());
        own.remove("extends");
        return merge.services(extend(other, other.get("services").get(name), chain), service.with(own));
    }

    private Setting extendedFile(Setting reference) {
        var path = reference.localPath(reference.text());
        if (!extended.containsKey(path)) {
            extended.put(
                    path,
                    load(
                            reference,
                            path,
                            main.local().in(path.resolveSibling("")),
                            reference.origin().interpolation()));
        }
        return Objects.requireNonNull(extended.get(path));
    }

    /** Returns nothing for a file that another one has already included. */
    private Optional<Setting> include(Setting entry, List<Path> including) {
        var paths = entry.orKey("path").list().stream()
                .map(path -> path.localPath(path.text()))
                .toList();
        if (paths.isEmpty()) {
            throw entry.invalid("needs a 'path'");
        } else if (including.contains(paths.getFirst())) {
            throw entry.invalid("includes '%s' in itself; remove one 'include'".formatted(paths.getFirst()));
        } else if (!included.add(paths.getFirst())) {
            return Optional.empty();
        }
        var directory = entry.option("project_directory")
                .optional()
                .map(entry::localPath)
                .orElse(paths.getFirst().resolveSibling(""));
        var variables = new HashMap<String, String>();
        var outer = entry.origin().interpolation();
        var envFiles = entry.option("env_file").present()
                ? entry.get("env_file").texts().stream().map(entry::localPath)
                : Stream.of(directory.resolve(".env")).filter(Files::isRegularFile);
        envFiles.forEach(file -> variables.putAll(LocalFiles.variables(entry, file, false, outer.orElse(variables))));
        including.add(paths.getFirst());
        var result = paths.stream()
                .map(path -> resolve(load(entry, path, main.local().in(directory), outer.orElse(variables)), including))
                .reduce(merge::documents);
        including.removeLast();
        return result;
    }

    private void addSections(ObjectNode document, Setting other, Setting entry) {
        for (var section : SECTIONS) {
            var all = merge.copy(document.path(section));
            other.get(section).entries().forEach((name, value) -> {
                if (!all.has(name)) {
                    main.source().put(all, name, value.json(), value.line());
                } else if (!all.get(name).equals(value.json())) {
                    throw entry.invalid(
                            "defines '%s.%s', which the project already has; rename one, or change it in an override file"
                                    .formatted(section, name));
                }
            });
            if (!all.isEmpty()) {
                document.set(section, all);
            }
        }
    }

    private Setting load(Setting from, Path file, LocalFiles local, Interpolation interpolation) {
        if (++files > FILES_MAX) {
            throw from.invalid("makes the project read more than %d files; split it".formatted(FILES_MAX));
        } else if (!Files.isRegularFile(file)) {
            throw LocalFiles.unreadable(from, file);
        }
        var origin = main.of(file.toString(), local, interpolation);
        var documents =
                UserFile.read(origin.file(), text -> DefinitionFile.documents(origin.file(), text, main.source()));
        if (documents.size() > 1 || !documents.stream().allMatch(JsonNode::isObject)) {
            throw from.invalid("reads '%s', which is not one YAML mapping".formatted(file));
        }
        return register(documents.isEmpty() ? Json.object() : documents.getFirst(), origin);
    }

    private static Setting register(JsonNode document, Setting.Origin origin) {
        mark(document, origin);
        return new Setting(origin, document, "", 1);
    }

    /** Jackson shares the nodes of null and of empty text, which need no origin. */
    private static void mark(JsonNode node, Setting.Origin origin) {
        if (node.isContainerNode() || !node.asText("").isEmpty()) {
            origin.origins().put(node, origin);
            node.forEach(child -> mark(child, origin));
        }
    }
}
