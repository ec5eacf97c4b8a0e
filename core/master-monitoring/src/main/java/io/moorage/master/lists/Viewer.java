package io.moorage.master.lists;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.Sight;
import io.moorage.master.reclaim.Lending;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the caller of one request may see. It follows the rules of {@code VisibleStateApplier} without copying the state. */
public final class Viewer {
    private final ClusterState state;
    private final Sight sight;
    private final Map<Claimant, Boolean> visibleTasks = new HashMap<>();

    public Viewer(ClusterState state, Sight sight) {
        this.state = state;
        this.sight = sight;
    }

    /** Returns the unfiltered state. */
    ClusterState state() {
        return state;
    }

    Sight sight() {
        return sight;
    }

    boolean seesAll() {
        return sight.equals(Sight.ALL);
    }

    boolean seesTasks(FrameworkId framework, Role role) {
        return seesAll()
                || visibleTasks.computeIfAbsent(
                        new Claimant(framework, role), key -> sight.tasksInRole(state, framework, role));
    }

    Stream<DecidedFramework> frameworks() {
        return state.decided().frameworks().values().stream()
                .filter(framework -> sight.shares(framework) || sight.framework(framework.info()));
    }

    List<Role> roles(DecidedFramework framework) {
        return framework.info().roles().stream().filter(sight::owns).toList();
    }

    Stream<MadeOffer> offers() {
        return state.live().offers().all().stream().filter(offer -> sight.framework(state, offer.frameworkId()));
    }

    Amounts offered(Stream<MadeOffer> offers) {
        var sum = new Amounts();
        offers.forEach(offer -> sum.add(Lending.offered(state, offer)));
        return sum;
    }

    /** Leaves out what is reserved to hidden roles. */
    Resources visible(Resources resources) {
        return resources.special().isEmpty()
                ? resources
                : resources.filter(kind -> kind.reservations().stream().allMatch(owner -> sight.role(owner.role())));
    }

    Amounts sum(Function<LiveAgent, Resources> ofAgent) {
        var sum = new Amounts();
        state.agents().forEach(agent -> sum.add(visible(ofAgent.apply(agent))));
        return sum;
    }

    Amounts capacity() {
        return sum(agent -> agent.info().resources());
    }
}
