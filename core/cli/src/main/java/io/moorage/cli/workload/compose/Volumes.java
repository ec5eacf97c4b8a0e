package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.Units;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the {@code volumes}, {@code volumes_from} and {@code tmpfs} of a project. */
final class Volumes {
    private static final long SIZE_MIB = 1024;

    /** Leaves room for a digest and an instance's index. */
    private static final int NAME_LENGTH_MAX = 85;

    /** A mount, and the service that declares it. */
    private record Use(Service owner, Mount mount) {}

    private final Setting root;
    private final String project;
    private final Map<String, Service> services;
    private final LocalFiles local;
    private final HostDirectories hosts;
    private final Map<String, Map<String, Use>> uses = new HashMap<>();
    private final Set<Use> shared = new HashSet<>();

    /** The local directories that become volumes, with the subdirectories that placeholders keep. */
    private final Map<Path, List<String>> dataDirectories = new HashMap<>();

    Volumes(Setting root, String project, Map<String, Service> services, HostDirectories hosts) {
        this.root = root;
        this.project = project;
        this.services = services;
        this.hosts = hosts;
        local = root.origin().local();
    }

    void translate() {
        services.values().forEach(service -> usesOf(service, new ArrayList<>()));
        services.values().forEach(service -> usesOf(service).forEach(use -> findDataDirectory(service, use.mount())));
        for (var service : services.values()) {
            for (var entry : service.get("tmpfs").list()) {
                var parts = entry.text().split(":", 2);
                tmpfs(volume(service, Mount.clean(parts[0])), parts.length == 2 ? parts[1] : "");
            }
            usesOf(service).forEach(use -> mount(service, use));
            service.trace("volumes", service.get(service.get("volumes").present() ? "volumes" : "tmpfs"));
        }
    }

    private Collection<Use> usesOf(Service service) {
        return usesOf(service, new ArrayList<>()).values();
    }

    /** Returns the mounts by their path. A later one replaces an earlier one, as in an override file. */
    private Map<String, Use> usesOf(Service service, List<String> chain) {
        var known = uses.get(service.name());
        if (known != null) {
            return known;
        }
        chain.add(service.name());
        var all = new LinkedHashMap<String, Use>();
        for (var entry : service.get("volumes_from").list()) {
            var other = services.get(entry.text().replaceFirst(":r[ow]$", ""));
            if (other == null || chain.contains(other.name())) {
                throw entry.invalid("must name another service of the project, without a cycle");
            }
            usesOf(other, chain).forEach((target, use) -> {
                var mount = use.mount();
                var copy = new Use(
                        use.owner(),
                        new Mount(
                                mount.from(),
                                mount.type(),
                                mount.source(),
                                target,
                                mount.readOnly() || entry.text().endsWith(":ro"),
                                mount.noCopy()));
                if (mount.type() != Mount.Type.TMPFS) {
                    shared.addAll(List.of(use, copy));
                    all.put(target, copy);
                }
            });
        }
        for (var entry : service.get("volumes").list()) {
            var mount = Mount.of(entry);
            Optional.ofNullable(all.put(Mount.clean(mount.target()), new Use(service, mount)))
                    .ifPresent(replaced -> replaced.mount().from().skip());
        }
        chain.removeLast();
        uses.put(service.name(), all);
        return all;
    }

    /** A directory that has become a volume stays one when it gets local files, which would otherwise hide the data. */
    private void findDataDirectory(Service service, Mount mount) {
        if (mount.type() != Mount.Type.BIND || mount.isOnAgent(local)) {
            return;
        }
        var path = mount.path();
        if (service.stored().findValuesAsText("name").contains(directoryVolume(path))) {
            dataDirectories.put(path, keptDirectories(mount).orElse(List.of()));
        } else if (!Files.exists(path) && !mount.createsSource()) {
            throw LocalFiles.unreadable(mount.from(), path);
        } else if (!mount.readOnly()) {
            keptDirectories(mount).ifPresent(kept -> dataDirectories.put(path, kept));
        }
    }

