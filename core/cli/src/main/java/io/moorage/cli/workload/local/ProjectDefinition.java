package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.YamlWriter;
import io.moorage.cli.workload.prepare.ProjectVersions;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The definition that follows from a project's Dockerfile or Python files. */
final class ProjectDefinition {
    private static final int NAME_LENGTH_MAX = 40;
    private static final int PORT = 8080;
    private static final List<Integer> WEB_PORTS = List.of(80, 8080, 8000, 3000, 5000);

    private final ProjectFiles files;
    private final ObjectNode json = Json.object();
    private final List<String> warnings = new ArrayList<>();

    ProjectDefinition(ProjectFiles files) {
        this.files = files;
        var directory = Optional.ofNullable(files.directory().getFileName());
        json.put("moorage", 1)
                .put("kind", "service")
                .put("id", nameOf(directory.map(Object::toString).orElse(""), "app"));
        Stream.of("Dockerfile", "Containerfile")
                .filter(files::has)
                .findFirst()
                .ifPresentOrElse(this::addBuild, this::addPython);
        json.put("cpus", 0.5).put("mem", "512MiB");
    }

    String kind() {
        return json.path("kind").asText();
    }

    String name() {
        return json.path("id").asText();
    }

    /** Returns what the user must check before the first run. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    String yaml() {
        var routes = """

                # Serve the port at these host names through the cluster's proxies.
                #routes: [%s.example.org]
                """.formatted(name());
        return "# All fields: 'moor fields %s'\n".formatted(kind())
                + YamlWriter.of(json)
                + (json.has("port") ? routes : "");
    }

    private void addBuild(String file) {
        var dockerfile = files.text(file)
                .flatMap(Dockerfile::parse)
                .orElseThrow(() -> failure("'%s' has no FROM instruction.".formatted(file), "Fix the file and retry."));
        if (file.equals("Dockerfile")) {
            json.put("build", ".");
        } else {
            json.putObject("build").put("context", ".").put("dockerfile", file);
        }
        var ports = dockerfile.ports();
        ports.stream()
                .min(Comparator.comparing(port -> !WEB_PORTS.contains(port)))
                .ifPresent(port -> json.put("port", port));
        if (ports.isEmpty()) {
            warnings.add(
                    "'%s' names no port. If the program listens on one, add 'port'. If it runs to an end, set 'kind: job'."
                            .formatted(file));
        } else if (ports.size() > 1) {
            warnings.add("'%s' exposes the ports %s. Check that %s is the main one."
                    .formatted(file, ports, json.path("port")));
        }
        for (var path : dockerfile.volumes()) {
            json.withObjectProperty("volumes")
                    .putObject(path.replaceFirst("(?<=.)/+$", ""))
                    .put("name", volumeName(path))
                    .put("size", "1GiB");
        }
    }

    private String volumeName(String path) {
        var name = nameOf(name() + "-" + path.replaceFirst("/+$", "").replaceFirst(".*/", ""), name());
        var taken = json.path("volumes").findValuesAsText("name");
        return taken.contains(name) ? name + "-" + (taken.size() + 1) : name;
    }

    private void addPython() {
        var project = new PythonProject(files);
        var start = project.start().orElseThrow(() -> noProgram(project));
        json.put("workdir", ".");
        var requirements = project.requirements();
        requirements.ifPresent(file -> json.putObject("python").put("requirements", file));
        requirements
                .flatMap(file -> ProjectVersions.ignoredLock(files.directory().resolve(file)))
                .ifPresent(warnings::add);
        files.python().ifPresent(this::addVersion);
        project.unusedSettings().forEach(warnings::add);
        // Only an environment is sure to have a program named "python".
        json.put(
                "command",
                json.has("python") ? start.command() : start.command().replaceFirst("\\bpython ", "python3 "));
        if (start.serves()) {
            json.put("port", PORT);
        } else {
            json.put("kind", "job");
        }
        if (requirements.isEmpty()) {
            project.foreignRequirements()
                    .ifPresent(file -> warnings.add(
                            "The packages in '%s' are not installed. Export them to requirements.txt, and add 'python: requirements.txt'."
                                    .formatted(file)));
        }
        start.missing()
                .ifPresent(name -> warnings.add("The command needs the package '%s'. Add it to %s."
                        .formatted(name, requirements.orElse("requirements.txt"))));
    }

    /** Agents rarely have the same patch level as the author's computer. */
    private void addVersion(ProjectVersions.Python stated) {
        stated.minor().ifPresent(minor -> json.withObjectProperty("python").put("version", minor));
        if (!stated.minor().equals(Optional.of(stated.version()))) {
            warnings.add("'%s' asks for Python %s, but the definition accepts any %s. Check 'python.version'."
                    .formatted(stated.file(), stated.version(), stated.minor().orElse("version")));
        }
    }

    private FailedException noProgram(PythonProject project) {
        return Stream.of("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml")
                .filter(files::has)
                .findFirst()
                .map(file ->
                        failure("It is a Compose project, which needs none.", "Run 'moor run %s'.".formatted(file)))
                .orElseGet(() -> failure(
                        project.exists()
                                ? "None of its Python files is a web application or has a '__main__' block."
                                : "It has no Dockerfile and no Python files.",
                        "Print a sample with 'moor init service' or 'moor init job'."));
    }

    private FailedException failure(String why, String remedy) {
        return FailedException.usage("Cannot create a definition for '%s'.".formatted(files.directory()), why, remedy);
    }

    /** Returns a name that services, jobs and volumes accept. */
    private static String nameOf(String text, String fallback) {
        var plain = Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        var name = plain.substring(0, Math.min(plain.length(), NAME_LENGTH_MAX)).replaceAll("^-|-$", "");
        return name.isEmpty() || name.matches("restart|tasks|versions") ? fallback : name;
    }
}
