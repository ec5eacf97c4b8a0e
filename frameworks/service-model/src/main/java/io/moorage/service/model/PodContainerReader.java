package io.moorage.service.model;

import io.moorage.api.ConfigFileRules;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.SharedDirectory;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.SpecLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reader of one container of a pod. */
final class PodContainerReader {
    private static final String DOCKER = "/container/docker";

    private final Cursor pod;
    private final Cursor container;
    private final PodEndpoints endpoints;
    private final Translation app;
    private final List<SharedDirectory> directories = new ArrayList<>();

    PodContainerReader(Cursor pod, Cursor container, PodEndpoints endpoints) {
        this.pod = pod;
        this.container = container;
        this.endpoints = endpoints;
        app = new Translation(container);
    }

    Optional<PodDefinition.Container> read(Map<String, Cursor> volumes) {
        if (!container.has("exec") && !container.has("image")) {
            container.invalid("A container needs 'exec', 'image' or both.");
            return Optional.empty();
        }
        app.copy(pod, "", "secrets", "networks");
        app.copy(container, "", "files", "user", "tty", "resourceLimits");
        app.copy(container, "/container", "linuxInfo");
        app.copy(container.object("resources").orElseThrow(), "", "cpus", "mem", "disk", "gpus");
        app.rename(container, "artifacts", "", "fetch");
        inherit("environment", "/env");
        inherit("labels", "/labels");
        container.object("image").ifPresent(this::image);
        container.object("exec").ifPresent(this::exec);
        container
                .object("lifecycle")
                .filter(lifecycle -> lifecycle.has("killGracePeriodSeconds"))
                .map(lifecycle -> lifecycle.number("killGracePeriodSeconds", 0, 0, AppLimits.SECONDS_MAX))
                .ifPresent(seconds -> app.json().put("taskKillGracePeriodSeconds", Math.ceil(seconds)));
        checks();
        for (var mount : container.objects("volumeMounts", SpecLimits.VOLUMES_MAX)) {
            var name = mount.requiredText("name", AppLimits.NAME_LENGTH_MAX);
            Optional.ofNullable(volumes.get(name))
                    .ifPresentOrElse(
                            volume -> mount(mount, name, volume),
                            () -> mount.invalidAt("name", "The pod has no volume '%s'. Add it to 'volumes'.", name));
        }
        var shared = directories.stream().map(SharedDirectory::containerPath).toList();
        container
                .node()
                .path("files")
                .fieldNames()
                .forEachRemaining(path -> ConfigFileRules.pathProblem(path, container.has("image"), List.of(), shared)
                        .ifPresent(problem -> container.invalidAt("files/" + path, "%s", problem)));
        var kind = kind();
        return app.readApp(AppId.parse("container"))
                .map(task -> new PodDefinition.Container(
                        container.get("name").asText(),
                        kind,
                        task.withOptions(
                                task.options().withBehavior(Behavior.marathon(AddressVariables.ONLY_HOST, Map.of()))),
                        endpoints.indicesOf(container),
                        directories,
                        Optional.empty(),
                        false,
                        false));
    }

    private GroupMemberKind kind() {
        var kind = container.choice("kind", GroupMemberKind.class, GroupMemberKind.MAIN);
        for (var field : List.of("endpoints", "healthCheck", "check")) {
            if (kind == GroupMemberKind.INIT && container.has(field)) {
                container.invalidAt(field, "An init container runs to completion, so it cannot have '%s'.", field);
            }
        }
        if (kind == GroupMemberKind.INIT
                && container.get("files").findValuesAsText("onChange").contains("restart")) {
            container.invalidAt("files", "An init container runs to completion, so a change cannot restart it.");
        }
        return kind;
    }

    private void inherit(String field, String pointer) {
        for (var level : List.of(pod, container)) {
            level.object(field).ifPresent(entries -> {
                app.origin(pointer, entries.path());
                entries.node().fieldNames().forEachRemaining(name -> app.copy(entries, pointer, name));
            });
        }
    }

    private void image(Cursor image) {
        if (!image.get("kind").asText().equalsIgnoreCase("DOCKER")) {
            image.invalidAt("kind", "Must be DOCKER. APPC images are not supported.");
        }
        app.object(DOCKER, image);
        app.rename(image, "id", DOCKER, "image");
        app.rename(image, "forcePull", DOCKER, "forcePullImage");
        app.copy(image, DOCKER, "pullConfig");
    }

    private void exec(Cursor exec) {
        var command = CheckJson.command(exec);
        app.origin("/cmd", exec.path() + "/command");
        if (command.shell()) {
            app.json().put("cmd", command.line());
            return;
        }
        var arguments = new ArrayList<>(command.arguments());
        if (exec.bool("overrideEntrypoint", false) && container.has("image")) {
            app.json()
                    .withArray(DOCKER + "/parameters")
                    .addObject()
                    .put("key", "entrypoint")
                    .put("value", arguments.removeFirst());
        }
        arguments.forEach(app.json().putArray("args")::add);
    }

    private void checks() {
        // Placeholders that make the port indices valid. The pod's ports replace them at launch.
        for (int i = 0; i < endpoints.size(); i++) {
            app.json().withArray("/portDefinitions").addObject();
            app.json().withArray("/container/portMappings").addObject();
        }
        container.object("healthCheck").ifPresent(check -> {
            var entry = app.append("/healthChecks", check);
            CheckJson.translate(check, app, entry);
            app.copy(check, entry, "gracePeriodSeconds", "maxConsecutiveFailures");
            check.object("http")
                    .or(() -> check.object("tcp"))
                    .ifPresent(probe -> app.object(entry, check).put("portIndex", portIndex(probe)));
        });
        app.copy(container, "", "check");
        for (var type : List.of("http", "tcp")) {
            container
                    .object("check")
                    .flatMap(check -> check.object(type))
                    .ifPresent(probe -> app.object("/check/" + type, probe).put("portIndex", portIndex(probe)));
        }
    }

    private int portIndex(Cursor probe) {
        var index = endpoints.find(container, probe.text("endpoint", "", AppLimits.NAME_LENGTH_MAX));
        if (index.isEmpty()) {
            probe.invalidAt("endpoint", "Must name an endpoint of this container.");
        }
        return index.orElse(0);
    }

    private void mount(Cursor mount, String name, Cursor volume) {
        boolean readOnly = mount.bool("readOnly", false);
        if (volume.has("host") || volume.has("secret")) {
            var entry = app.append("/container/volumes", mount);
            app.object(entry, mount).put("mode", readOnly ? "RO" : "RW");
            app.rename(mount, "mountPath", entry, "containerPath");
            app.rename(volume, "host", entry, "hostPath");
            app.copy(volume, entry, "secret");
        } else if (readOnly) {
            mount.invalidAt("readOnly", "Only host and secret volumes can be read-only.");
        } else if (!name.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}")) {
            volume.invalidAt("name", "Must consist of up to 63 letters, digits, '_', '.' and '-'.");
        } else {
            // The prefix avoids the names that the executor's sandbox reserves, such as "tasks".
            directories.add(new SharedDirectory(
                    volume.has("persistent") ? name : "volume-" + name,
                    mount.requiredText("mountPath", AppLimits.VALUE_LENGTH_MAX)));
        }
    }
}
