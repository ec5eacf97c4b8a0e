package io.moorage.cli.workload.definition;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.TextResource;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        description = "Print a commented YAML definition that 'moor run' accepts unchanged.",
        footer = {"", "Example: moor init service web > web.yaml && moor run web.yaml"})
public final class InitVerb extends Verb {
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
            paramLabel = "KIND",
            description =
                    "one of ${COMPLETION-CANDIDATES}; 'cron' is a job with a schedule, and 'batch' is the same as 'job'")
    private Kind kind = Kind.service;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "name of the service or job")
    private Optional<String> name = Optional.empty();

    @Option(names = "--older", description = "print the older syntax, for a master before release 0.5")
    private boolean older;

    public InitVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        String chosen = name.orElse(kind.defaultName);
        if (!chosen.matches(kind.namePattern)) {
            throw FailedException.usage(
                    "Cannot create a %s definition named '%s'.".formatted(kind, chosen),
                    "The name must have %s.".formatted(kind.nameRule),
                    "Use a name such as '%s'.".formatted(kind.defaultName));
        }
        if (older && kind == Kind.workflow) {
            throw FailedException.usage(
                    "Cannot create a workflow definition.",
                    "It has no sample in the older syntax.",
                    "Leave out --older.");
        }
        var sample = kind == Kind.batch || kind == Kind.job ? (older ? "batch" : "job") : kind.name();
        String yaml = TextResource.read("init/" + (older ? "older/" : "") + sample + ".yaml")
                .replace("{{name}}", chosen);
        answer(Json.object().put("kind", kind.name()).put("name", chosen).put("yaml", yaml));
        say(yaml.stripTrailing());
        return ExitCode.OK;
    }
}
