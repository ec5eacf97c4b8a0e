package io.moorage.server.plugins;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.HostVersion;
import io.moorage.hosting.SpiVersions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A new Maven project for a plugin, written from the templates beside this class.
 *
 * @param kind one of {@link #KINDS}
 */
public record PluginProject(String kind, Path directory) {
    public static final List<String> KINDS = List.of(
            "operator",
            "scheduler",
            "isolator",
            "runtime",
            "resource-type",
            "node-provider",
            "allocator",
            "estimator",
            "qos-controller",
            "store");

    /** A scheduler's ID names its workload kind and its class, so it must not be a bundled kind or make the class extend itself. */
    private static final List<String> TAKEN_KINDS =
            List.of("service", "pod", "cron", "batch", "job", "workflow", "engine", "pool", "group", "task", "kind");

    /** Returns the plugin ID, which is the directory's name in lower case. */
    public String id() {
        return Objects.toString(directory.toAbsolutePath().normalize().getFileName(), "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[ _.]", "-");
    }

    /** Returns the commands that build and try the plugin. */
    public List<String> nextSteps() {
        var zip = "target/%s-1.0.zip".formatted(id());
        var rehearse = "moor rehearse --plugin " + zip;
        var install = "moor plugin install " + zip;
        var steps = switch (kind) {
            case "operator", "scheduler" -> List.of(install, "moor run " + definition(), "moor logs demo");
            // The pool is not ready until the author runs the machine's start script.
            case "node-provider" -> List.of(install, "moor run --detach " + definition());
            case "allocator" ->
                List.of(
                        rehearse,
                        "cp %s ~/.moor/data/master/plugins/".formatted(zip),
                        "moor down && moor up --allocator " + id());
            case "estimator", "qos-controller" -> List.of(rehearse + " --revocable ROLE", install);
            case "store" -> List.of(install, "moor down && moor up --archive %s://$PWD/archive".formatted(id()));
            default -> List.of(install, "moor run " + definition());
        };
        return Stream.concat(Stream.of("mvn package"), steps.stream()).toList();
    }

    /** Writes the project. Overwrites nothing. */
    public void write() {
        var failure = "Cannot create a plugin project in '%s'.".formatted(directory);
        if (!id().matches("[a-z][a-z0-9-]{0,58}(?<!-)")) {
            throw FailedException.usage(
                    failure,
                    "The directory's name becomes the plugin ID, and '%s' is not a valid one.".formatted(id()),
                    "Use fewer than 60 letters, digits and inner hyphens, starting with a letter.");
        }
        if (addsKind() && TAKEN_KINDS.contains(id())) {
            throw FailedException.usage(
                    failure,
                    "The directory's name becomes the kind of workload, and '%s' is reserved.".formatted(id()),
                    "Choose another name.");
        }
        var files = files();
        for (var file : files.keySet()) {
            if (Files.exists(file)) {
                throw FailedException.refused(
                        failure, "'%s' already exists.".formatted(file), "Choose a new directory.");
            }
        }
        try {
            for (var file : files.entrySet()) {
                Files.createDirectories(file.getKey().toAbsolutePath().resolveSibling(""));
                Files.writeString(file.getKey(), render(file.getValue()));
            }
        } catch (IOException e) {
            throw FailedException.refused(failure, e.toString(), "Choose a writable directory.");
        }
    }

    /** Returns the template of each file. */
    private Map<Path, String> files() {
        var files = new TreeMap<Path, String>();
        List.of("pom.xml", "plugin-zip.xml", "plugin.properties")
                .forEach(name -> files.put(directory.resolve(name), name));
        var classes = switch (kind) {
            case "operator" -> List.of("Operator", "OperatorTest");
            case "scheduler" -> List.of("Scheduler", "SchedulerFactory", "SchedulerTest");
            case "isolator" -> List.of("Isolator", "IsolatorTest");
            case "runtime" -> List.of("Runtime", "RuntimeTest");
            case "node-provider" -> List.of("NodeProvider", "NodeProviderTest");
            case "allocator" -> List.of("Allocator", "AllocatorTest");
            case "estimator" -> List.of("Estimator", "EstimatorTest");
            case "qos-controller" -> List.of("QosController", "QosControllerTest");
            case "store" -> List.of("Store", "StoreTest");
            default -> List.of("ResourceType", "ResourceTypeTest");
        };
        for (var suffix : classes) {
            var path = "src/%s/java/demo/%s%s.java"
                    .formatted(suffix.endsWith("Test") ? "test" : "main", classPrefix(), suffix);
            files.put(directory.resolve(path), suffix + ".java");
        }
        if (rehearses()) {
            files.put(directory.resolve("history.jsonl"), "history.jsonl");
        } else if (addsKind()) {
            files.put(directory.resolve(definition()), kind + ".yaml");
        } else if (!kind.equals("store")) {
            files.put(directory.resolve(definition()), kind + ".json");
        }
        return files;
    }

    private String testDependency() throws IOException {
        return rehearses() ? render("replay.xml") : kind.equals("operator") ? render("service.xml") : "";
    }

    /** Returns the artifact that the plugin compiles against, without its prefix. */
    private String library() {
        return switch (kind) {
            case "operator" -> "operator";
            case "scheduler" -> "workload";
            default -> "api";
        };
    }

    private boolean addsKind() {
        return kind.matches("operator|scheduler");
    }

    private boolean rehearses() {
        return kind.matches("allocator|estimator|qos-controller");
    }

    private String definition() {
        return switch (kind) {
            case "operator", "scheduler" -> "demo.yaml";
            case "node-provider" -> "pool.json";
            default -> "service.json";
        };
    }

    private String render(String template) throws IOException {
        try (var in = Objects.requireNonNull(PluginProject.class.getResourceAsStream(template + ".template"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("{{testDependency}}", template.equals("pom.xml") ? testDependency() : "")
                    .replace("{{kind}}", kind.equals("allocator") ? "plugin.kind=allocator\n" : "")
                    .replace("{{id}}", id())
                    .replace("{{api}}", library())
                    .replace("{{Name}}", classPrefix())
                    .replace("{{NAME}}", id().toUpperCase(Locale.ROOT).replace('-', '_'))
                    .replace("{{spi}}", SpiVersions.CURRENT)
                    .replace("{{version}}", HostVersion.text());
        }
    }

    private String classPrefix() {
        return Pattern.compile("(?:^|-+)(.)")
                .matcher(id())
                .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
    }
}
