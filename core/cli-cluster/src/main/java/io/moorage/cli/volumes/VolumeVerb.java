package io.moorage.cli.volumes;

import io.moorage.cli.agents.AgentResources;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.FlagUnits;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.named.NamedVolumeClient;
import io.moorage.cli.volumes.named.NamedVolumeCommands;
import io.moorage.cli.volumes.named.VolumeDownload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "volume",
        description = "List, create, snapshot, move, recover and destroy volumes.",
        footer = {
            "",
            "list                    show every volume with its owner and size",
            "",
            "Named volumes, by name or ID:",
            "describe NAME           show its state, use, problems and events",
            "create NAME             create one: --size 10GiB, or --from NAME[@SNAPSHOT]",
            "resize NAME             change its size: --size 20GiB",
            "snapshot NAME           take a snapshot now",
            "snapshots NAME          list its snapshots",
            "move NAME               move it with its workloads; --to its own agent cancels a move",
            "recover NAME            replace its data with a snapshot, such as after the loss of its host",
            "export NAME DIR         download its snapshots as a repository and password for restic",
            "destroy NAME            free its name, and delete its data and snapshots after 24 hours",
            "restore NAME            undo 'destroy', or make a volume of a kept copy; --as gives it another name",
            "delete ID               delete a destroyed volume, or with --copy-on and --generation a kept copy, at once",
            "",
            "Persistent volumes, which have no name:",
            "adopt SERVICE           turn its volumes into named ones, with a rolling restart and no copying",
            "restore SOURCE [ID]     give a kept volume, or all of a removed service, to a service of its role",
            "destroy SOURCE          destroy a kept or unowned volume, or all of a removed workload",
            "create AGENT ROLE ID    create a volume from the role's reserved disk: --size 1GiB --path data",
            "grow AGENT ROLE ID      add reserved disk to a volume: --by 1GiB",
            "shrink AGENT ROLE ID    return part of a volume to the reservation: --by 1GiB",
            "destroy AGENT ROLE ID   destroy a volume",
            "",
            "A removed service's persistent volumes are kept for 24 hours (on the masters: --set service.volume_retention=72h), and count toward its role's disk. A new service with its ID starts empty unless you restore them first.",
            "To rename a service, restore to another ID with the same role and volume paths. If that service is running, it restarts, and its own volumes are kept.",
            "Destroy kept volumes with 'destroy', because 'moor rm --purge' destroys the current ones if the service exists again. A volume 'without owner' never expires.",
            "However a persistent volume is destroyed, its data is listed for 24 hours as a destroyed named volume, which 'restore' and 'delete' accept."
        })
public final class VolumeVerb extends AskingVerb implements LossConfirmation.Flag {
    enum Action {
        list,
        restore,
        create,
        grow,
        shrink,
        destroy,
        delete,
        describe,
        resize,
        snapshot,
        snapshots,
        export,
        adopt,
        move,
        recover
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.create;

    @Parameters(
            index = "1..*",
            paramLabel = "ARGUMENT",
            description = "see below; AGENT is an agent ID, ID suffix (A1) or hostname")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            converter = FlagUnits.Mib.class,
            description = "for create and resize: volume size, such as 10GiB")
    private Optional<Double> size = Optional.empty();

