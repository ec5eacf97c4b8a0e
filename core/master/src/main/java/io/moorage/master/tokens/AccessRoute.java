package io.moorage.master.tokens;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TokenScope;
import io.moorage.engine.state.Sight;
import io.moorage.master.identity.Action;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Gate;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.AgentLinkApi;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Who asks, and what they may see and do on agents. Agents ask on behalf of those who call at their own ports, so that the master's tokens,
 * credentials and lists hold there, too.
 */
public record AccessRoute(MasterLoop loop, Authority authority, Gate gate) implements Feature {
    /** What lists speak of by its path. */
    private static final List<String> PATHS =
            List.of("/containers", "/monitor/statistics", "/metrics", "/metrics/snapshot", "/flags", "/logging/toggle");

    private static final List<String> FILTERED = List.of("/containers", "/monitor/statistics");

    @Override
    public void mount(Routes routes) {
        routes.add(AgentLinkApi.GET_ACCESS, this::handle);
    }

    private void handle(RoutingContext context) {
        var caller = Caller.of(context);
        var sight = authority.sight(caller);
        boolean all = sight == Sight.ALL;
        if (caller.scope().equals(Optional.of(TokenScope.MONITORING))) {
            var rights = all ? List.of("only-metrics") : List.<String>of();
            var none = Optional.of(List.<String>of());
            Answers.json(context, 200, new AgentLinkApi.Access(rights, caller.principal(), none, none, none));
            return;
        }
        var access = new AgentLinkApi.Access(
                rights(caller, sight),
                caller.principal(),
                all ? Optional.empty() : Optional.of(ids(id -> sees(sight, id))),
                all ? Optional.empty() : Optional.of(reservedRoles(sight)),
                all && authority.allSandboxes(caller)
                        ? Optional.empty()
                        : Optional.of(ids(id -> sees(sight, id) && authority.sandbox(caller, id))));
        Answers.json(context, 200, access);
    }

    private List<String> rights(Caller caller, Sight sight) {
        var rights = new ArrayList<String>();
        PATHS.stream().filter(path -> authority.reads(caller, path)).forEach(rights::add);
        // These show each what is theirs, so whom a token confines to roles may read them, too.
        FILTERED.stream()
                .filter(path -> !rights.contains(path) && authority.readsOwn(caller, path))
                .forEach(rights::add);
        if (!sight.flags()) {
            rights.remove("/flags");
        }
        if (authority.allows(caller, Action.ACCESS_MESOS_LOG, Optional.empty())) {
            rights.add("log");
        }
        if (gate.mayChange(caller) && authority.allows(caller, Action.SET_LOG_LEVEL, Optional.empty())) {
            rights.add("log-level");
        }
        return rights;
    }

    private boolean sees(Sight sight, FrameworkId id) {
        return loop.published()
                .state()
                .decided()
                .framework(id)
                .filter(known -> sight.framework(known.info()) && sight.tasks(known.info()))
                .isPresent();
    }

    private List<String> reservedRoles(Sight sight) {
        var state = loop.published().state();
        var resources = new ArrayList<Resources>();
        state.agents().forEach(agent -> resources.add(agent.info().resources()));
        state.decided().agents().values().forEach(agent -> resources.add(agent.converted()));
        return resources.stream()
                .flatMap(some -> some.special().stream())
                .flatMap(resource -> resource.kind().reservations().stream())
                .map(reservation -> reservation.role())
                .distinct()
                .filter(sight::role)
                .map(Role::value)
                .sorted()
                .toList();
    }

    private List<String> ids(Predicate<FrameworkId> wanted) {
        return loop.published().state().decided().frameworks().keySet().stream()
                .filter(wanted)
                .map(FrameworkId::value)
                .sorted()
                .toList();
    }
}
