package io.moorage.server.master;

import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.UserFile;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.LaunchPolicyReader;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Who a master asks who they are, and what they may. */
final class IdentityOptions {
    private static final String FILE = "file://";

    @Option(
            names = "--credentials",
            paramLabel = "FILE",
            description = "principals and secrets, in either Mesos format; tokens are also accepted")
    private Optional<String> credentials = Optional.empty();

    @Option(
            names = "--acls",
            paramLabel = "FILE|JSON",
            description = "access control lists in Mesos format (default: allow everything)")
    private Optional<String> acls = Optional.empty();

    @Option(
            names = "--launch-policy",
            paramLabel = "FILE",
            description = "the users, privileges and host paths that the tasks of each role may use")
    private Optional<String> launchPolicy = Optional.empty();

    @Option(
            names = "--protect-services",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description =
                    "the value of 'protect_services' until the cluster has a launch policy (default: true with TLS)")
    private Optional<Boolean> protectServices = Optional.empty();

    @Option(
            names = "--cluster-secret",
            paramLabel = "FILE",
            description =
                    "secret file from 'moor cluster init'; enables TLS and requires authentication for all requests")
    private Optional<Path> clusterSecret = Optional.empty();

    @Option(names = "--oidc-groups", paramLabel = "FILE", description = "the roles and rights of the provider's groups")
    private Optional<String> groups = Optional.empty();

    IdentityConfig config() {
        try {
            var flags = new ArrayList<RuleContent>();
            var passwords = credentials.isPresent() ? Credentials.read(path(credentials.get())) : Credentials.NONE;
            credentials.ifPresent(
                    file -> flags.add(new RuleContent(RuleKind.CREDENTIALS, "", passwords, regular(file))));
            var lists = acls.map(given -> given.stripLeading().startsWith("{")
                    ? RuleContent.parse(RuleKind.ACLS, given, Optional.empty())
                    : read(RuleKind.ACLS, given));
            var policy = launchPolicy
                    .map(file -> read(RuleKind.LAUNCH_POLICY, file))
                    .or(() -> protectServices.map(on -> on ? RuleContent.PROTECT_SERVICES : RuleContent.OPEN_SERVICES));
            lists.ifPresent(flags::add);
            policy.ifPresent(flags::add);
            groups.ifPresent(file -> flags.add(read(RuleKind.OIDC_GROUPS, file)));
            return new IdentityConfig(
                    false,
                    false,
                    false,
                    passwords,
                    lists.map(RuleContent::text).map(Acls::parse).orElse(Acls.NONE),
                    clusterSecret,
                    policy.map(RuleContent::text).map(LaunchPolicyReader::read).orElse(LaunchPolicy.NONE),
                    flags);
        } catch (NoSuchFileException missing) {
            throw FailedException.usage(
                    "Cannot load --credentials or --acls.",
                    "File '%s' does not exist.".formatted(missing.getFile()),
                    "Create the file or correct the path.");
        } catch (IOException | IllegalArgumentException unusable) {
            throw FailedException.usage(
                    "Invalid value for --credentials or --acls.",
                    String.valueOf(unusable.getMessage()),
                    "Fix the error above and retry.");
        }
    }

    void checkGroups(boolean hasIssuer) {
        if (hasIssuer && groups.isEmpty()) {
            throw FailedException.usage(
                    "Cannot configure single sign-on.", "--oidc-issuer needs --oidc-groups.", "Add that flag.");
        }
    }

    private static RuleContent read(RuleKind kind, String file) {
        return UserFile.read(path(file).toString(), text -> RuleContent.parse(kind, text, regular(file)));
    }

    /** A pipe cannot be read a second time. */
    private static Optional<Path> regular(String file) {
        return Optional.of(path(file).toAbsolutePath()).filter(Files::isRegularFile);
    }

    private static Path path(String said) {
        return Path.of(said.startsWith(FILE) ? said.substring(FILE.length()) : said);
    }
}
