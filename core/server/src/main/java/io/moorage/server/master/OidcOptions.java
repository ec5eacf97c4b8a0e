package io.moorage.server.master;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.command.Ttl;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.master.identity.GroupMapping;
import io.moorage.master.identity.OidcConfig;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import io.moorage.master.tokens.TokenIssuer;
import io.moorage.trust.Pem;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags of single sign-on. */
final class OidcOptions {
    @Option(names = "--oidc-issuer", paramLabel = "URL", description = "the OpenID Connect provider for single sign-on")
    private Optional<String> issuer = Optional.empty();

    @Option(names = "--oidc-client-id", paramLabel = "ID", description = "the cluster's client ID at the provider")
    private Optional<String> clientId = Optional.empty();

    @Option(
            names = "--oidc-client-secret",
            paramLabel = "FILE",
            description = "file with the client's secret (default: a public client)")
    private Optional<Path> clientSecret = Optional.empty();

    @Option(names = "--oidc-groups", paramLabel = "FILE", description = "the roles and rights of the provider's groups")
    private Optional<Path> groups = Optional.empty();

    @Option(
            names = "--oidc-ca",
            paramLabel = "FILE",
            description = "PEM certificates of the provider's CA (default: the host's CAs)")
    private Optional<Path> authorities = Optional.empty();

    @Option(
            names = "--oidc-scopes",
            paramLabel = "SCOPE",
            split = ",",
            description = "scopes to request besides openid (default: email,profile)")
    private List<String> scopes = List.of("email", "profile");

    @Option(
            names = "--oidc-name-claim",
            paramLabel = "CLAIM",
            description = "the claim with the user's unique name (default: ${DEFAULT-VALUE})")
    private String nameClaim = "email";

    @Option(
            names = "--oidc-trust-email",
            description = "accept an email address from a provider that sends no email_verified")
    private boolean trustEmail;

    @Option(
            names = "--oidc-groups-claim",
            paramLabel = "CLAIM",
            description = "the claim with the user's groups (default: ${DEFAULT-VALUE})")
    private String groupsClaim = "groups";

    @Option(
            names = "--oidc-token-ttl",
            paramLabel = "TIME",
            description = "how long a sign-in lasts (default: ${DEFAULT-VALUE})")
    private String tokenTtl = "12h";

    /** Reads the files, but does not contact the provider. */
    Optional<OidcConfig> config(boolean authenticatesChanges, Consumer<RuleContent> ruleFlags) {
        if (Stream.of(issuer, clientId, clientSecret, groups, authorities).allMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        if (issuer.isEmpty() || clientId.orElse("").isBlank() || groups.isEmpty()) {
            throw invalid("It needs --oidc-issuer, --oidc-client-id and --oidc-groups.");
        }
        if (!authenticatesChanges) {
            throw invalid("It needs --cluster-secret or --authenticate.");
        }
        var lifetime = Ttl.parse(tokenTtl);
        if (lifetime.isZero() || lifetime.compareTo(TokenIssuer.LIFE_MAX) > 0) {
            throw invalid("--oidc-token-ttl must be between 1s and %dd.".formatted(TokenIssuer.LIFE_MAX.toDays()));
        }
        if (!scopes.stream().allMatch(scope -> scope.matches("[!-~]+"))) {
            throw invalid("--oidc-scopes must be names separated by commas.");
        }
        var groupsFile = IdentityOptions.read(RuleKind.OIDC_GROUPS, groups.get().toString());
        ruleFlags.accept(groupsFile);
        var mapping = GroupMapping.parse(groupsFile.text());
        try {
            return Optional.of(new OidcConfig(
                    new URI(issuer.get()),
                    clientId.orElseThrow(),
                    clientSecret.map(file -> UserFile.read(file.toString(), OidcOptions::secret)),
                    authorities
                            .map(file -> UserFile.read(file.toString(), OidcOptions::certificates))
                            .orElse(List.of()),
                    scopes,
                    nameClaim,
                    trustEmail,
                    groupsClaim,
                    lifetime,
                    () -> mapping));
        } catch (URISyntaxException e) {
            throw invalid("--oidc-issuer is not a URL.");
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static String secret(String text) {
        if (text.strip().lines().count() != 1) {
            throw new InvalidTextException(1, "expected the client secret on one line");
        }
        return text.strip();
    }

    private static List<X509Certificate> certificates(String pem) {
        try {
            var found = Pem.certificates(pem);
            if (found.isEmpty()) {
                throw new CertificateException();
            }
            return found;
        } catch (CertificateException e) {
            throw new InvalidTextException(1, "expected certificates in PEM format");
        }
    }

    private static FailedException invalid(String cause) {
        return FailedException.usage("Cannot configure single sign-on.", cause, "Correct the flags and retry.");
    }
}
