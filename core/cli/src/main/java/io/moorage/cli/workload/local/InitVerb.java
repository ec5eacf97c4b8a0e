package io.moorage.cli.workload.local;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.TextResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        description =
                "Write moorage.yaml for the project in this directory, from its Dockerfile or Python files. With KIND, print a commented sample instead.",
        footer = {
            "",
            "Examples:",
            "  moor init && moor run moorage.yaml",
            "  moor init service web > web.yaml && moor run web.yaml"
        })
public final class InitVerb extends Verb {
    private static final String FILE = "moorage.yaml";

    /** The kinds of definitions, with the names that their frameworks accept. */
    enum Kind {
        service(
                "my-service",
                "(?=.{1,128}$)(?!(.*/)?(restart|tasks|versions)$)/?(" + Kind.SEGMENT + "/)*" + Kind.SEGMENT,
                "up to 128 lowercase letters and digits, with '-', '.' or '/' between them; "
                        + "'restart', 'tasks' and 'versions' are reserved"),
        cron(
                "my-cron-job",
                "(?! |\\.\\.?$)[A-Za-z0-9_.# -]{1,128}(?<! )",
                "up to 128 letters, digits, inner spaces and the characters _ . # -"),
        batch("my-batch-job", Kind.JOB_NAME, Kind.JOB_RULE),
        job("my-job", Kind.JOB_NAME, Kind.JOB_RULE),
        workflow("my-workflow", Kind.JOB_NAME, Kind.JOB_RULE);

        private static final String JOB_NAME = "[A-Za-z0-9][A-Za-z0-9_-]{0,63}";
        private static final String JOB_RULE = "up to 64 letters, digits, '_' and '-', starting with a letter or digit";

        private static final String SEGMENT = "[a-z0-9]+((-+|\\.)[a-z0-9]+)*";

        private final String defaultName;
        private final String namePattern;
        private final String nameRule;

        Kind(String defaultName, String namePattern, String nameRule) {
            this.defaultName = defaultName;
            this.namePattern = namePattern;
            this.nameRule = nameRule;
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "KIND",
            description =
                    "one of ${COMPLETION-CANDIDATES}; 'cron' is a job with a schedule, and 'batch' is the same as 'job'")
    private Optional<Kind> sampleKind = Optional.empty();

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "name of the service or job")
    private Optional<String> name = Optional.empty();

    @Option(names = "--project", paramLabel = "DIR", description = "the project's directory (default: the current one)")
    private Optional<Path> project = Optional.empty();

    public InitVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (sampleKind.isPresent() && project.isPresent()) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor init'.",
                    "--project cannot be combined with a KIND.",
                    "Run 'moor init --help' for usage.");
        }
        sampleKind.ifPresentOrElse(this::printSample, () -> writeDefinition(project.orElse(Path.of(""))));
        return ExitCode.OK;
    }

    private void writeDefinition(Path directory) {
        var file = directory.resolve(FILE);
        var failure = "Cannot create '%s'.".formatted(file);
        if (!Files.isDirectory(directory)) {
            throw FailedException.usage(failure, "Its directory does not exist.", "Correct --project.");
        }
        try {
            // A shell has already created an empty file for "moor init > moorage.yaml".
            if (Files.exists(file) && Files.size(file) > 0) {
                throw FailedException.refused(
                        failure,
                        "It exists already.",
                        "Run it with 'moor run %s', or delete it first.".formatted(file));
            }
            var definition = new ProjectDefinition(new ProjectFiles(directory.toRealPath()));
            Files.writeString(file, definition.yaml());
            print(definition.kind(), definition.name(), definition.yaml());
            definition.warnings().forEach(this::warn);
            note("Wrote %1$s. Check it, and run 'moor run %1$s'.".formatted(file));
        } catch (IOException e) {
            throw FailedException.refused(failure, e.toString(), "Check the directory's permissions.");
        }
    }

    private void printSample(Kind kind) {
        String chosen = name.orElse(kind.defaultName);
        if (!chosen.matches(kind.namePattern)) {
            throw FailedException.usage(
                    "Cannot create a %s definition named '%s'.".formatted(kind, chosen),
                    "The name must have %s.".formatted(kind.nameRule),
                    "Use a name such as '%s'.".formatted(kind.defaultName));
        }
        var sample = kind == Kind.batch ? Kind.job : kind;
        String yaml = TextResource.read("init/" + sample + ".yaml").replace("{{name}}", chosen);
        print(kind.name(), chosen, yaml);
    }

    private void print(String kind, String id, String yaml) {
        answer(Json.object().put("kind", kind).put("name", id).put("yaml", yaml));
        say(yaml.stripTrailing());
    }
}
