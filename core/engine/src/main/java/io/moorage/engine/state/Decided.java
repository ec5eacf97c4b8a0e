package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * What was decided: the image of the registry.
 *
 * @param nextAgentNumber the slot of the next agent; never goes back, so slots and ids are not reused
 * @param nextFrameworkNumber the number in the id of the next framework
 * @param tokens by id, those that were issued and not revoked; some may have expired
 * @param secretKey empty until the first rotation
 */
public record Decided(
        int nextAgentNumber,
        long nextFrameworkNumber,
        PMap<AgentId, AdmittedAgent> agents,
        PMap<FrameworkId, DecidedFramework> frameworks,
        PMap<TaskKey, KillIntent> killIntents,
        PMap<PluginId, PluginState> plugins,
        PMap<Role, DecidedRole> roles,
        Maintenance maintenance,
        PMap<String, IssuedToken> tokens,
        Optional<RestoreHold> hold,
        PMap<SecretId, StoredSecret> secrets,
        RemovedSecrets removedSecrets,
        ClusterRules rules,
        Optional<RotatedKey> secretKey,
        NamedVolumes volumes,
        ClusterResources clusterResources) {
    /** Frameworks that are over and still known, the last ones; as many as Mesos' {@code --max_completed_frameworks}. */
    public static final int TORN_DOWN_MAX = 50;

    /** Agents that are gone and still known, the last ones. */
    public static final int GONE_MAX = 1_000;

    public static final Decided EMPTY = new Decided(
            0,
            0,
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            Maintenance.NONE,
            HashTreePMap.empty(),
            Optional.empty(),
            HashTreePMap.empty(),
            RemovedSecrets.NONE,
            ClusterRules.NONE,
            Optional.empty(),
            NamedVolumes.NONE,
            ClusterResources.NONE);

    public Optional<AdmittedAgent> agent(AgentId id) {
        return Optional.ofNullable(agents.get(id));
    }

    public Optional<DecidedFramework> framework(FrameworkId id) {
        return Optional.ofNullable(frameworks.get(id));
    }

    public PluginState plugin(PluginId id) {
        return plugins.getOrDefault(id, PluginState.EMPTY);
    }

    /** Numbers never go back. */
    Decided withNumbers(int nextAgent, long nextFramework) {
        return copy(next -> {
            next.nextAgentNumber = Math.max(nextAgentNumber, nextAgent);
            next.nextFrameworkNumber = Math.max(nextFrameworkNumber, nextFramework);
        });
    }

    Decided with(AdmittedAgent agent) {
        return copy(next -> next.agents = agents.plus(agent.id(), agent));
    }

    Decided with(DecidedFramework framework) {
        return copy(next -> next.frameworks = frameworks.plus(framework.id(), framework));
    }

    /** Of those that are over the longest ago are forgotten beyond the bound; their numbers are not given again. */
    Decided withFewerTornDown() {
        var over = frameworks.values().stream()
                .filter(framework -> framework.tornDownAt().isPresent())
                .sorted(Comparator.comparing((DecidedFramework framework) ->
                                framework.tornDownAt().orElseThrow())
                        .thenComparing(framework -> framework.id().value()))
                .map(DecidedFramework::id)
                .toList();
        var kept = frameworks.minusAll(over.subList(0, Math.max(0, over.size() - TORN_DOWN_MAX)));
        return copy(next -> next.frameworks = kept);
    }

    /** Likewise of agents. One that is forgotten is refused all the same: nobody knows it. */
    Decided withFewerGone() {
        var gone = agents.values().stream()
                .filter(AdmittedAgent::gone)
                .sorted(Comparator.comparing(AdmittedAgent::since).thenComparing(AdmittedAgent::slot))
                .map(AdmittedAgent::id)
                .toList();
        // An operator must still be able to name an agent that holds cluster resources.
        var kept = agents.minusAll(gone.stream()
                .filter(id -> clusterResources.heldOn(id).isEmpty())
                .limit(Math.max(0, gone.size() - GONE_MAX))
                .toList());
        return copy(next -> next.agents = kept);
    }

    Decided withKillIntents(PMap<TaskKey, KillIntent> intents) {
        return copy(next -> next.killIntents = intents);
    }

    /** One that has neither put anything nor a framework is not kept: it is the same as one never heard of. */
    Decided with(PluginId id, PluginState plugin) {
        return copy(
                next -> next.plugins = plugin.equals(PluginState.EMPTY) ? plugins.minus(id) : plugins.plus(id, plugin));
    }

    public DecidedRole role(Role role) {
        var known = roles.get(role);
        return known == null ? DecidedRole.undecided(role) : known;
    }

    /** One of which nothing is decided any more is not kept. */
    Decided with(DecidedRole role) {
        var changed = role.equals(DecidedRole.undecided(role.role()))
                ? roles.minus(role.role())
                : roles.plus(role.role(), role);
        return copy(next -> next.roles = changed);
    }

    Decided with(Maintenance other) {
        return copy(next -> next.maintenance = other);
    }

    /** Those that have expired are forgotten with the next one that is issued. */
    Decided with(IssuedToken token) {
        var valid = tokens;
        for (var known : tokens.values()) {
            if (!known.expiresAt().isAfter(token.issuedAt())) {
                valid = valid.minus(known.id());
            }
        }
        return withTokens(valid.plus(token.id(), token));
    }

    Decided withTokens(PMap<String, IssuedToken> others) {
        return copy(next -> next.tokens = others);
    }

    /** Whether the cluster was restored from a backup and waits for an operator's confirmation. */
    public boolean held() {
        return hold.isPresent();
    }

    Decided withHold(Optional<RestoreHold> changed) {
        return copy(next -> next.hold = changed);
    }

    Decided with(StoredSecret secret) {
        return withSecrets(secrets.plus(secret.id(), secret));
    }

    Decided with(RemovedSecrets changed) {
        return copy(next -> next.removedSecrets = changed);
    }

    Decided withSecrets(PMap<SecretId, StoredSecret> others) {
        return copy(next -> next.secrets = others);
    }

    Decided with(ClusterRules changed) {
        return copy(next -> next.rules = changed);
    }

    Decided with(RotatedKey key) {
        return copy(next -> next.secretKey = Optional.of(key));
    }

    Decided with(NamedVolumes changed) {
        return copy(next -> next.volumes = changed);
    }

    Decided with(ClusterResources changed) {
        return copy(next -> next.clusterResources = changed);
    }

    private Decided copy(Consumer<DecidedDraft> change) {
        var next = new DecidedDraft(this);
        change.accept(next);
        return next.build();
    }
}
