package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.format.FieldTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Translates a Compose file into definitions. It reads the local files that the file names. */
final class Project {
    /** The key for settings that Compose lacks. */
    static final String EXTENSION = "x-moorage";

    private static final String NAME_VARIABLE = "COMPOSE_PROJECT_NAME";
    private static final String RUN_LABEL = "MOORAGE_COMPOSE_RUN";
    private static final int SERVICES_MAX = 500;

    /** Every other file that 'moor run' accepts has one of these keys, and no Compose file does. */
    private static final List<String> NATIVE_KEYS = List.of(
            "id",
            "kind",
            "schedule",
            "parents",
            "array",
            "matrix",
            "steps",
            "tasks",
            "app",
            "definition",
            "apps",
            "pods",
            "groups",
            "jobs",
            "*");

    /** What a translation reads from the cluster. */
    interface Cluster {
        /** Returns what the cluster has of the project with this group ID. */
        StoredProject project(String group);

        Agents agents();

        /** Returns the services of all projects, in Marathon's syntax. */
        List<JsonNode> apps();
    }

    /**
     * What a translation depends on besides the file.
     *
     * @param now changes the definitions of batch jobs, because Compose runs such a service every time. It is absent for a conversion.
     */
    record Inputs(
            String file,
            LocalFiles local,
            Map<String, String> environment,
            Optional<Instant> now,
            Cluster cluster,
            Consumer<String> warnings) {}

    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, Service> services = new LinkedHashMap<>();
    private final HostDirectories hosts = new HostDirectories();
    private final Inputs inputs;
    private final Setting.Origin origin;
    private final Setting root;
    private final String name;
    private final StoredProject stored;
    private final ProjectSecrets secrets;
    private final List<Service> definitions;
    private Optional<Agents> agents = Optional.empty();
    private boolean usesVariables;

    /** Throws {@link InvalidTextException} for what cannot be translated. */
    Project(JsonNode document, SourceMap source, Inputs inputs) {
        this.inputs = inputs;
        origin = origin(source);
        var main = new Setting(origin, document, "", 1);
        var dotEnv = inputs.local().directory().resolve(".env");
        if (Files.isRegularFile(dotEnv)) {
            variables.putAll(LocalFiles.variables(main.get("services"), dotEnv, false, origin.interpolation()));
        }
        boolean named =
                main.variable(NAME_VARIABLE).filter(text -> !text.isEmpty()).isPresent();
        var overrides = ComposeFiles.overrides(
                inputs.local().directory().resolve(Path.of(inputs.file()).getFileName()),
                main.variable("COMPOSE_FILE"));
        var unused = readName(main, named); // The other files may use the name as a variable.
        overrides.forEach(file -> inputs.warnings()
                .accept("'%s' overrides the file. To leave it out, set COMPOSE_FILE to the file's name."
                        .formatted(file)));
        root = new Setting(origin, new ComposeFiles(origin).read(document, overrides), "", 1);
        name = readName(root, named);
        stored = inputs.cluster().project(group());
        secrets = new ProjectSecrets(Service.label(name));
        selectServices();
        for (var service : services.values()) {
            Builds.translate(root, service, services.values());
            ContainerSettings.translate(service);
            environment(service);
        }
        definitions = connectServices();
        reportUnused();
    }

    /** Throws {@link InvalidTextException} for a Compose file with several documents or a key in the wrong case. */
    static boolean isCompose(List<JsonNode> documents, SourceMap source) {
        for (var document : documents) {
            var key = document.propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(name -> name.matches("(?i)services|include"))
                    .max(Comparator.naturalOrder()); // Lower case wins.
            if (key.isEmpty() || NATIVE_KEYS.stream().anyMatch(document::has)) {
                continue;
            }
            var right = key.get().toLowerCase(Locale.ROOT);
            if (documents.size() > 1) {
                throw new InvalidTextException(
                        source.line(documents.get(1), ""),
                        "a second YAML document starts here, but a Compose file can have only one; remove the '---', or run the output of 'docker compose config'");
            } else if (!right.equals(key.get())) {
                throw new InvalidTextException(
                        source.line(document, key.get()),
                        "the key '%s' is case-sensitive; correct it to '%s'".formatted(key.get(), right));
            }
            return true;
        }
        return false;
    }

