package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Role;
import io.moorage.api.demand.AgentChoice;
import io.moorage.engine.rule.OfferRules;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What a task of a demand requires of its agent, with the constraints compiled. {@link AgentSuitability} tests it. */
public final class AgentNeeds {
    final Role role;
    final Set<AgentId> only;
    final Set<AgentId> except;
    final List<String> runtimes;
    final Predicate<AgentInfo> constraints;

    public AgentNeeds(Role role, AgentChoice choice) {
        this.role = role;
        only = Set.copyOf(choice.only());
        except = Set.copyOf(choice.except());
        runtimes = choice.runtimes();
        constraints = OfferRules.matcher(choice.constraints());
    }
}
