package io.moorage.cli.volumes;

import io.moorage.cli.agents.AgentResources;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "volume",
        description = "List, restore, create, resize and destroy persistent volumes.",
        footer = {
            "",
            "list                    show every volume with its owner and size",
            "restore SOURCE [APP]    give a kept volume, or all of a removed app, to an app or pod of its role",
            "destroy SOURCE          delete a kept or unowned volume, or all of a removed workload",
            "create AGENT ROLE ID    create a volume from the role's reserved disk: --size MIB --path data",
            "grow AGENT ROLE ID      add reserved disk to a volume: --by MIB",
            "shrink AGENT ROLE ID    return part of a volume to the reservation: --by MIB",
            "destroy AGENT ROLE ID   delete a volume and all its data"
        })
public final class VolumeVerb extends AskingVerb {
    enum Action {
        list,
        restore,
        create,
        grow,
        shrink,
        destroy
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.create;

    @Parameters(
            index = "1..*",
            paramLabel = "ARGUMENT",
            description = "see below; AGENT is an agent ID, ID suffix (A1) or hostname")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--size", paramLabel = "MIB", description = "for create: volume size")
    private Optional<Double> size = Optional.empty();

    @Option(names = "--by", paramLabel = "MIB", description = "for grow and shrink: amount to add or remove")
    private Optional<Double> by = Optional.empty();

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "for create: path of the volume in the task sandbox (default: ${DEFAULT-VALUE})")
    private String path = "data";

    public VolumeVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        int count = arguments.size();
        if (action == Action.list && count == 0) {
            new VolumeCommands(this, master()).list();
        } else if (action == Action.restore && (count == 1 || count == 2)) {
            new VolumeCommands(this, master())
                    .restore(arguments.getFirst(), arguments.stream().skip(1).findFirst());
        } else if (action == Action.destroy && count == 1) {
            new VolumeCommands(this, master()).destroy(arguments.getFirst());
        } else if (action != Action.list && action != Action.restore && count == 3) {
            convert(arguments.get(0), arguments.get(1), arguments.get(2));
        } else {
            throw FailedException.usage(
                    "Invalid arguments for 'moor volume %s'.".formatted(action),
                    switch (action) {
                        case list -> "It takes no arguments.";
                        case restore -> "Specify SOURCE [APP].";
                        case destroy -> "Specify SOURCE, or AGENT ROLE ID.";
                        case create, grow, shrink -> "Specify AGENT ROLE ID.";
                    },
                    "Run 'moor volume --help' for usage.");
        }
        return ExitCode.OK;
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
        } else {
            boolean grows = action == Action.grow;
            answer(has.resize(role, volume, grows, by()).json());
            say("%s volume '%s' by %s MiB.".formatted(grows ? "Grew" : "Shrank", volume, Words.number(by())));
        }
    }

    private double size() {
        return size.orElseThrow(() -> wrong("--size is required.", "--size"));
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
