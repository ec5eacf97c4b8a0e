package io.moorage.cli.workload.compose;

import io.moorage.api.ConfigFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates the volumes, configs and secrets of a project's services. */
final class Mounts {
    private static final long VOLUME_MIB = 1024;

    /** A directory that is too large for the definition. It is extracted to {@code destPath} in the sandbox. */
    record Upload(Service service, Setting from, Path directory, String target, String destPath) {}

    private record Mount(Setting from, String source, String target, boolean readOnly) {
        String mountPoint() {
            return target.replaceFirst("(?<=.)/+$", "");
        }
    }

    private final Setting root;
    private final LocalFiles local;
    private final Interpolation variables;
    private final Map<String, String> volumeOwners = new HashMap<>();
    private final HostDirectories hosts = new HostDirectories();
    private final List<Upload> uploads = new ArrayList<>();
    private final Map<String, String> unsavedData = new HashMap<>();

    Mounts(Setting root, LocalFiles local, Interpolation variables) {
        this.root = root;
        this.local = local;
        this.variables = variables;
    }

    List<Upload> uploads() {
        return List.copyOf(uploads);
    }

    /** Returns a data directory of a stored service that has no volume for it. */
    Optional<String> unsavedData(Service service) {
        return Optional.ofNullable(unsavedData.get(service.name()));
    }

    void translate(Service service) {
        service.get("configs").list().forEach(use -> configOrSecret(service, use, "configs", "/"));
        service.get("secrets").list().forEach(use -> configOrSecret(service, use, "secrets", "/run/secrets/"));
        var directories = new ArrayList<Mount>();
        service.get("volumes").list().forEach(entry -> volume(service, entry, directories));
        // Single files come first, because only a directory can be uploaded if the definition is full.
        directories.forEach(mount -> directory(service, mount, local.resolve(mount.from(), mount.source())));
        hosts.protect(service);
        service.trace("files", service.get("volumes"));
    }

    /** Ends the translation. As in Compose, a declaration that no service uses has no effect. */
    void finish() {
        hosts.warnOfSharing();
        Stream.of("volumes", "configs", "secrets")
                .forEach(section -> root.get(section).entries().values().stream()
                        .filter(Setting::untouched)
                        .forEach(Setting::skip));
    }

    private void volume(Service service, Setting entry, List<Mount> directories) {
        var mount = entry.json().isObject()
                ? new Mount(
                        entry,
                        entry.get("source").optional().orElse(""),
                        entry.get("target").text(),
                        entry.get("read_only").flag(false))
                : shortSyntax(entry);
        if (!mount.target().startsWith("/")) {
            throw entry.invalid("needs an absolute path in the container, but has '%s'".formatted(mount.target()));
        }
        entry.option("volume").get("nocopy").skip();
        entry.option("bind").get("create_host_path").skip();
        var type = entry.option("type")
                .matching("volume|bind|tmpfs", "'volume', 'bind' or 'tmpfs'")
                .orElse(mount.source().matches("[./~].*|.:[\\\\/].*") ? "bind" : "volume");
        if (type.equals("tmpfs")) {
            var size = entry.get("tmpfs").get("size").mebibytes();
            service.parameter(
                    "tmpfs", mount.target() + size.map(":size=%dm"::formatted).orElse(""));
        } else if (mount.source().isEmpty()) {
            entry.warn(
                    "has no name, so its data stays in the container and is lost at a restart; name the volume to keep it");
        } else if (type.equals("volume")) {
            named(service, mount);
        } else {
            bind(service, mount, directories);
        }
    }

    private static Mount shortSyntax(Setting entry) {
        var parts = List.of(entry.text().split("(?<!^[A-Za-z]):|:(?![\\\\/].*:/)", -1));
        var options = parts.size() == 3 ? List.of(parts.getLast().split(",", -1)) : List.<String>of();
        if (parts.size() > 3
                || !options.stream()
                        .allMatch(option -> option.matches(
                                "r[ow]|[zZ]|nocopy|cached|delegated|consistent|r?(shared|slave|private)"))) {
            throw entry.invalid("must have the form [SOURCE:]TARGET[:ro], but is '%s'".formatted(entry.text()));
        }
        options.stream()
                .filter(option -> !option.matches("r[ow]|nocopy"))
                .forEach(option -> entry.warn("has the option '%s', which is ignored".formatted(option)));
        return new Mount(
                entry,
                parts.size() == 1 ? "" : parts.getFirst(),
                parts.get(Math.min(1, parts.size() - 1)),
                options.contains("ro"));
    }