    @Option(
            names = "--by",
            paramLabel = "SIZE",
            converter = FlagUnits.Mib.class,
            description = "for grow and shrink: amount to add or remove")
    private Optional<Double> by = Optional.empty();

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "for create: path of the volume in the task sandbox (default: ${DEFAULT-VALUE})")
    private String path = "data";

    @Mixin
    private NamedVolumeOptions named = new NamedVolumeOptions();

    public VolumeVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    public boolean givesUpData() {
        return named.yes || named.force;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        int count = arguments.size();
        named.misuse(count == 1 ? action.name() : "")
                .filter(any -> count > 0 || action == Action.list)
                .ifPresent(why -> {
                    throw invalid(why);
                });
        if (count == 1 && runNamed(arguments.getFirst())) {
            return ExitCode.OK;
        }
        if (action == Action.list && count == 0) {
            new VolumeCommands(this, master()).list(named.role);
        } else if (action == Action.restore && (count == 1 || count == 2)) {
            new VolumeCommands(this, master())
                    .restore(arguments.getFirst(), arguments.stream().skip(1).findFirst());
        } else if (action == Action.adopt && count == 1) {
            new AdoptCommand(this, named.timeLimit()).run(arguments.getFirst());
        } else if (action == Action.export && count == 2) {
            new VolumeDownload(
                            this,
                            new NamedVolumeClient(master(), arguments.getFirst(), named.role),
                            Path.of(arguments.get(1)))
                    .run();
        } else if (action == Action.destroy && count == 1) {
            new VolumeCommands(this, master()).destroy(arguments.getFirst());
        } else if (Set.of(Action.create, Action.grow, Action.shrink, Action.destroy)
                        .contains(action)
                && count == 3) {
            convert(arguments.get(0), arguments.get(1), arguments.get(2));
        } else {
            throw invalid(
                    switch (action) {
                        case list -> "It takes no arguments.";
                        case export -> "Specify NAME DIR.";
                        case adopt -> "Specify SERVICE.";
                        case restore -> "Specify SOURCE [ID]. For a named volume, specify NAME.";
                        case destroy -> "Specify SOURCE, or AGENT ROLE ID. For a named volume, specify NAME.";
                        case create -> "Specify AGENT ROLE ID. For a named volume, specify NAME.";
                        case grow, shrink -> "Specify AGENT ROLE ID. For a named volume, use 'resize NAME'.";
                        case describe, resize, snapshot, snapshots, move, recover -> "Specify NAME.";
                        case delete -> "Specify the ID of a destroyed volume, or NAME with --copy-on and --generation.";
                    });
        }
        return ExitCode.OK;
    }

    /** Returns false if the command is not for a named volume. */
    private boolean runNamed(String name) throws InterruptedException {
        if ((action == Action.destroy || action == Action.restore) && !isNamed(name)) {
            return false;
        }
        Supplier<NamedVolumeCommands> volume = () -> named.commands(this, name);
        switch (action) {
            case describe -> volume.get().describe();
            case create -> {
                var sizeMib =
                        size.isEmpty() && named.from.isPresent() ? Optional.<Long>empty() : Optional.of(wholeSize());
                volume.get().create(named.createRequest(sizeMib));
            }
            case resize -> volume.get().resize(wholeSize());
            case snapshot -> volume.get().snapshot();
            case snapshots -> volume.get().snapshots();
            case move -> volume.get().move(named.agent);
            case recover -> volume.get().recover(named::recoverRequest);
            case destroy -> volume.get().destroy();
            case restore -> volume.get().restore(named.restoreRequest());
            case delete -> volume.get().delete(named.deleteRequest());
            default -> {
                return false;
            }
        }
        return true;
    }

    /** A removed workload with persistent volumes can have the same name as a named volume. */
    private boolean isNamed(String name) {
        if (named.selectNamed()) {
            return true;
        }
        var found = new NamedVolumeClient(master(), name, named.role).find();
        if (found.isPresent() && new VolumeCommands(this, master()).selects(name)) {
            if (action == Action.destroy && found.get().volume().keptUntil().isPresent()) {
                return false;
            }
            throw FailedException.refused(
                    "Cannot %s '%s'.".formatted(action, name),
                    "It matches both a named volume and a persistent volume.",
                    "Specify an ID: %s for the named volume, or the other's from 'moor volume list'."
                            .formatted(found.get().volume().id()));
        }
        return found.isPresent();
    }

    private FailedException invalid(String why) {
        return FailedException.usage(
                "Invalid arguments for 'moor volume %s'.".formatted(action),
                why,
                "Run 'moor volume --help' for usage.");
    }

    private void convert(String agent, String role, String volume) {
        var agents = new Agents(master());
        String id = agents.find(agent);
        var has = new AgentResources(agents, id);
        if (action == Action.create) {
            answer(has.create(role, volume, size(), path).json());
            say("Agent '%s' now has volume '%s' for role '%s'.".formatted(id, volume, role));
        } else if (action == Action.destroy) {
            answer(has.destroy(role, volume).json());
            say("Destroyed volume '%s'.".formatted(volume));
            say(VolumeCommands.RETAINED);
        } else {
            boolean grows = action == Action.grow;
            answer(has.resize(role, volume, grows, by()).json());
            say("%s volume '%s' by %s MiB.".formatted(grows ? "Grew" : "Shrank", volume, Words.number(by())));
        }
    }

    private double size() {
        return size.orElseThrow(() -> wrong("--size is required.", "--size"));
    }

    private long wholeSize() {
        return (long) Math.ceil(size());
    }

    private double by() {
        return by.orElseThrow(() -> wrong("--by is required.", "--by"));
    }

    private FailedException wrong(String why, String option) {
        return FailedException.usage(
                "Invalid arguments for 'moor volume %s'.".formatted(action),
                why,
                "moor volume %s %s %s 500".formatted(action, String.join(" ", arguments), option));
    }
}