    StoredProject stored() {
        return stored;
    }

    /** Returns the name in the form that IDs have. */
    String name() {
        return Service.label(name);
    }

    /** Returns whether the definitions depend on variables. */
    boolean usesVariables() {
        return usesVariables;
    }

    /** Returns the ID of the group that has the services. */
    private String group() {
        return "/" + Service.label(name);
    }

    /** Returns the services that have a definition. Each follows those that it waits for. */
    List<Service> services() {
        return definitions;
    }

    List<ProjectSecrets.Secret> secrets() {
        return secrets.usedBy(definitions);
    }

    JsonNode json() {
        return Json.object()
                .arrayNode()
                .addAll(definitions.stream().map(Service::json).toList());
    }

    private List<Service> connectServices() {
        var dependencies = new Dependencies(services);
        var all = List.copyOf(services.values());
        new Volumes(root, name.toLowerCase(Locale.ROOT).replaceAll("^[_-]+|[^\\w-]", ""), services, hosts).translate();
        all.forEach(
                service -> FileMount.all(root, service).forEach(file -> file.addTo(service, inputs.local(), secrets)));
        hosts.stopWritersFirst();
        hosts.pin(stored, this::agents);
        hosts.warnOfMoves();
        var pods = new Pods(all);
        new Networking(root, all, pods, inputs.cluster()).translate();
        var ordered = dependencies.write(pods);
        all.forEach(Project::addExtension);
        pods.join();
        return ordered;
    }

    private Agents agents() {
        agents = agents.or(() -> Optional.of(inputs.cluster().agents()));
        return agents.orElseThrow();
    }

    private Setting.Origin origin(SourceMap source) {
        var interpolation = new Interpolation(
                variable -> {
                    usesVariables |= !variable.startsWith("COMPOSE_");
                    return Optional.ofNullable(inputs.environment().getOrDefault(variable, variables.get(variable)));
                },
                variable -> inputs.warnings()
                        .accept(
                                "The variable '%s' is not set, and counts as empty. Set it in the environment or in .env, or write '$$' for a dollar sign."
                                        .formatted(variable)));
        return new Setting.Origin(
                inputs.file(), true, inputs.local(), interpolation, source, new IdentityHashMap<>(), inputs.warnings());
    }

    private String readName(Setting document, boolean byVariable) {
        var given = document.get("name").optional();
        var chosen = document.variable(NAME_VARIABLE)
                .filter(any -> byVariable)
                .or(() -> given)
                .orElse(Objects.toString(inputs.local().directory().getFileName(), ""));
        if (Service.label(chosen).isEmpty()) {
            throw document.get("name")
                    .invalid("must have an ASCII letter or digit; the default is the name of the file's directory");
        }
        variables.put(NAME_VARIABLE, chosen);
        return chosen;
    }

