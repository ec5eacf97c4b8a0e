package io.moorage.cli.agents;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.volumes.named.VolumeNotes;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.AgentApi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Decides something of an agent that needs no more words. */
public abstract class AgentOrderVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "AGENT", description = "agent ID, ID suffix (A1) or hostname")
    private String agent = "";

    private final Operation<Empty, Empty> operation;

    AgentOrderVerb(Surroundings surroundings, Operation<Empty, Empty> operation) {
        super(surroundings);
        this.operation = operation;
    }

    /** What is so now. */
    abstract String done(String name);

    /** Runs before the request, and may reject it. */
    void check(String id, String name) {}

    @Override
    protected ExitCode run() {
        var agents = new Agents(master());
        String id = agents.find(agent);
        var name = agents.names().apply(id);
        check(id, name);
        answer(agents.decide(id, operation, new Empty()).json());
        say(done(name));
        return ExitCode.OK;
    }

    @Command(name = "deactivate", description = "Stop offering an agent's resources; its tasks keep running.")
    public static final class Deactivate extends AgentOrderVerb {
        public Deactivate(Surroundings surroundings) {
            super(surroundings, AgentApi.DEACTIVATE_AGENT);
        }

        @Override
        String done(String name) {
            return "Deactivated agent '%s'. To undo: moor reactivate %s".formatted(name, name);
        }
    }

    @Command(name = "reactivate", description = "Resume offers from a deactivated or drained agent.")
    public static final class Reactivate extends AgentOrderVerb {
        public Reactivate(Surroundings surroundings) {
            super(surroundings, AgentApi.REACTIVATE_AGENT);
        }

        @Override
        String done(String name) {
            return "Reactivated agent '%s'.".formatted(name);
        }
    }

    @Command(
            name = "mark-gone",
            description = "Permanently remove an agent with its tasks, reservations and volumes.",
            footer = {
                "",
                "This cannot be undone. If the agent reconnects, it kills its tasks and exits.",
                "Its named volumes recover on other agents from their snapshots. To keep their latest writes, drain it first."
            })
    public static final class MarkGone extends AgentOrderVerb {
        @Mixin
        private VolumeLossWarning volumes = new VolumeLossWarning();

        public MarkGone(Surroundings surroundings) {
            super(surroundings, AgentApi.MARK_AGENT_GONE);
        }

        @Override
        void check(String id, String name) {
            volumes.confirm(this, master(), id, name, VolumeNotes.afterLossOf(this, master(), id));
        }

        @Override
        String done(String name) {
            return "Marked agent '%s' as gone.".formatted(name);
        }
    }
}
