package io.moorage.server.teams;

import io.moorage.api.Role;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.command.Ttl;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.master.rules.LaunchPolicyEdits;
import io.moorage.protocol.api.MembershipApi;
import io.moorage.protocol.api.RulesApi;
import io.moorage.protocol.api.TokenApi;
import io.moorage.server.tokens.OwnerVerb;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "team",
        description = "Give a team access: print the line with which its computers connect.",
        footer = {
            "",
            "The team's token is confined to the role NAME. Repeat the command for another person, a new token or more grants.",
            "'moor token revoke NAME' withdraws the access."
        })
public final class TeamVerb extends OwnerVerb {
    private static final int ATTEMPTS_MAX = 20;

    enum Action {
        add
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.add;

    @Parameters(index = "1", paramLabel = "NAME", description = "the team's role")
    private String name = "";

    @Option(names = "--user", paramLabel = "NAME", description = "the token's principal (default: the team's name)")
    private Optional<String> user = Optional.empty();

    @Option(
            names = "--host",
            split = ",",
            paramLabel = "HOST",
            description = "let the team's routes use this host name, or *.DOMAIN")
    private List<String> hosts = List.of();

    @Option(
            names = "--notify",
            paramLabel = "URL",
            description = "let the team send notifications to URLs at or below this one")
    private List<String> webhooks = List.of();

    @Option(names = "--no-image-users", description = "do not add the team to the launch policy's 'image_users'")
    private boolean noImageUsers;

    @Option(
            names = "--id-prefix",
            split = ",",
            paramLabel = "PREFIX",
            description = "reserve the workload IDs PREFIX/... and PREFIX-... for the team (default: its name)")
    private List<String> idPrefixes = List.of();

    @Option(names = "--ttl", paramLabel = "TIME", description = "token lifetime (default and limit: ${DEFAULT-VALUE})")
    private String ttl = "90d";

    public TeamVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var role = role();
        var request = ApiRequest.of(TokenApi.CREATE_TOKEN)
                .with(new TokenApi.TokenRequest(
                        user.orElse(name),
                        Ttl.parse(ttl).toSeconds(),
                        Optional.empty(),
                        Optional.of(List.of(name)),
                        Optional.empty()));
        var masters = masters();
        var fingerprint = fingerprint();
        int attempt = 1;
        while (!grant(role, attempt == ATTEMPTS_MAX)) {
            attempt++;
        }
        var created = require(request);
        var line = "moor connect %s --ca %s --token %s".formatted(masters, fingerprint, created.token());
        var expiry = created.details().expiresAt().truncatedTo(ChronoUnit.SECONDS);
        answer(Json.object().put("command", line).put("token", created.token()).put("expiresAt", expiry.toString()));
        if (!json()) {
            note("Send this line to the team privately. Its token is valid until %s.".formatted(expiry));
        }
        say(line);
        return ExitCode.OK;
    }

    private Role role() {
        try {
            var role = new Role(name);
            if (!ServiceProtection.covers(role)) {
                throw new IllegalArgumentException("The roles '*' and 'stateful' hold the work that has no team.");
            }
            for (var host : hosts) {
                if (!host.matches("(\\*\\.)?[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?")) {
                    throw new IllegalArgumentException(
                            "'%s' must be a lower-case host name, without a scheme, port or path.".formatted(host));
                }
            }
            return role;
        } catch (IllegalArgumentException e) {
            throw FailedException.usage(
                    failure(), String.valueOf(e.getMessage()), "Example: moor team add shop --host shop.example.org");
        }
    }

    /** The operator's own address comes first, because it may be a name or a public address that the masters do not know. */
    private String masters() {
        var members = require(ApiRequest.of(MembershipApi.LIST_MASTERS)).masters().stream()
                .map(MembershipApi.Master::address);
        var all = Stream.concat(Stream.of(master().address().authority()), members)
                .distinct()
                .toList();
        var remote = all.stream()
                .filter(address -> !MasterAddress.parse(address, "the masters").isLocal())
                .toList();
        if (remote.isEmpty()) {
            warn(
                    "The master's address works only on this host. For other computers, pass --master with an address that they reach.");
        }
        return String.join(",", remote.isEmpty() ? all : remote);
    }

    private String fingerprint() {
        return master().cluster()
                .orElseThrow(() -> FailedException.refused(
                        failure(),
                        "The cluster has no cluster secret, or this computer does not know its CA.",
                        "Run this on a master's host, in a cluster from 'moor setup' or with --cluster-secret."));
    }

    /** Returns false if the edit must be repeated, because another team or an ingress has changed the policy meanwhile. */
    private boolean grant(Role role, boolean last) {
        var rules = require(ApiRequest.of(RulesApi.GET_RULES));
        var reserved = reserveIds(rules.launchPolicyText(), role);
        var policy = reserved.orElse(rules.launchPolicyText());
        var withUsers = LaunchPolicyEdits.allowImageUsers(policy, role).filter(any -> !noImageUsers);
        var edited = LaunchPolicyEdits.grant(withUsers.orElse(policy), role, hosts, webhooks)
                .or(() -> withUsers)
                .or(() -> reserved);
        if (edited.isPresent()) {
            var response = send(ApiRequest.of(RulesApi.APPLY_RULES)
                    .with(new RulesApi.RuleTexts(
                            edited,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(rules.version()),
                            Optional.empty())));
            if (response.conflict() && !last) {
                return false;
            }
            response.orFail(failure(), "Fix the error above and retry.");
        }
        if (withUsers.isPresent() && !json()) {
            note("Added '%s' to the launch policy's 'image_users': its images keep their users from their next update."
                    .formatted(name));
        }
        return true;
    }

    private Optional<String> reserveIds(String policy, Role role) {
        try {
            return LaunchPolicyEdits.reserveIds(policy, role, idPrefixes);
        } catch (InvalidTextException e) {
            throw FailedException.refused(
                    failure(),
                    String.valueOf(e.getMessage()).replaceFirst("^Line \\d+", "Its IDs cannot be reserved"),
                    "Choose another prefix for the team's IDs with --id-prefix.");
        }
    }

    private <R> R require(ApiRequest<?, R> request) {
        return request.read(send(request).orFail(failure(), "Fix the error above and retry."));
    }

    private String failure() {
        return "Cannot %s team '%s'.".formatted(action, name);
    }
}
