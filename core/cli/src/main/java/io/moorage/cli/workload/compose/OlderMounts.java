package io.moorage.cli.workload.compose;

import io.moorage.api.ConfigFile;
import io.moorage.api.DockerVariables;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates volumes, configs and secrets into the older syntax, exactly as release 0.4 did. */
final class OlderMounts {
    private static final long VOLUME_MIB = 1024;

    /** A directory that is too large for the definition. It is extracted to {@code destPath} in the sandbox. */
    record Upload(Service service, Setting from, Path directory, String target, String destPath) {}

    private final Setting root;
    private final LocalFiles local;
    private final HostDirectories hosts;
    private final Map<String, String> volumeOwners = new HashMap<>();
    private final List<Upload> uploads = new ArrayList<>();
    private final Map<String, String> unsavedData = new HashMap<>();

    OlderMounts(Setting root, HostDirectories hosts) {
        this.root = root;
        this.hosts = hosts;
        local = root.origin().local();
    }

    List<Upload> uploads() {
        return List.copyOf(uploads);
    }

    /** Returns a data directory of a stored service that has no volume for it. */
    Optional<String> unsavedData(Service service) {
        return Optional.ofNullable(unsavedData.get(service.name()));
    }

    void translate(Service service) {
        FileMount.all(root, service).forEach(file -> configOrSecret(service, file));
        var directories = new ArrayList<Mount>();
        service.get("volumes").list().forEach(entry -> volume(service, Mount.of(entry), directories));
        // Single files come first, because only a directory can be uploaded if the definition is full.
        directories.forEach(mount -> directory(service, mount, mount.path()));
        service.trace("files", service.get("volumes"));
    }

    private void volume(Service service, Mount mount, List<Mount> directories) {
        if (mount.type() == Mount.Type.TMPFS) {
            var size = mount.from().get("tmpfs").get("size").mebibytes();
            service.parameter(
                    "tmpfs", mount.target() + size.map(":size=%dm"::formatted).orElse(""));
        } else if (mount.source().isEmpty()) {
            mount.from()
                    .warn(
                            "has no name, so its data stays in the container and is lost at a restart; name the volume to keep it");
        } else if (mount.type() == Mount.Type.VOLUME) {
            named(service, mount);
        } else {
            bind(service, mount, directories);
        }
    }

    private static String mountPoint(Mount mount) {
        return mount.target().replaceFirst("(?<=.)/+$", "");
    }

    private void named(Service service, Mount mount) {
        var volume = Mount.declared(root, mount.from(), "volumes", mount.source());
        // 'docker compose config' writes out the default name, which starts with that of the project.
        var name = volume.get("name")
                .optional()
                .filter(given -> !("/" + Service.label(given))
                        .equals(service.id().replaceFirst("/[^/]*$", "-") + Service.label(mount.source())))
                .orElse(mount.source());
        if (Mount.isExternal(volume)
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
        service.addVolume(mountPoint(mount))
                .put("mode", "RW")
                .putObject("persistent")
                .put("size", mib);
        service.correct(
                "/container/volumes/%d/persistent/name"
                        .formatted(service.all("/container/volumes").size() - 1),
                name);
    }

    private void bind(Service service, Mount mount, List<Mount> directories) {
        var path = mount.path();
        if (mount.isOnAgent(local)) {
            service.addVolume(mount.target())
                    .put("hostPath", mount.source())
                    .put("mode", mount.readOnly() ? "RO" : "RW");
            hosts.add(service, mount, mount.source());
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
            kept.get()
                    .forEach(directory ->
                            service.addPath(DockerVariables.CREATE_DIRECTORIES, mountPoint(mount) + "/" + directory));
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
                && Service.persistent(service.stored(), mountPoint(mount)).isMissingNode()) {
            mount.from()
                    .warn(
                            "loses its data at every restart, because an update cannot add a volume; save the data, run 'moor rm %s' and run the file again"
                                    .formatted(service.id()));
            unsavedData.put(service.name(), mountPoint(mount));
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

    private static void configOrSecret(Service service, FileMount mount) {
        var stored = mount.storedSecret();
        if (stored.isPresent()) {
            service.json().withObjectProperty("secrets").putObject(mount.key()).put("source", stored.get());
            service.addVolume(mount.target()).put("secret", mount.key());
        } else {
            var text = mount.file()
                    .map(path -> LocalFiles.text(mount.declared().get("file"), path))
                    .orElseGet(() -> Optional.of(mount.text()));
            file(service, mount.from(), mount.target(), text);
        }
    }
}