    private void selectServices() {
        var active = List.of(root.variable("COMPOSE_PROFILES").orElse("").split("\\s*,\\s*", -1));
        var selected = new LinkedHashMap<String, Setting>();
        root.get("services").entries().forEach((key, service) -> {
            var profiles = service.get("profiles").texts();
            if (profiles.isEmpty() || active.contains("*") || profiles.stream().anyMatch(active::contains)) {
                selected.put(key, service);
            } else {
                service.skip();
                service.warn("is left out; to run it, set COMPOSE_PROFILES=" + profiles.getFirst());
            }
        });
        if (selected.isEmpty()) {
            throw root.get("services").invalid("has no service to run");
        } else if (selected.size() > SERVICES_MAX) {
            throw root.get("services").invalid("has more than %d services; split the project".formatted(SERVICES_MAX));
        }
        selected.forEach((key, setting) -> {
            var label = Service.label(key);
            if (label.isEmpty()
                    || services.keySet().stream().map(Service::label).anyMatch(label::equals)) {
                throw setting.invalid("needs a name that differs from all others in its letters or digits; rename it");
            }
            boolean job = selected.values().stream()
                    .flatMap(other ->
                            Stream.ofNullable(other.get("depends_on").entries().get(key)))
                    .anyMatch(dependency ->
                            dependency.get("condition").optional().orElse("").equals(Dependencies.COMPLETED));
            services.put(key, newService(key, setting, job));
        });
    }

    private Service newService(String key, Setting setting, boolean job) {
        var id = (job ? name() + "-" : group() + "/") + Service.label(key);
        var json = Json.object()
                .put(FieldTable.MARKER, 1)
                .put("kind", job ? "job" : "service")
                .put("id", id);
        inputs.now()
                .filter(any -> job)
                .ifPresent(
                        now -> json.put("forgetAfter", "1d").putObject("labels").put(RUN_LABEL, now.toString()));
        var old = job ? MissingNode.getInstance() : stored.definition(id);
        var service = new Service(key, setting, job, old, json, json.arrayNode());
        service.trace("id", setting);
        return service;
    }

    private static void environment(Service service) {
        var env = new TreeMap<String, String>();
        var given = service.get("environment").pairs();
        var own = new HashMap<String, String>();
        given.forEach((key, value) -> value.ifPresent(text -> own.put(key, text)));
        for (var entry : service.get("env_file").list()) {
            var file = entry.localPath(entry.orKey("path").text());
            boolean raw = entry.option("format").matching("raw", "'raw'").isPresent();
            if (entry.option("required").flag(true) || Files.exists(file)) {
                env.putAll(LocalFiles.variables(
                        entry,
                        file,
                        raw,
                        entry.origin().interpolation().orElse(own).orElse(env)));
            }
        }
        given.forEach((key, value) -> env.compute(
                key,
                (same, overridden) ->
                        value.or(() -> service.get("environment").variable(key)).orElse(null)));
        env.forEach((key, value) -> service.json().withObjectProperty("env").put(key, value));
        service.trace("env", service.get("environment"));
    }

    private static void addExtension(Service service) {
        var extension = service.get(EXTENSION);
        extension
                .get("id")
                .matching("(?!)", "absent, because the ID follows from the names of the project and the service");
        if (extension.json().has("scale")) {
            service.json().remove("instances");
        }
        merge(service.json(), extension.tree(), service.setting().origin().source());
    }

    /** As in Compose, a declaration that no service uses has no effect. */
    private void reportUnused() {
        root.get("version").skip();
        Stream.of("volumes", "configs", "secrets")
                .forEach(section -> root.get(section).entries().values().stream()
                        .filter(Setting::untouched)
                        .forEach(Setting::skip));
        var extension = root.get(EXTENSION);
        extension.option("defaults").matching("0\\.5", "absent, because all projects have the same behavior");
        extension.skip();
        if (extension.json().propertyStream().anyMatch(key -> !key.getKey().equals("defaults"))) {
            extension.warn("is ignored at the top level; move its keys to a service or volume");
        }
        UnusedKeys.report(root);
    }

    /** Merges objects key by key, and appends to lists. */
    private static void merge(ObjectNode target, JsonNode extra, SourceMap source) {
        extra.forEachEntry((key, value) -> {
            if (target.get(key) instanceof ObjectNode inner && value.isObject()) {
                merge(inner, value, source);
            } else if (target.path(key).isArray() && value.isArray()) {
                target.withArrayProperty(key).addAll(Json.elements(value));
            } else {
                source.put(target, key, value, source.line(extra, key));
            }
        });
    }
}
