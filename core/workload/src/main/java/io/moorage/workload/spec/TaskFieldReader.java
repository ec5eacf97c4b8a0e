package io.moorage.workload.spec;

import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.FetchUri;
import io.moorage.api.NamedNetwork;
import io.moorage.api.Role;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The reader of {@link TaskFields}. A kind's table may leave out any of them but {@code cpus} and {@code mem}. */
record TaskFieldReader(Values task, Predicate<String> launchVariables) {
    TaskSpec read() {
        var image = task.object("image");
        var placement = task.has("network") || task.has(MachineChoice.INTERRUPTIBLE) ? task : task.root();
        var secrets = new NamedSecrets(task);
        var spec = new TaskSpec(
                command(),
                env(),
                fetch(),
                SpecReader.userName(task.cursor(), "user"),
                Optional.empty(),
                container(image),
                network(placement, image.isPresent()),
                new Sizes(
                        task.number("cpus"),
                        task.mib("mem"),
                        task.has("disk") ? task.mib("disk") : 0,
                        SpecReader.otherResources(task.cursor())),
                RoleClaim.of(SpecReader.role(task.root().cursor()).orElse(Role.DEFAULT))
                        .withRevocable(placement.flag("revocable")),
                constraints(placement),
                secrets.read(image),
                new TreeMap<>(),
                machines(placement),
                TaskOptions.read(task));
        return ImageSettingsFields.takeFromVariables(spec)
                .withFiles(new ConfigFileReader(task.cursor(), spec, launchVariables, secrets.canRestart())
                        .read(textFiles(), volumePaths(spec)));
    }

    private static MachineChoice machines(Values placement) {
        var shared = MachineChoice.read(placement.cursor());
        return new MachineChoice(
                shared.remoteRegions(),
                shared.interruptible(),
                placement.cursor().bool(MachineChoice.SPAN_REGIONS, false));
    }

    private TaskCommand command() {
        if (!task.json().path("command").isTextual()) {
            return new TaskCommand("", false, task.texts("command"));
        }
        if (task.text("command").isBlank()) {
            task.invalid("command", "Must not be empty.");
        }
        return TaskCommand.ofShell(task.text("command"));
    }

    private Map<String, String> env() {
        var env = task.textByName("env");
        env.keySet().stream()
                .filter(name -> name.contains("="))
                .forEach(name -> task.invalid("env", "The name '%s' must have no equals sign.", Cursor.shorten(name)));
        return env;
    }

    private List<FetchUri> fetch() {
        var all = new ArrayList<FetchUri>();
        SharedFields.workdir(task.cursor()).ifPresent(all::add);
        for (var file : task.objects("fetch")) {
            if (file.text("url").isBlank()) {
                file.invalid("url", "Must not be empty.");
            } else {
                all.add(new FetchUri(
                        file.text("url"),
                        file.flag("executable"),
                        file.flag("extract"),
                        file.optionalText("path").filter(path -> !path.isEmpty()),
                        file.flag("cache")));
            }
        }
        all.addAll(TemporaryFields.uploads(task));
        return all;
    }

    private Optional<ContainerSpec> container(Optional<Values> image) {
        var volumes = new ArrayList<ContainerInfo.Volume>();
        task.objectByName("volumes").forEach((path, volume) -> {
            if (TemporaryFields.selects(volume)) {
                TemporaryFields.read(task, path, volume).ifPresent(volumes::add);
            } else if (volume.optionalText("host")
                    .filter(host -> !host.isEmpty())
                    .isPresent()) {
                volumes.add(new ContainerInfo.Volume(volume.text("host"), path, volume.flag("readOnly")));
            } else if (volume.has("host") || volume.json().size() == 1) {
                // Other fields are the kind's own.
                volume.invalid("", "Must specify what to mount, such as {host: /srv/data}.");
            }
        });
        if (image.isEmpty()) {
            return Optional.of(new ContainerSpec(ContainerSpec.Type.MESOS, "", false, false, List.of(), volumes))
                    .filter(any -> !volumes.isEmpty());
        }
        var fields = image.get();
        var name = ImageField.name(fields);
        var options = fields.texts("options").stream()
                .map(option -> option.split("=", 2))
                .map(parts -> new ContainerInfo.Parameter(parts[0], parts.length == 2 ? parts[1] : ""))
                .toList();
        return Optional.of(new ContainerSpec(
                ContainerSpec.Type.DOCKER,
                name,
                fields.is("pull", "always"),
                fields.flag("privileged"),
                options,
                volumes,
                List.of(),
                ImageSettingsFields.read(fields)));
    }

    private static NetworkSpec network(Values placement, boolean hasImage) {
        if (placement.is("network", "own")) {
            if (!hasImage) {
                placement.invalid(
                        "network", "Only a container has its own network. Add an image, or list a CNI network.");
            }
            return NetworkSpec.BRIDGE;
        }
        var named = new ArrayList<NamedNetwork>();
        for (var entry :
                placement.json().path("network").valueStream().distinct().toList()) {
            var name = entry.isObject() ? entry.path("name").asText() : entry.asText();
            var labels = new TreeMap<String, String>();
            entry.path("labels").forEachEntry((key, value) -> labels.put(key, value.asText()));
            if (named.stream().anyMatch(earlier -> earlier.name().equals(name))) {
                placement.invalid("network", "Must not name a network twice.");
            }
            try {
                named.add(new NamedNetwork(name, labels));
            } catch (IllegalArgumentException invalid) {
                placement.invalid("network", "%s", String.valueOf(invalid.getMessage()));
            }
            if (DockerOptions.NETWORK_MODES.contains(name)) {
                placement.invalid(
                        "network", "'%s' is not the name of a network. Write 'own' or 'host', without a list.", name);
            }
        }
        return named.isEmpty() ? NetworkSpec.HOST : NetworkSpec.of(named);
    }

    /** An agent without the attribute meets UNLIKE, and IS compares numbers by value, in every kind. */
    private static List<Constraint> constraints(Values placement) {
        return ConstraintReader.read(placement.cursor()).stream()
                .map(one -> new Constraint(one.field(), one.operator(), one.value(), false))
                .distinct()
                .toList();
    }

    private SortedMap<String, Cursor> textFiles() {
        var files = new TreeMap<String, Cursor>();
        task.objectByName("files").forEach((path, file) -> {
            if (!file.has("secret")) {
                files.put(path, file.cursor());
            }
        });
        return files;
    }

    private List<String> volumePaths(TaskSpec spec) {
        return Stream.concat(task.objectByName("volumes").keySet().stream(), spec.secrets().files().keySet().stream())
                .toList();
    }
}
