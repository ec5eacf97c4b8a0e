package io.moorage.cli.agents;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.AgentApi;
import io.moorage.protocol.api.LossRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Decides something of an agent that needs no more words. */
public abstract class AgentOrderVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "AGENT", description = "agent ID, ID suffix (A1) or hostname")
    private String agent = "";

    AgentOrderVerb(Invocation invocation) {
        super(invocation);
    }

    /** What is so now. */
    abstract String done(String name);

    abstract Answer send(Agents agents, String id);

    @Override
    protected ExitCode run() {
        var agents = new Agents(master());
        String id = agents.find(agent);
        var name = agents.names().apply(id);
        answer(send(agents, id).json());
        say(done(name));
        return ExitCode.OK;
    }

    @Command(name = "deactivate", description = "Stop offering an agent's resources; its tasks keep running.")
    public static final class Deactivate extends AgentOrderVerb {
        public Deactivate(Invocation invocation) {
            super(invocation);
        }

        @Override
        Answer send(Agents agents, String id) {
            return agents.decide(id, AgentApi.DEACTIVATE_AGENT, new Empty());
        }

        @Override
        String done(String name) {
            return "Deactivated agent '%s'. To undo: moor reactivate %s".formatted(name, name);
        }
    }

    @Command(name = "reactivate", description = "Resume offers from a deactivated or drained agent.")
    public static final class Reactivate extends AgentOrderVerb {
        public Reactivate(Invocation invocation) {
            super(invocation);
        }

        @Override
        Answer send(Agents agents, String id) {
            return agents.decide(id, AgentApi.REACTIVATE_AGENT, new Empty());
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
    public static final class MarkGone extends AgentOrderVerb implements LossConfirmation.Flag {
        @Option(names = "--yes", description = LossConfirmation.YES)
        private boolean yes;

        private String freed = "";

        public MarkGone(Invocation invocation) {
            super(invocation);
        }

        @Override
        public boolean givesUpData() {
            return yes;
        }

        @Override
        Answer send(Agents agents, String id) {
            freed = agents.clusterResourcesOf(id);
            return agents.giveUp(this, id, AgentApi.MARK_AGENT_GONE, LossRequest::new);
        }

        @Override
        String done(String name) {
            return "Marked agent '%s' as gone.".formatted(name)
                    + (freed.isEmpty() ? "" : " Freed %s. Make sure that its tasks have stopped.".formatted(freed));
        }
    }
}
