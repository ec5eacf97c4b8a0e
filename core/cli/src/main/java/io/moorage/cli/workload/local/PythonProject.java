package io.moorage.cli.workload.local;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a Python project's requirements and the command that starts it. */
final class PythonProject {
    private static final String HOST = "$MOORAGE_HOST_IP";
    private static final List<String> USUAL_NAMES = List.of("main.py", "app.py", "server.py", "run.py", "train.py");
    private static final Pattern WEB_PROCESS = Pattern.compile("(?m)^web:[ \\t]*(\\S.*)$");
    private static final Pattern OTHER_PROCESS = Pattern.compile("(?m)^(?!web:)([\\w-]+):[ \\t]*\\S");
    private static final Pattern REQUIRES_PYTHON = Pattern.compile("(?m)^requires-python\\s*=\\s*[\"']([^\"'\\n]+)");
    private static final Pattern APPLICATION = Pattern.compile(
            "(?m)^(\\w+)(?:\\s*:\\s*[\\w.]+)?\\s*=\\s*(?:\\w+\\.)?(FastAPI|Starlette|Litestar|Quart|Flask)\\(");
    private static final Pattern FLASK_FACTORY = Pattern.compile("(?ms)^def create_app\\(.*\\bFlask\\(");
    private static final Pattern STREAMLIT = Pattern.compile("(?m)^(?:import|from) streamlit\\b");
    private static final Pattern MAIN_GUARD = Pattern.compile("(?m)^if __name__\\s*==");
    private static final Pattern READS_PORT = Pattern.compile("(?:environ|getenv).{0,8}[\"']PORT[\"']");
    private static final Pattern INLINE_METADATA = Pattern.compile("(?m)^# /// script$");
    private static final Pattern PROJECT_TABLE = Pattern.compile("(?m)^\\[project]");

    private final ProjectFiles files;
    private final List<String> sources;

    /**
     * How to start the project.
     *
     * @param serves whether the command listens on {@code $PORT}, instead of running to its end
     * @param missing a package that the command needs and the requirements do not name
     */
    record Start(String command, boolean serves, Optional<String> missing) {
        Start(String command, boolean serves) {
            this(command, serves, Optional.empty());
        }
    }

    PythonProject(ProjectFiles files) {
        this.files = files;
        sources = files.pythonFiles().stream()
                .sorted(Comparator.comparing(path -> !USUAL_NAMES.contains(path.replaceFirst(".*/", ""))))
                .toList();
    }

    boolean exists() {
        return !sources.isEmpty();
    }

    /** Returns the most exact list of packages. A {@code pyproject.toml} with only the settings of tools is none. */
    Optional<String> requirements() {
        return Stream.of("uv.lock", "requirements.txt")
                .filter(files::has)
                .findFirst()
                .or(() -> Optional.of("pyproject.toml").filter(path -> contains(path, PROJECT_TABLE)))
                .or(() -> script().filter(path -> contains(path, INLINE_METADATA)));
    }

    /** Returns a list of packages in a form that only another installer reads. */
    Optional<String> foreignRequirements() {
        return Stream.of("poetry.lock", "Pipfile", "environment.yml", "setup.py")
                .filter(files::has)
                .findFirst();
    }

    /** Returns a warning for each setting that decides what is installed or run, and that the definition does not have. */
    List<String> unusedSettings() {
        var processes = OTHER_PROCESS
                .matcher(files.text("Procfile").orElse(""))
                .results()
                .map(process -> "The process '%s' of the Procfile is not run. Add a definition for it."
                        .formatted(process.group(1)));
        var range = REQUIRES_PYTHON
                .matcher(files.text("pyproject.toml").orElse(""))
                .results()
                .filter(any -> requirements().equals(Optional.of("requirements.txt"))
                        && files.python().isEmpty())
                .map(found ->
                        "'pyproject.toml' asks for Python %s, which requirements.txt does not enforce. Set 'python.version'."
                                .formatted(found.group(1)));
        var system = Stream.of("Aptfile", "apt.txt")
                .filter(files::has)
                .map(
                        "The packages in '%s' are not installed. Install them on the agents, or use a Dockerfile."
                                ::formatted);
        return Stream.of(processes, range, system).flatMap(warnings -> warnings).toList();
    }