    private static Optional<List<String>> keptDirectories(Mount mount) {
        return Files.isDirectory(mount.path())
                ? LocalFiles.keptDirectories(mount.from(), mount.path())
                : Optional.of(List.<String>of()).filter(any -> !Files.exists(mount.path()));
    }

    private void mount(Service service, Use use) {
        var mount = use.mount();
        var json = volume(service, Mount.clean(mount.target()));
        if (mount.type() == Mount.Type.TMPFS) {
            tmpfs(json, tmpfsOptions(mount.from().get("tmpfs")));
        } else if (mount.source().isEmpty()) {
            anonymous(service, use, json);
        } else if (mount.type() == Mount.Type.VOLUME) {
            named(service, mount, json);
        } else if (mount.isOnAgent(local)) {
            hosts.mount(service, mount, mount.source(), json);
        } else {
            bind(service, mount, json);
        }
        if (mount.readOnly()) {
            json.put("readOnly", true);
        }
    }

    /** Compose keeps an anonymous volume through updates. One inside an upload only shows the image's files, and follows the image. */
    private void anonymous(Service service, Use use, ObjectNode json) {
        var mount = use.mount();
        var target = Mount.clean(mount.target());
        boolean inUpload = usesOf(use.owner()).stream()
                .map(Use::mount)
                .anyMatch(outer -> isUpload(outer) && target.startsWith(Mount.clean(outer.target()) + "/"));
        if (inUpload
                || (!shared.contains(use) && (service.job() || service.json().has("everyAgent")))) {
            json.put("temporary", mount.noCopy() ? "empty" : "image");
            return;
        }
        declare(
                service,
                mount,
                json,
                name("%s_%s%s".formatted(project, use.owner().name(), target)),
                SIZE_MIB);
        if (!shared.contains(use)) {
            json.put("perInstance", true);
        } else {
            shareAmongReplicas(service, mount, json);
        }
    }

    private boolean isUpload(Mount mount) {
        return mount.type() == Mount.Type.BIND && !mount.isOnAgent(local) && !dataDirectories.containsKey(mount.path());
    }

    private void named(Service service, Mount mount, ObjectNode json) {
        var volume = Mount.declared(root, mount.from(), "volumes", mount.source());
        var name = Mount.givenName(volume);
        var options = volume.get("driver_opts");
        var type = options.get("type").optional().orElse("none");
        boolean ordinary = volume.get("driver").optional().orElse("local").equals("local");
        if (Mount.isExternal(volume)) {
            json.put("name", name.orElse(mount.source()));
        } else if (ordinary && options.json().isEmpty()) {
            long mib = volume.get(Project.EXTENSION).get("size").mebibytes().orElse(SIZE_MIB);
            declare(service, mount, json, name.orElse(project + "_" + mount.source()), mib);
            if (name.isEmpty()) {
                shareAmongReplicas(service, mount, json);
            }
        } else if (ordinary && type.equals("tmpfs")) {
            options.get("device").skip();
            tmpfs(json, options.get("o").optional().orElse(""));
        } else if (ordinary
                && options.get("o").optional().orElse("").matches("(.*,)?r?bind(,.*)?")
                && options.get("device").text().startsWith("/")) {
            hosts.mount(service, mount, options.get("device").text(), json);
        } else {
            throw volume.invalid(
                    "has a driver or mounts a network file system; mount the storage on every agent and use its absolute path, or remove 'driver' and 'driver_opts'");
        }
    }

