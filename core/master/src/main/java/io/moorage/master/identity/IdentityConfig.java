package io.moorage.master.identity;

import io.moorage.api.tenancy.LaunchPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The authentication and authorization settings. Callers other than the local owner always need credentials.
 *
 * @param readonly whether the local owner needs credentials for reads
 * @param readwrite whether the local owner needs credentials for changes
 * @param frameworks whether the local owner's Mesos frameworks need credentials
 * @param credentials principals with secrets; tokens are taken beside them
 * @param secret the file that all masters of a cluster have: by it they take each other's tokens, and speak TLS; whoever has one asks
 *     everybody. Absent: one in the master's data, for tokens alone
 * @param ruleFlags what the flags of the credentials, ACLs and launch policy named at the start
 */
public record IdentityConfig(
        boolean readonly,
        boolean readwrite,
        boolean frameworks,
        Credentials credentials,
        Acls acls,
        Optional<Path> secret,
        LaunchPolicy launchPolicy,
        List<RuleContent> ruleFlags) {
    public IdentityConfig {
        readonly |= secret.isPresent();
        readwrite |= secret.isPresent();
        frameworks |= secret.isPresent();
        ruleFlags = List.copyOf(ruleFlags);
    }

    /** The local owner needs no token. */
    public static final IdentityConfig OPEN = new IdentityConfig(
            false, false, false, Credentials.NONE, Acls.NONE, Optional.empty(), LaunchPolicy.NONE, List.of());

    /** Everybody is asked. */
    public static IdentityConfig asking(Credentials credentials, Acls acls) {
        return new IdentityConfig(true, true, true, credentials, acls, Optional.empty(), LaunchPolicy.NONE, List.of());
    }

    /** The same with the secret of a cluster. */
    public IdentityConfig with(Path clusterSecret) {
        return new IdentityConfig(
                readonly,
                readwrite,
                frameworks,
                credentials,
                acls,
                Optional.of(clusterSecret),
                launchPolicy,
                ruleFlags);
    }
}