    private void named(Service service, Mount mount) {
        var volume = declared(mount.from(), "volumes", mount.source());
        // 'docker compose config' writes out the default name, which starts with that of the project.
        var name = volume.get("name")
                .optional()
                .filter(given -> !("/" + Service.label(given))
                        .equals(service.id().replaceFirst("/[^/]*$", "-") + Service.label(mount.source())))
                .orElse(mount.source());
        if (isExternal(volume)
                || !volume.get("driver").optional().orElse("local").equals("local")
                || volume.get("driver_opts").present()) {
            throw volume.invalid(
                    "is external or has a driver, but Moorage creates its own volumes; remove those keys, or mount the storage on every agent and use its absolute path");
        }
        persistent(
                service,
                mount,
                mount.source(),
                name,
                volume.get(Project.EXTENSION).get("size").mebibytes().orElse(VOLUME_MIB));
    }

    private void persistent(Service service, Mount mount, String key, String name, long mib) {
        var owner = volumeOwners.put(key, service.name());
        if (owner != null || service.job()) {
            throw mount.from()
                    .invalid(
                            "%s, but a volume belongs to one long-running container; use the absolute path of storage that all agents mount, or a pod (docs/workloads/services.md)"
                                    .formatted(
                                            owner == null
                                                    ? "is in a service that runs once"
                                                    : "is also mounted by '%s'".formatted(owner)));
        } else if (service.instances() > 1) {
            mount.from().warn("is not shared: each replica gets its own volume");
        }
        if (mount.readOnly()) {
            mount.from().warn("is writable, because nothing else could fill the volume");
        }
        service.addVolume(mount.mountPoint())
                .put("mode", "RW")
                .putObject("persistent")
                .put("size", mib);
        service.correct(
                "/container/volumes/%d/persistent/name"
                        .formatted(service.all("/container/volumes").size() - 1),
                name);
    }

    private void bind(Service service, Mount mount, List<Mount> directories) {
        var path = local.resolve(mount.from(), mount.source());
        if (mount.source().startsWith("/") && !path.startsWith(local.directory())) {
            mount.from()
                    .warn("mounts '%s' of the agent; to send a local file, use a relative path"
                            .formatted(mount.source()));
            service.addVolume(mount.target())
                    .put("hostPath", mount.source())
                    .put("mode", mount.readOnly() ? "RO" : "RW");
            hosts.mount(service, mount.from(), path, mount.target(), mount.readOnly());
        } else if (Files.isDirectory(path) || (!Files.exists(path) && !mount.readOnly())) {
            directories.add(mount);
        } else {
            file(service, mount.from(), mount.target(), LocalFiles.text(mount.from(), path));
            warnOfCopy(mount, "a read-only copy");
        }
    }

    private void directory(Service service, Mount mount, Path path) {
        var texts = Files.exists(path) ? LocalFiles.texts(mount.from(), path) : Optional.of(Map.<String, String>of());
        var kept = texts.filter(Map::isEmpty)
                .map(none -> List.<String>of())
                .or(() -> mount.readOnly() || service.job() ? Optional.empty() : keptDirectories(service, mount, path));
        if (kept.isPresent()) {
            mount.from()
                    .warn(
                            "is empty or missing here, so it becomes a persistent volume; use a named volume to keep it that way when the directory gets files");
            var name = path.startsWith(local.directory())
                    ? "./" + local.directory().relativize(path).toString().replace(File.separatorChar, '/')
                    : mount.source();
            persistent(service, mount, path.toString(), name, VOLUME_MIB);
            kept.get().forEach(directory -> service.createDirectory(mount.mountPoint() + "/" + directory));
        } else if (texts.isPresent() && fits(service, texts.get())) {
            texts.get()
                    .forEach((name, text) -> file(
                            service, mount.from(), mount.target().replaceFirst("/*$", "/") + name, Optional.of(text)));
            warnOfCopy(mount, "read-only copies, and new files beside them are lost at a restart");
        } else {
            uploads.add(new Upload(
                    service,
                    mount.from(),
                    path,
                    mount.target(),
                    "mount" + Service.label("x" + mount.target()).substring(1)));
            service.addVolume(mount.target())
                    .put("hostPath", uploads.getLast().destPath())
                    .put("mode", mount.readOnly() ? "RO" : "RW");
            warnOfCopy(mount, "a temporary copy, whose changes are lost at a restart");
        }
    }

