package io.moorage.master.rules;

import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.state.Decided;
import io.moorage.master.identity.ActiveRules;
import io.moorage.master.identity.RuleKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Adds {@code protect_services} to a launch policy that does not name it. A cluster in which teams already work without it gets
 * {@code false}: their services would lose their clients, and could not restart on agents without the firewall.
 */
final class DefaultProtection {
    /** The source of a policy that has nothing but the default. */
    static final String SOURCE = "default";

    private DefaultProtection() {}

    static void addTo(RuleChanges changes, Decided decided, List<FlagFiles.Flag> flags, boolean teamsWork) {
        var stored = changes.file(RuleKind.LAUNCH_POLICY)
                .or(() -> Optional.ofNullable(decided.rules().files().get(RuleKind.LAUNCH_POLICY.key())));
        var flag = flags.stream()
                .filter(one -> one.content().kind() == RuleKind.LAUNCH_POLICY)
                .findFirst();
        var text = stored.map(file -> file.content().toUtf8())
                .or(() -> flag.map(one -> one.content().text()))
                .orElse("{}");
        // The time stays, so that an edit of a flag's file still counts as newer.
        var writtenAt = stored.map(file -> file.writtenAt()).orElse(Instant.EPOCH);
        RuleMerge.decidingProtection(text, !teamsWork)
                .ifPresent(policy -> changes.add(
                        policy,
                        stored.map(file -> file.source()).orElse(SOURCE),
                        stored.map(file -> file.author()).orElse(ActiveRules.FIRST_FLAG),
                        writtenAt));
    }

    static boolean hasTeams(Decided decided) {
        return decided.frameworks().values().stream()
                .filter(framework -> framework.tornDownAt().isEmpty())
                .flatMap(framework -> framework.info().roles().stream())
                .anyMatch(ServiceProtection::covers);
    }
}
