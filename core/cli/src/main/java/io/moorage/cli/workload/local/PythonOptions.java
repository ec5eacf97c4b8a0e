package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workload.definition.NativeSyntax;
import io.moorage.cli.workload.prepare.Preparations;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.spec.PythonSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags of {@code moor batch run} for a Python environment. */
final class PythonOptions {
    @Option(
            names = "--python",
            paramLabel = "FILE",
            description = "install the packages of a requirements file, pyproject.toml, uv.lock or script")
    private Optional<String> requirements = Optional.empty();

    @Option(names = "--python-extra", paramLabel = "NAME", description = "also install this extra of the project")
    private List<String> extras = new ArrayList<>();

    @Option(
            names = "--python-version",
            paramLabel = "VERSION",
            description = "use this Python of the agents, such as 3.12")
    private Optional<String> version = Optional.empty();

    /**
     * Adds the resolved environment to a job that has its ID and command.
     *
     * @param earlier the environment of the job's first run, which a retry keeps; missing if there is none
     */
    void addTo(ObjectNode job, JsonNode earlier, Verb verb, MasterClient master) throws InterruptedException {
        if (requirements.isEmpty() && extras.isEmpty() && version.isEmpty()) {
            return;
        }
        if (requirements.filter(String::isBlank).isPresent() || job.has("image")) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor batch run'.",
                    "--python needs a file, and cannot be combined with --image.",
                    "Example: --workdir . --python requirements.txt -- python train.py");
        }
        var python = job.putObject(PythonSpec.NAME);
        requirements.ifPresent(file -> python.put("requirements", file));
        extras.forEach(extra -> python.withArrayProperty("extras").add(extra));
        version.ifPresent(text -> python.put("version", text));
        if (earlier.has("lock")) {
            python.setAll(earlier.<ObjectNode>deepCopy().retain("source", "lock"));
        }
        // A file name without a directory makes paths relative to the current one.
        var definition = NativeSyntax.typed(job, "moor batch run", new SourceMap());
        Preparations.ofCommand(verb, master, new PreparationJobs(verb, master)).resolve(List.of(definition));
    }
}
