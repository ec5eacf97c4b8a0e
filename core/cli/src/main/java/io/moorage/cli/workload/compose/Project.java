package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Translates a Compose file into definitions. It reads the local files that the file names. */
final class Project {
    /** The key for settings that Compose lacks. */
    static final String EXTENSION = "x-moorage";

    private static final String NAME_VARIABLE = "COMPOSE_PROJECT_NAME";
    private static final int SERVICES_MAX = 500;
    private static final String COMPLETED = "service_completed_successfully";
    private static final String HEALTHY = "service_healthy";
    private static final String STARTED_LABEL = "MOORAGE_STARTED_DEPENDENCIES";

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

    /**
     * What a translation depends on besides the file.
     *
     * @param now makes the IDs of batch jobs unique, because Compose runs such a service every time
     * @param stored returns what the cluster has of the project with this group ID
     */
    record Inputs(
            String file,
            LocalFiles local,
            Map<String, String> environment,
            Instant now,
            Function<String, StoredProject> stored,
            Consumer<String> warnings) {}

    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, Service> services = new LinkedHashMap<>();
    private final Map<String, Integer> stages = new HashMap<>();
    private final Interpolation interpolation;
    private final Inputs inputs;
    private final Setting root;
    private final Mounts mounts;
    private final String name;
    private final StoredProject stored;
    private boolean namedByDirectory;

