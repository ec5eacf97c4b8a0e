package io.moorage.engine.command.scheduler;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.PolicyExemption;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.link.PluginTraits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides which launches of a plugin are exempt from the launch policy because their workloads predate it. */
final class StoredWorkloads {
    /** What a plugin declared, and the policy that was in force then. */
    record Declaration(Incarnation incarnation, LaunchPolicy policy, Set<String> exempt) {}

    /** Also kept here, because the registry cannot store an exemption while a master lacks the capability. */
    private final Map<PluginId, Declaration> declarations = new HashMap<>();

    Result.Draft declare(View view, PluginId plugin, Incarnation incarnation, List<String> access) {
        var policy = view.launchPolicy();
        var recorded = view.decided().plugin(plugin).exemption();
        var exempt = new TreeSet<>(policy.enforceStored() ? List.<String>of() : access);
        recorded.filter(old -> old.policy().equals(policy.fingerprint()))
                .ifPresent(old -> exempt.retainAll(Set.copyOf(old.access())));
        declarations.put(plugin, new Declaration(incarnation, policy, exempt));

        var change = new DurableChange.PluginExempted(
                plugin, new PolicyExemption(policy.fingerprint(), List.copyOf(exempt)));
        boolean changed =
                recorded.map(old -> !old.equals(change.exemption())).orElse(!policy.equals(LaunchPolicy.NONE));
        var draft = new Result.Draft();
        return changed ? draft.change(change) : draft;
    }

    /** Returns the caller's declaration, or empty if it has not declared its stored workloads. */
    Optional<Declaration> declaration(View view, SchedulerCallHandler.Caller caller) {
        return caller.plugin()
                .flatMap(plugin -> Optional.ofNullable(declarations.get(plugin))
                        .filter(declared -> declared.incarnation().equals(caller.incarnation()))
                        .map(declared -> withRunsOfOthers(view, plugin, declared)));
    }

    /** Adds the exemptions of the plugins whose runs this one executes. */
    private Declaration withRunsOfOthers(View view, PluginId plugin, Declaration own) {
        var all = own.exempt();
        for (var other : declarations.entrySet()) {
            if (!other.getValue().exempt().isEmpty()
                    && view.decided()
                            .plugin(other.getKey())
                            .frameworkId()
                            .flatMap(view::framework)
                            .flatMap(framework ->
                                    PluginTraits.ofPlugin(framework.info()).runsIn())
                            .equals(Optional.of(plugin.value()))) {
                all = new HashSet<>(all);
                all.addAll(other.getValue().exempt());
            }
        }
        return new Declaration(own.incarnation(), own.policy(), all);
    }
}