    Optional<Start> start() {
        return files.text("Procfile")
                .flatMap(text -> WEB_PROCESS.matcher(text).results().findFirst())
                .map(web -> new Start(web.group(1).strip(), true))
                .or(this::django)
                .or(() -> sources.stream()
                        .flatMap(path -> application(path).stream())
                        .findFirst())
                .or(() -> script().map(path -> new Start(python(path), contains(path, READS_PORT))));
    }

    private Optional<Start> django() {
        if (!files.has("manage.py") || !requires("django")) {
            return Optional.empty();
        }
        return sources.stream()
                .filter(path -> path.endsWith("/wsgi.py") && requires("gunicorn"))
                .findFirst()
                .map(path -> gunicorn(path, "application"))
                .or(() -> Optional.of(
                        new Start("exec python manage.py runserver --noreload %s:$PORT".formatted(HOST), true)));
    }

    private Optional<Start> application(String path) {
        var text = files.text(path).orElse("");
        var created = APPLICATION.matcher(text);
        if (created.find()) {
            return Optional.of(
                    created.group(2).equals("Flask") ? flask(path, created.group(1)) : uvicorn(path, created.group(1)));
        }
        if (FLASK_FACTORY.matcher(text).find()) {
            return Optional.of(flask(path, "create_app()"));
        }
        return Optional.of(new Start(
                        "exec python -m streamlit run %s --server.headless true --server.address %s --server.port $PORT"
                                .formatted(path, HOST),
                        true))
                .filter(any -> STREAMLIT.matcher(text).find());
    }

    private Start flask(String path, String object) {
        return requires("gunicorn")
                ? gunicorn(path, object)
                : new Start(
                        "%s flask --app %s run --host %s --port $PORT"
                                .formatted(runModule(path), target(path, object), HOST),
                        true);
    }

    private static Start gunicorn(String path, String object) {
        return new Start("%s gunicorn --bind %s:$PORT %s".formatted(runModule(path), HOST, target(path, object)), true);
    }

    private Start uvicorn(String path, String object) {
        return new Start(
                "%s uvicorn %s --host %s --port $PORT".formatted(runModule(path), target(path, object), HOST),
                true,
                Optional.of("uvicorn")
                        .filter(name -> !requires(name) && !requires("\\w+\\[(?:standard|all)[\\w,-]*]")));
    }

    /** Prefers a script that says it is one to the only file there is. */
    private Optional<String> script() {
        var top = sources.stream().filter(path -> !path.contains("/")).toList();
        return top.stream()
                .filter(path -> USUAL_NAMES.contains(path) || contains(path, MAIN_GUARD))
                .findFirst()
                .or(() -> top.stream().filter(path -> top.size() == 1).findFirst())
                .or(() -> sources.stream()
                        .filter(path -> path.endsWith("/__main__.py"))
                        .findFirst());
    }

    private static String python(String path) {
        return path.contains("/") ? runModule(path) + " " + module(path) : "exec python " + path;
    }

    private static String runModule(String path) {
        return (path.startsWith("src/") ? "PYTHONPATH=src " : "") + "exec python -m";
    }

    private static String target(String path, String object) {
        var target = module(path) + ":" + object;
        return object.endsWith(")") ? "'" + target + "'" : target;
    }

    private static String module(String path) {
        return path.replaceFirst("^src/", "")
                .replaceFirst("(/__init__|/__main__)?\\.py$", "")
                .replace('/', '.');
    }

    private boolean requires(String name) {
        var mention =
                Pattern.compile("(?im)(?:^(?:#\\s+)?[\\w =\\[]*[\"']|[\"'],\\s*[\"']|^\\s*)" + name + "(?![\\w.-])");
        return requirements().filter(path -> contains(path, mention)).isPresent();
    }

    private boolean contains(String path, Pattern pattern) {
        return files.text(path).filter(text -> pattern.matcher(text).find()).isPresent();
    }
}
