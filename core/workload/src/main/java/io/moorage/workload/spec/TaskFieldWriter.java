package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.ConfigFile;
import io.moorage.api.FetchUri;
import io.moorage.api.NamedNetwork;
import io.moorage.workload.format.Units;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.offer.RoleClaim;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The writer of {@link TaskFields}. It reports the settings of the older syntax that they cannot express. */
record TaskFieldWriter(ObjectNode json, TaskSpec spec, Consumer<String> lost) {
    TaskFieldWriter {
        spec = ImageSettingsFields.takeFromVariables(spec);
    }

    void program() {
        command();
        container();
        fetch();
        json.put("cpus", spec.sizes().cpus())
                .put("mem", Units.size(spec.sizes().mem()))
                .put("disk", Units.size(spec.sizes().disk()));
        SpecWriter.otherResources(json, spec);
        var variables = new TreeMap<String, JsonNode>();
        spec.env().forEach((name, value) -> variables.put(name, TextNode.valueOf(value)));
        spec.secrets().env().forEach((name, alias) -> variables.put(name, use(alias)));
        json.putObject("env").setAll(variables);
        files();
        followedSecrets();
        spec.user().ifPresent(user -> json.put("user", user));
        spec.options().write(json);
        spec.executor().ifPresent(any -> lost.accept("'executor': custom executors need the older syntax."));
    }

    void placement() {
        switch (spec.network().mode()) {
            case HOST -> json.put("network", "host");
            case BRIDGE -> json.put("network", "own");
            case NAMED -> spec.network().named().forEach(this::network);
        }
        spec.constraints().forEach(this::constraint);
        SpecWriter.revocable(json, spec);
        spec.machines().write(json);
        if (spec.machines().spanRegions()) {
            json.put(MachineChoice.SPAN_REGIONS, true);
        }
        if (spec.claim().reserved() != RoleClaim.Reserved.TOO) {
            lost.accept("'acceptedResourceRoles': tasks use both unreserved resources and those of their role.");
        }
    }

    private void network(NamedNetwork network) {
        var list = json.withArrayProperty("network");
        if (network.labels().isEmpty()) {
            list.add(network.name());
        } else {
            network.labels()
                    .forEach(list.addObject().put("name", network.name()).putObject("labels")::put);
        }
    }

    private void command() {
        if (spec.command().usesShell()) {
            json.put("command", spec.command().line());
        } else {
            spec.command()
                    .argv()
                    .forEach(word -> json.withArrayProperty("command").add(word));
        }
    }

    private void container() {
        var container = spec.container().orElse(ContainerSpec.PROCESS);
        if (!container.image().isEmpty()) {
            var image = json.putObject("image")
                    .put("name", container.image())
                    .put("pull", container.forcePullImage() ? "always" : "missing")
                    .put("privileged", container.privileged());
            spec.secrets().pull().ifPresent(alias -> image.put("login", secret(alias)));
            Stream.concat(
                            container.parameters().stream(),
                            container.driverVolumes().stream().map(DriverVolumeSpec::parameter))
                    .forEach(option -> image.withArrayProperty("options").add(option.key() + "=" + option.value()));
            ImageSettingsFields.write(image, container.settings());
        }
        for (var volume : container.volumes()) {
            var volumes = json.withObjectProperty("volumes");
            if (volumes.has(volume.containerPath())) {
                lost.accept("'container.volumes': two volumes have the path '%s'."
                        .formatted(Cursor.shorten(volume.containerPath())));
            }
            var entry = volumes.putObject(volume.containerPath());
            if (volume.temporary().isPresent()) {
                TemporaryFields.write(entry, volume, spec.fetch());
            } else {
                entry.put("host", volume.hostPath()).put("readOnly", volume.readOnly());
            }
        }
    }

    private void fetch() {
        var volumes = spec.container().orElse(ContainerSpec.PROCESS).volumes();
        var files = spec.fetch().stream()
                .filter(file -> volumes.stream().noneMatch(volume -> TemporaryFields.fills(file, volume)))
                .toList();
        var workdir = files.stream()
                .findFirst()
                .flatMap(first -> first.bundle().filter(id -> first.equals(FetchUri.ofBundle(id))));
        workdir.ifPresent(id -> json.put("workdir", id));
        for (var file : files.subList(workdir.isPresent() ? 1 : 0, files.size())) {
            var entry = json.withArrayProperty("fetch")
                    .addObject()
                    .put("url", file.value())
                    .put("extract", file.extract())
                    .put("executable", file.executable())
                    .put("cache", file.cache());
            file.outputFile().ifPresent(path -> entry.put("path", path));
        }
    }

    private void files() {
        var files = new TreeMap<String, JsonNode>();
        spec.files().forEach((path, file) -> {
            var text = file.secrets().isEmpty() ? file.text() : SecretUses.renameInTemplate(file.text(), this::secret);
            var entry = JsonText.object().put("text", text).put("template", file.template());
            file.onChange().ifPresent(reaction -> entry.put("onChange", reaction.word()));
            files.put(path, entry);
        });
        spec.secrets().files().forEach((path, alias) -> files.put(path, use(alias)));
        json.putObject("files").setAll(files);
    }

    private void followedSecrets() {
        var secrets = spec.secrets();
        var reactions = new TreeMap<String, Optional<ConfigFile.OnChange>>();
        Stream.of(
                        secrets.env().values(),
                        secrets.files().values(),
                        spec.files().values().stream()
                                .flatMap(file -> file.secrets().keySet().stream())
                                .toList())
                .flatMap(Collection::stream)
                .forEach(alias -> {
                    var reaction = Optional.ofNullable(secrets.onChange().get(alias));
                    if (!reactions
                            .computeIfAbsent(secret(alias), any -> reaction)
                            .equals(reaction)) {
                        lost.accept("'secrets': the secret '%s' has aliases that differ in 'onChange'."
                                .formatted(secret(alias)));
                    }
                });
        secrets.generated().stream()
                .filter(alias ->
                        !secrets.env().containsValue(alias) && !secrets.files().containsValue(alias))
                .sorted()
                .forEach(alias -> lost.accept(
                        "'secrets': only a variable or a file can generate the secret '%s'.".formatted(secret(alias))));
        reactions.forEach((name, reaction) -> reaction.ifPresent(
                present -> json.withObjectProperty("secrets").putObject(name).put("onChange", present.word())));
    }

    /** Writes a constraint of batch or cron, whose rules are stricter, as constraints that select the same agents. */
    private void constraint(Constraint one) {
        boolean exact = one.strict()
                && one.operator() == Constraint.Operator.IS
                && one.value().orElse("").matches("[-+.\\d].*");
        var parts = json.withArrayProperty("constraints")
                .addArray()
                .add(one.field())
                .add(exact ? "EQUALS" : one.operator().name());
        one.value().ifPresent(parts::add);
        if (one.strict() && one.operator() == Constraint.Operator.UNLIKE) {
            json.withArrayProperty("constraints")
                    .addArray()
                    .add(one.field())
                    .add("LIKE")
                    .add(".*");
        }
    }

    private ObjectNode use(String alias) {
        var use = JsonText.object().put("secret", secret(alias));
        return spec.secrets().generated().contains(alias) ? use.put("generate", true) : use;
    }

    private String secret(String alias) {
        return spec.secrets().sources().getOrDefault(alias, alias);
    }
}
