package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.workload.format.Field;
import io.moorage.workload.json.Cursor;
import java.util.List;
import java.util.Optional;

/**
 * The field {@code python}. Clients resolve {@code requirements} before they submit a definition, and add the result.
 *
 * @param requirements the file's name, as the user gave it
 */
@Experimental
public record PythonSpec(Optional<String> requirements, List<String> extras, PythonEnvironment environment) {
    public static final String NAME = "python";

    private static final int EXTRAS_MAX = 64;
    private static final int PATH_LENGTH_MAX = 4096;

    static final Field FIELD = Field.object(
                    NAME,
                    "The Python packages of a task without an image. Each agent installs them once, into a read-only virtual environment that is first on PATH.",
                    Field.text(
                            "requirements",
                            PATH_LENGTH_MAX,
                            "A requirements file, pyproject.toml, uv.lock, or script with inline metadata, relative to the definition's file."),
                    Field.text("extras", "The optional dependencies of a pyproject.toml or uv.lock to install too.")
                            .list(EXTRAS_MAX),
                    Field.text(
                            "version",
                            "The Python that agents must have, such as \"3.12\". If omitted, it is the first suitable one on PATH."),
                    Field.text("source", "Set by the client: the bundle with the requirements and local packages."),
                    Field.text("lock", "Set by the client: the bundle with the resolved versions."))
            .shortFor("requirements");

    public PythonSpec {
        extras = List.copyOf(extras);
    }

    static Optional<PythonSpec> read(Cursor task, boolean hasImage) {
        if (task.has(NAME) && hasImage) {
            task.invalidAt(
                    NAME, "Cannot be combined with an image. Install the packages in the image, or remove the image.");
        }
        return task.object(NAME).map(PythonSpec::readFields);
    }

    private static PythonSpec readFields(Cursor python) {
        var requirements = python.text("requirements", PATH_LENGTH_MAX);
        var extras = python.texts("extras", EXTRAS_MAX, Cursor.NAME_LENGTH_MAX);
        var version = python.text("version", Cursor.NAME_LENGTH_MAX);
        if (!version.stream().allMatch(PythonEnvironment::isVersion)) {
            python.invalidAt("version", "Must be a version of Python 3 in quotes, such as \"3.12\".");
        }
        if (!extras.stream().allMatch(extra -> extra.matches("[A-Za-z0-9][\\w.-]*"))) {
            python.invalidAt("extras", "Each name must consist of letters, digits, '.', '_' and '-'.");
        } else if (!extras.isEmpty() && requirements.isEmpty()) {
            python.invalidAt("extras", "Needs 'requirements'.");
        }
        var environment = new PythonEnvironment(version, bundle(python, "source"), bundle(python, "lock"));
        if (requirements.isPresent() && !python.has("lock")) {
            python.invalidAt(
                    "requirements",
                    "Is not resolved. Submit the definition with 'moor run' or the Python client, which read the file.");
        }
        python.rejectUnknown();
        return new PythonSpec(requirements, extras, environment);
    }

    private static Optional<String> bundle(Cursor python, String field) {
        var id = python.text(field, Cursor.NAME_LENGTH_MAX);
        if (!id.stream().allMatch(BundleManifest::isId)) {
            python.invalidAt(field, "Must be the ID of a bundle. Remove it, and the client sets it.");
        }
        return id;
    }

    void write(ObjectNode task) {
        var python = task.putObject(NAME);
        requirements.ifPresent(file -> python.put("requirements", file));
        extras.forEach(extra -> python.withArrayProperty("extras").add(extra));
        environment.version().ifPresent(version -> python.put("version", version));
        environment.source().ifPresent(id -> python.put("source", id));
        environment.lock().ifPresent(id -> python.put("lock", id));
    }
}
