package io.moorage.engine.command.frameworks;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.engine.change.DurableChange.FrameworkDisconnected;
import io.moorage.engine.change.LiveChange.FrameworkDropped;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** What handlers ask of frameworks, above all of those that speak over streams of their own. */
public final class Frameworks {
    private Frameworks() {}

    /** The framework that the incarnation speaks for. Empty for an older incarnation: what it says is void. */
    static Optional<LiveFramework> connected(View view, Incarnation incarnation) {
        return view.live().frameworks().values().stream()
                .filter(framework -> framework.incarnation().equals(Optional.of(incarnation)))
                .filter(framework -> ofNoPlugin(view, framework.id()))
                .findFirst();
    }

    static Optional<LiveFramework> connected(View view, FrameworkId id, Incarnation incarnation) {
        return view.live()
                .framework(id)
                .filter(framework -> framework.incarnation().equals(Optional.of(incarnation)))
                .filter(framework -> ofNoPlugin(view, framework.id()));
    }

    private static boolean ofNoPlugin(View view, FrameworkId id) {
        return view.framework(id)
                .filter(framework -> framework.plugin().isEmpty())
                .isPresent();
    }

    /** Its offers are free again and its failover time runs. */
    public static Result.Outcome disconnect(View view, LiveFramework framework, Instant now) {
        var draft = new Result.Draft();
        Rescinds.silently(view, draft, framework.id());
        return draft.change(new FrameworkDropped(framework.id()))
                .change(new FrameworkDisconnected(
                        framework.id(), now.plus(framework.info().failoverTimeout())))
                .build();
    }

    /** Agents with tasks of the framework, which has just come back, tell it at once what it has not acknowledged. */
    public static void hearUpdates(View view, Result.Draft draft, FrameworkId id) {
        view.live().framework(id).stream()
                .flatMap(framework -> framework.tasks().values().stream())
                .distinct()
                .sorted(Comparator.comparing(AgentId::value))
                .flatMap(agentId -> view.agent(agentId).stream())
                .filter(LiveAgent::connected)
                .forEach(agent -> draft.effect(new SendToAgent(agent.session(), new ToAgent.RepeatUpdates(id))));
    }

    /** The next number that no framework has, not even one that chose its id itself. */
    public static FrameworkId freshId(View view) {
        long number = view.decided().nextFrameworkNumber();
        var id = view.frameworkId(number);
        while (view.decided().framework(id).isPresent()) {
            id = view.frameworkId(++number);
        }
        return id;
    }
}