    /** Returns the subdirectories if the directory has only placeholders, and the service can have a volume for it. */
    private Optional<List<String>> keptDirectories(Service service, Mount mount, Path path) {
        var kept = LocalFiles.keptDirectories(mount.from(), path);
        if (kept.isPresent()
                && !service.stored().isMissingNode()
                && Service.persistent(service.stored(), mount.mountPoint()).isMissingNode()) {
            mount.from()
                    .warn(
                            "loses its data at every restart, because an update cannot add a volume; save the data, run 'moor rm %s' and run the file again"
                                    .formatted(service.id()));
            unsavedData.put(service.name(), mount.mountPoint());
            return Optional.empty();
        }
        return kept;
    }

    private static void warnOfCopy(Mount mount, String kind) {
        if (!mount.readOnly()) {
            mount.from()
                    .warn("becomes %s; add ':ro', or use a named volume for data that must be kept".formatted(kind));
        }
    }

    private static boolean fits(Service service, Map<String, String> texts) {
        var files = service.json().path("files");
        var all =
                Stream.concat(files.valueStream().map(file -> file.path("text").asText()), texts.values().stream());
        return files.size() + texts.size() <= ConfigFile.FILES_MAX
                && all.mapToLong(String::length).sum() <= ConfigFile.LENGTH_MAX;
    }

    private static void file(Service service, Setting from, String target, Optional<String> text) {
        if (text.isEmpty() || !fits(service, Map.of(target, text.get()))) {
            throw from.invalid(
                    "is not UTF-8 text, or exceeds a service's %d files with %d characters in total; mount its directory, or put it in the image"
                            .formatted(ConfigFile.FILES_MAX, ConfigFile.LENGTH_MAX));
        }
        service.json()
                .withObjectProperty("files")
                .putObject(target)
                .put("template", false)
                .put("text", text.get());
    }

    private void configOrSecret(Service service, Setting use, String section, String directory) {
        var key = use.orKey("source").text();
        var given = use.option("target").optional().orElse(key);
        var target = given.startsWith("/") ? given : directory + given;
        var declared = declared(use, section, key);
        var name = declared.get("name")
                .optional()
                .or(() -> declared.get("external").option("name").optional())
                .orElse(key);
        if (isExternal(declared)) {
            service.json().withObjectProperty("secrets").putObject(key).put("source", name);
            service.addVolume(target).put("secret", key);
            return;
        } else if (section.equals("secrets")) {
            declared.warn(
                    "is stored in the definition, where everyone in the role can read it; to encrypt it, run 'moor secret set %s' and declare it 'external: true'"
                            .formatted(name));
        }
        var file = declared.get("file");
        var variable = declared.get("environment");
        file(
                service,
                use,
                target,
                file.present()
                        ? LocalFiles.text(file, local.resolve(file, file.text()))
                        : Optional.of(
                                variable.present()
                                        ? variables
                                                .variables()
                                                .apply(variable.text())
                                                .orElseThrow(
                                                        () -> variable.invalid(
                                                                "names a variable that is not set; set it in the environment or in .env"))
                                        : declared.get("content").text()));
    }

    private static boolean isExternal(Setting declared) {
        return declared.get("external").json().isObject()
                || declared.get("external").flag(false);
    }

    private Setting declared(Setting use, String section, String name) {
        if (!root.get(section).json().has(name)) {
            throw use.invalid(
                    "uses '%s', which is not declared; add it to the top-level '%s'".formatted(name, section));
        }
        return root.get(section).get(name);
    }
}