    /** Throws {@link InvalidTextException} for what cannot be translated. */
    Project(JsonNode document, SourceMap source, Inputs inputs) {
        this.inputs = inputs;
        interpolation = new Interpolation(
                variable -> Optional.ofNullable(inputs.environment().getOrDefault(variable, variables.get(variable))),
                variable -> inputs.warnings()
                        .accept(
                                "The variable '%s' is not set, and counts as empty. Set it in the environment or in .env, or write '$$' for a dollar sign."
                                        .formatted(variable)));
        root = new Setting(
                new Setting.Origin(
                        source,
                        interpolation,
                        (line, message) ->
                                inputs.warnings().accept("%s, line %d: %s".formatted(inputs.file(), line, message))),
                document,
                "",
                1);
        mounts = new Mounts(root, inputs.local(), interpolation);
        var dotEnv = inputs.local().directory().resolve(".env");
        if (Files.isRegularFile(dotEnv)) {
            variables.putAll(LocalFiles.variables(root.get("services"), dotEnv, false, interpolation));
        }
        name = readName();
        root.get("version").skip();
        rejectMerge(root.get("include"));
        stored = inputs.stored().apply(group());
        selectServices(source);
        for (var service : services.values()) {
            ContainerSettings.translate(service);
            environment(service);
            mounts.translate(service);
        }
        mounts.finish();
        Networking.translate(root.get("networks"), services());
        for (var service : services.values()) {
            order(service, new ArrayList<>());
            service.get(EXTENSION)
                    .get("id")
                    .matching("(?!)", "absent, because the ID follows from the names of the project and the service");
            merge(service.json(), service.get(EXTENSION).tree(), source);
        }
        if (root.get(EXTENSION)
                .json()
                .propertyStream()
                .anyMatch(key -> !key.getKey().equals("defaults"))) {
            root.get(EXTENSION).skip();
            root.get(EXTENSION).warn("takes only 'defaults' at the top level, and its other keys are ignored");
        }
        UnusedKeys.report(root);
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

    /** Returns whether the name is only that of the file's directory. */
    boolean namedByDirectory() {
        return namedByDirectory;
    }

    /** Returns the ID of the group that has the services. */
    String group() {
        return "/" + name;
    }

    List<Service> services() {
        return List.copyOf(services.values());
    }

    List<Mounts.Upload> uploads() {
        return mounts.uploads();
    }

    Optional<String> unsavedData(Service service) {
        return mounts.unsavedData(service);
    }

    /** Returns the step in which a service is submitted. The master orders services, but not services and jobs. */
    int stage(Service service) {
        return stages.getOrDefault(service.name(), 0);
    }

    private String readName() {
        var given = root.get("name").optional();
        var explicit = interpolation
                .variables()
                .apply(NAME_VARIABLE)
                .filter(text -> !text.isEmpty())
                .or(() -> given);
        namedByDirectory = explicit.isEmpty();
        var chosen =
                explicit.orElse(Optional.ofNullable(inputs.local().directory().getFileName())
                        .map(Object::toString)
                        .orElse(""));
        if (Service.label(chosen).isEmpty()) {
            throw root.get("name")
                    .invalid("must have an ASCII letter or digit; the default is the name of the file's directory");
        }
        variables.put(NAME_VARIABLE, chosen);
        return Service.label(chosen);
    }

    private static void rejectMerge(Setting setting) {
        if (setting.present()) {
            throw setting.invalid(
                    "is not supported; merge the files with 'docker compose config > merged.yaml' and run that");
        }
    }

    private void selectServices(SourceMap source) {
        var active = List.of(
                interpolation.variables().apply("COMPOSE_PROFILES").orElse("").split("\\s*,\\s*", -1));
        var selected = new LinkedHashMap<String, Setting>();
        root.get("services").entries().forEach((key, service) -> {
            var profiles = service.get("profiles").texts();
            if (profiles.isEmpty() || active.contains("*") || profiles.stream().anyMatch(active::contains)) {
                rejectMerge(service.get("extends"));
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
        boolean composeDefaults = stored.hasComposeDefaults(
                root.get(EXTENSION).option("defaults"),
                selected.keySet().stream()
                        .map(key -> group() + "/" + Service.label(key))
                        .toList());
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
                            dependency.get("condition").optional().orElse("").equals(COMPLETED));
            var json = Json.object()
                    .put(
                            "id",
                            job
                                    ? "%s-%s-%d"
                                            .formatted(name, label, inputs.now().getEpochSecond())
                                    : group() + "/" + label);
            if (job) {
                json.put("array", 1)
                        .put("forgetAfterSeconds", Duration.ofDays(1).toSeconds());
            }
            var service = new Service(
                    key,
                    setting,
                    job,
                    composeDefaults,
                    stored.app(json.path("id").asText()),
                    json,
                    new ArrayList<>(),
                    source);
            if (composeDefaults && !job) {
                json.withObjectProperty("labels").put(StoredProject.DEFAULTS_LABEL, "0.5");
            }
            service.trace("id", setting);
            services.put(key, service);
        });
    }

    private void environment(Service service) {
        var env = new TreeMap<String, String>();
        var given = service.get("environment").pairs();
        var own = new HashMap<String, String>();
        given.forEach((key, value) -> value.ifPresent(text -> own.put(key, text)));
        var earlier = interpolation.orElse(own).orElse(env);
        for (var entry : service.get("env_file").list()) {
            var file = inputs.local().resolve(entry, entry.orKey("path").text());
            boolean raw = entry.option("format").matching("raw", "'raw'").isPresent();
            if (entry.option("required").flag(true) || Files.exists(file)) {
                env.putAll(LocalFiles.variables(entry, file, raw, earlier));
            }
        }
        given.forEach((key, value) -> env.compute(
                key,
                (same, overridden) ->
                        value.or(() -> interpolation.variables().apply(key)).orElse(null)));
        env.forEach((key, value) -> service.json().withObjectProperty("env").put(key, value));
        service.trace("env", service.get("environment"));
    }

    /** Sets the service's stage and dependencies, after those of the services that it needs. */
    private void order(Service service, List<String> path) {
        if (path.contains(service.name())) {
            throw service.get("depends_on")
                    .invalid("forms the cycle %s -> %s; remove one dependency"
                            .formatted(String.join(" -> ", path), service.name()));
        } else if (stages.containsKey(service.name())) {
            return;
        }
        path.add(service.name());
        var needs = new LinkedHashMap<>(service.get("depends_on").entries());
        service.get("links")
                .list()
                .forEach(link -> needs.putIfAbsent(link.text().split(":", 2)[0], link.option("")));
        int stage = 0;
        for (var need : needs.entrySet()) {
            var other = dependency(need.getKey(), need.getValue());
            if (other.isPresent()) {
                order(other.get(), path);
                boolean separate = service.job() || other.get().job();
                stage = Math.max(stage, stage(other.get()) + (separate ? 1 : 0));
                if (!separate) {
                    service.json()
                            .withArrayProperty("dependencies")
                            .add(other.get().id());
                }
                if (!need.getValue().get("condition").optional().orElse("").equals(HEALTHY)) {
                    awaitOnlyStart(service, other.get(), need.getValue());
                }
            }
        }
        path.removeLast();
        stages.put(service.name(), stage);
    }

    private static void awaitOnlyStart(Service service, Service other, Setting need) {
        if (service.composeDefaults()
                && !service.job()
                && !other.job()
                && !service.json().has("everyAgent")) {
            var labels = service.json().withObjectProperty("labels");
            var earlier = labels.optional(STARTED_LABEL).map(ids -> ids.asText() + ",");
            labels.put(STARTED_LABEL, earlier.orElse("") + other.id());
        } else if (other.json().has("healthChecks")) {
            need.warn("waits until '%s' is healthy, and not only started".formatted(other.name()));
        }
    }

    private Optional<Service> dependency(String key, Setting need) {
        var other = Optional.ofNullable(services.get(key));
        var condition = need.get("condition")
                .matching(
                        "service_started|service_healthy|" + COMPLETED,
                        "service_started, service_healthy or " + COMPLETED);
        if (need.get("required").flag(true) && other.isEmpty()) {
            throw need.invalid(
                    "names '%s', which is not a service or is in an inactive profile; correct the name or set COMPOSE_PROFILES"
                            .formatted(key));
        } else if (other.isEmpty()) {
            need.warn("is ignored, because that service does not run");
        } else if (condition.orElse("").equals(HEALTHY) && !HealthChecks.require(other.get())) {
            need.warn("waits only until '%s' runs, because an image's HEALTHCHECK is not used; give it a 'healthcheck'"
                    .formatted(key));
        }
        if (need.get("restart").flag(false)) {
            need.get("restart")
                    .warn(
                            "is ignored; the name of '%s' keeps working after an update, and 'moor restart' restarts a service"
                                    .formatted(key));
        }
        return other;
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
