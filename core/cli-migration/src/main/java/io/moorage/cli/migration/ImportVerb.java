package io.moorage.cli.migration;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.FlagUnits;
import io.moorage.cli.migration.cutover.Direction;
import io.moorage.cli.migration.cutover.JobMove;
import io.moorage.cli.migration.cutover.Marathon;
import io.moorage.cli.migration.cutover.Move;
import io.moorage.cli.migration.cutover.ServiceMove;
import io.moorage.cli.migration.cutover.SwitchCommand;
import io.moorage.cli.migration.cutover.Target;
import io.moorage.cli.migration.plan.Origin;
import io.moorage.cli.migration.source.Api;
import io.moorage.cli.migration.source.HttpSource;
import io.moorage.cli.migration.source.SavedResponses;
import io.moorage.cli.migration.source.SourceAccess;
import io.moorage.cli.migration.source.ThisCluster;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "import",
        description = "Import a Mesos site, and move its workloads here.",
        footer = {
            "",
            "--mesos, --marathon, --chronos    report what can move; add --apply to create it stopped",
            "cutover ID                        move an app, pod, group or job here; write job:NAME if IDs collide",
            "undo ID                           move it back",
            "",
            "Credentials: MOOR_IMPORT_MARATHON_USER=NAME:PASSWORD or MOOR_IMPORT_MARATHON_TOKEN; also MESOS and CHRONOS.",
            "Every command can be repeated after an interruption."
        })
public final class ImportVerb extends AskingVerb {
    private static final String SOURCE = "URL|DIR";

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "cutover or undo")
    private Optional<Direction> direction = Optional.empty();

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "the workload to move")
    private Optional<String> id = Optional.empty();

    @Option(names = "--mesos", paramLabel = SOURCE, description = "a Mesos master, or its saved responses")
    private Optional<String> mesos = Optional.empty();

    @Option(names = "--marathon", paramLabel = SOURCE, description = "Marathon, or its saved responses")
    private Optional<String> marathon = Optional.empty();

    @Option(names = "--chronos", paramLabel = SOURCE, description = "Chronos, or its saved responses")
    private Optional<String> chronos = Optional.empty();

    @Option(names = "--ca", paramLabel = "FILE", description = "PEM certificates to trust for the sources")
    private Optional<Path> authorities = Optional.empty();

    @Option(names = "--save", paramLabel = "DIR", description = "save the sources' responses")
    private Optional<Path> save = Optional.empty();

    @Option(names = "--apply", description = "create the definitions, stopped and suspended")
    private boolean apply;

    @Option(
            names = "--switch",
            paramLabel = "COMMAND",
            description = "for services: a shell command that moves traffic to $MOOR_IMPORT_ENDPOINTS")
    private Optional<String> switchCommand = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "limit of each wait (default: 5m)")
    private int timeoutSeconds = 300;

    @Option(names = "--force", description = "override a deployment in progress in Marathon")
    private boolean force;

    @Option(names = "--host-paths-ready", description = "move a service although it writes to paths of its host")
    private boolean hostPathsReady;

    private final List<HttpSource> opened = new ArrayList<>();

    public ImportVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        try {
            return direction.isPresent() ? move(direction.get()) : report();
        } finally {
            opened.forEach(HttpSource::close);
        }
    }

    private ExitCode report() {
        require(Stream.of(mesos, marathon, chronos).anyMatch(Optional::isPresent), "Specify at least one source.");
        require(
                switchCommand.isEmpty() && !force && !hostPathsReady,
                "--switch, --force and --host-paths-ready belong to cutover and undo.");
        return new ImportRun(this, source("mesos", mesos), source("marathon", marathon), source("chronos", chronos))
                .run(apply, save);
    }

    private Optional<Api> source(String system, Optional<String> given) {
        return given.map(text -> !text.isEmpty() && new File(text).isDirectory()
                ? new SavedResponses(Path.of(text))
                : open(text, access(system)));
    }

    private ExitCode move(Direction towards) throws InterruptedException {
        require(id.filter(text -> !text.isBlank()).isPresent(), "Specify the ID of an app, pod, group or job.");
        require(!apply && save.isEmpty(), "--apply and --save do not belong to cutover or undo.");
        require(timeoutSeconds > 0, "--timeout must be positive.");
        var move = new Move(this, towards, Duration.ofSeconds(timeoutSeconds));
        var here = new ThisCluster(master());
        var moved = switch (Target.find(here, id.orElseThrow())) {
            case Target.Services services -> {
                require(
                        switchCommand.isPresent(),
                        "A service needs --switch. If it gets no traffic, use --switch true.");
                var old = server("marathon", marathon, services.origins());
                var traffic = new SwitchCommand(switchCommand.orElseThrow(), move);
                yield new ServiceMove(move, new Marathon(old, force), new Marathon(here, true), traffic)
                        .run(services, hostPathsReady);
            }
            case Target.Job job -> {
                require(switchCommand.isEmpty(), "A job has no traffic, so it takes no --switch.");
                yield new JobMove(move, server("chronos", chronos, List.of(job.origin())), here).run(job.name());
            }
        };
        answer(move.result(moved));
        return ExitCode.OK;
    }

    /** Credentials go only to an address that the operator typed, because other users can edit a definition. */
    private Api server(String system, Optional<String> given, List<Origin> origins) {
        var access = access(system);
        var recorded = origins.stream().map(Origin::source).distinct().toList();
        require(
                given.isPresent()
                        || (access.authorization().isEmpty()
                                && recorded.size() == 1
                                && !recorded.contains(SavedResponses.ADDRESS)),
                "Specify --%s URL. It is required with credentials, and after an import from saved responses."
                        .formatted(system));
        return open(given.orElseGet(recorded::getFirst), access);
    }

    private SourceAccess access(String system) {
        return new SourceAccess(system, invocation(), authorities);
    }

    private Api open(String url, SourceAccess access) {
        opened.add(new HttpSource(url, access));
        return opened.getLast();
    }

    private static void require(boolean condition, String why) {
        if (!condition) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor import'.", why, "Run 'moor import --help' for usage.");
        }
    }
}
