package io.moorage.engine.command.time;

import io.moorage.api.AgentId;
import io.moorage.engine.change.DurableChange.FrameworkDisconnected;
import io.moorage.engine.change.LiveChange.EpochStarted;
import io.moorage.engine.command.Command.BeginEpoch;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.DecidedFramework;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;

/** Begins a leadership: every admitted agent is awaited, and every framework has its time to return from now on. */
public final class BeginEpochHandler implements Handler<BeginEpoch> {
    @Override
    public Result handle(View view, BeginEpoch command, Instant now) {
        var draft = new Result.Draft();
        var awaited = new LinkedHashMap<AgentId, Instant>();
        var until = now.plus(view.config().agentReregisterTimeout());
        for (var agent : view.decided().agents().values()) {
            if (agent.standing() == Standing.ADMITTED) {
                awaited.put(agent.id(), until);
            }
        }
        draft.change(new EpochStarted(command.epoch(), awaited));
        restartFailoverTimeouts(view, draft, now);
        ClockSteps.restartFutureDrains(view, draft, now);
        return draft.build();
    }

    public static void restartFailoverTimeouts(View view, Result.Draft draft, Instant now) {
        for (var framework : view.decided().frameworks().values()) {
            if (framework.tornDownAt().isEmpty() && !view.connected(framework.id())) {
                draft.change(new FrameworkDisconnected(framework.id(), now.plus(timeToReturn(view, framework))));
            }
        }
    }

    /**
     * While nobody led nobody could return, so the whole time is given again; and also a framework that wanted none has that of
     * the agents, for it was not the one that left. (Mesos forgets the deadline with its master: MESOS-4659.)
     */
    private static Duration timeToReturn(View view, DecidedFramework framework) {
        var own = framework.info().failoverTimeout();
        var agents = view.config().agentReregisterTimeout();
        return own.compareTo(agents) > 0 ? own : agents;
    }
}
