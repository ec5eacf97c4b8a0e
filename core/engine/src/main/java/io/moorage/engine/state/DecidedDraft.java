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
import java.util.Optional;
import org.pcollections.PMap;

/** A mutable copy of {@link Decided}, which exists only while one of its components is replaced. */
final class DecidedDraft {
    int nextAgentNumber;
    long nextFrameworkNumber;
    PMap<AgentId, AdmittedAgent> agents;
    PMap<FrameworkId, DecidedFramework> frameworks;
    PMap<TaskKey, KillIntent> killIntents;
    PMap<PluginId, PluginState> plugins;
    PMap<Role, DecidedRole> roles;
    Maintenance maintenance;
    PMap<String, IssuedToken> tokens;
    Optional<RestoreHold> hold;
    PMap<SecretId, StoredSecret> secrets;
    RemovedSecrets removedSecrets;
    ClusterRules rules;
    Optional<RotatedKey> secretKey;
    NamedVolumes volumes;
    ClusterResources clusterResources;

    DecidedDraft(Decided decided) {
        nextAgentNumber = decided.nextAgentNumber();
        nextFrameworkNumber = decided.nextFrameworkNumber();
        agents = decided.agents();
        frameworks = decided.frameworks();
        killIntents = decided.killIntents();
        plugins = decided.plugins();
        roles = decided.roles();
        maintenance = decided.maintenance();
        tokens = decided.tokens();
        hold = decided.hold();
        secrets = decided.secrets();
        removedSecrets = decided.removedSecrets();
        rules = decided.rules();
        secretKey = decided.secretKey();
        volumes = decided.volumes();
        clusterResources = decided.clusterResources();
    }

    Decided build() {
        return new Decided(
                nextAgentNumber,
                nextFrameworkNumber,
                agents,
                frameworks,
                killIntents,
                plugins,
                roles,
                maintenance,
                tokens,
                hold,
                secrets,
                removedSecrets,
                rules,
                secretKey,
                volumes,
                clusterResources);
    }
}
