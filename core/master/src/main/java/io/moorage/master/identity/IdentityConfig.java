package io.moorage.master.identity;

import io.moorage.api.tenancy.LaunchPolicy;
import java.nio.file.Path;
import java.time.Duration;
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
 * @param oidc the identity provider for single sign-on
 * @param ruleFlags what the flags of the credentials, ACLs and launch policy named at the start
 * @param renewedTokenTtl the lifetime of the tokens of renewing credentials and tasks
 */
public record IdentityConfig(
        boolean readonly,
        boolean readwrite,
        boolean frameworks,
        Credentials credentials,
        Acls acls,
        Optional<Path> secret,
        LaunchPolicy launchPolicy,
        Optional<OidcConfig> oidc,

        List<RuleContent> ruleFlags,
        Duration renewedTokenTtl) {
    public IdentityConfig {
        readonly |= secret.isPresent();
        readwrite |= secret.isPresent();
        frameworks |= secret.isPresent();
        ruleFlags = List.copyOf(ruleFlags);
    }

    /** Creates a configuration whose renewed tokens last an hour. */
    public IdentityConfig(
            boolean readonly,
            boolean readwrite,
            boolean frameworks,
            Credentials credentials,
            Acls acls,
            Optional<Path> secret,
            LaunchPolicy launchPolicy,
            Optional<OidcConfig> oidc,
            List<RuleContent> ruleFlags) {
        this(
                readonly,
                readwrite,
                frameworks,
                credentials,
                acls,
                secret,
                launchPolicy,
                oidc,
                ruleFlags,
                Duration.ofHours(1));
    }

    /** The local owner needs no token. */
    public static final IdentityConfig OPEN = new IdentityConfig(
            false,
            false,
            false,
            Credentials.NONE,
            Acls.NONE,
            Optional.empty(),
            LaunchPolicy.NONE,
            Optional.empty(),
            List.of());

    /** Everybody is asked. */
    public static IdentityConfig asking(Credentials credentials, Acls acls) {
        return new IdentityConfig(
                true, true, true, credentials, acls, Optional.empty(), LaunchPolicy.NONE, Optional.empty(), List.of());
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
                oidc,
                ruleFlags,
                renewedTokenTtl);
    }

    public IdentityConfig signingInWith(OidcConfig provider) {
        return new IdentityConfig(
                readonly,
                readwrite,
                frameworks,
                credentials,
                acls,
                secret,
                launchPolicy,
                Optional.of(provider),
                ruleFlags,
                renewedTokenTtl);
    }

    public boolean asksSomebody() {
        return readonly || readwrite || frameworks;
    }
}