    private void bind(Service service, Mount mount, ObjectNode json) {
        var path = mount.path();
        var kept = dataDirectories.get(path);
        var target = Mount.clean(mount.target());
        dataDirectories.keySet().stream()
                .filter(outer -> path.startsWith(outer) && !path.equals(outer))
                .findFirst()
                .ifPresent(outer -> mount.from()
                        .warn("does not share its files with the mount of '%s'; mount the same directory in both"
                                .formatted(local.relative(outer))));
        if (kept != null) {
            mount.from()
                    .warn("has its data in the volume '%s', and not in the local directory"
                            .formatted(directoryVolume(path)));
            declare(service, mount, json, directoryVolume(path), SIZE_MIB);
            shareAmongReplicas(service, mount, json);
            kept.forEach(directory -> service.addPath("createDirectories", target + "/" + directory));
        } else if (!Files.exists(path)) {
            mount.from().warn("is an empty directory, because '%s' does not exist".formatted(path));
            json.put("temporary", "empty");
        } else if (Files.isDirectory(path) || Files.isRegularFile(path)) {
            json.put("upload", local.relative(path));
            LocalFiles.inspectUpload(mount.from(), path, covered(service, target))
                    .forEach(service.mountedTexts()::add);
            if (!mount.readOnly()) {
                boolean survives = !service.job() && Files.isDirectory(path);
                mount.from()
                        .warn(
                                "is a copy, whose changes are not shared and %s; add ':ro', or use a named volume for data"
                                        .formatted(
                                                survives
                                                        ? "stay on one agent, without snapshots"
                                                        : "are lost at a restart"));
            }
        } else {
            throw LocalFiles.unreadable(mount.from(), path);
        }
    }

    /** Returns the relative paths in a mount that other mounts hide. */
    private List<String> covered(Service service, String target) {
        return usesOf(service, new ArrayList<>()).keySet().stream()
                .filter(inner -> inner.startsWith(target + "/"))
                .map(inner -> inner.substring(target.length() + 1))
                .toList();
    }

    /** As in Docker, only a volume gets the image's files, and a mounted directory does not. */
    private static void declare(Service service, Mount mount, ObjectNode json, String name, long mib) {
        json.put("name", name).put("size", Units.size((double) mib));
        if (mount.noCopy() || mount.type() == Mount.Type.BIND) {
            service.addPath("emptyVolumes", Mount.clean(mount.target()));
        }
    }

    /** Only for the project's own volumes: one with a given name may be another project's, whose guard must stay. */
    private static void shareAmongReplicas(Service service, Mount mount, ObjectNode json) {
        var extension = service.get(Project.EXTENSION).json();
        if (!mount.readOnly()
                && (extension.path("instances").asInt(service.instances()) > 1 || extension.has("scale"))) {
            json.put("writers", "many");
        }
    }

    private String directoryVolume(Path directory) {
        return name(project + "_dir/" + local.relative(directory).replaceFirst("^\\./", ""));
    }

    /** Returns a valid name that differs for different paths. */
    private static String name(String path) {
        var name = path.replace('/', '.').replaceAll("[^\\w.-]", "_");
        if (path.matches("[\\w/-]{1,%d}".formatted(NAME_LENGTH_MAX))) {
            return name;
        }
        var digest = UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8));
        return name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)) + "-"
                + digest.toString().substring(0, 8);
    }

    private static ObjectNode volume(Service service, String target) {
        return service.json().withObjectProperty("volumes").putObject(target);
    }

    private static void tmpfs(ObjectNode json, String options) {
        json.put("temporary", "memory");
        if (!options.isEmpty()) {
            json.put("options", options);
        }
    }

    /** As in YAML, a mode without a leading zero is decimal. */
    private static String tmpfsOptions(Setting tmpfs) {
        var mode = tmpfs.get("mode")
                .matching("0o?[0-7]{1,4}|[1-9]\\d{0,3}", "a mode such as 01777")
                .map(text ->
                        text.startsWith("0") ? text.replace("o", "") : Integer.toOctalString(Integer.parseInt(text)));
        return Stream.of(tmpfs.get("size").mebibytes().map("size=%dm"::formatted), mode.map("mode="::concat))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(","));
    }
}
