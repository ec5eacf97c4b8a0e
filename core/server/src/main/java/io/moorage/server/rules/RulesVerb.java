package io.moorage.server.rules;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.RulesApi;
import io.moorage.server.tokens.OwnerVerb;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rules",
        description = "Show and change the launch policy, ACLs and credentials without a restart.",
        footer = {
            "",
            "show [NAME]    list the version and sources, or print launch-policy, acls, oidc-groups",
            "               or the principals in credentials",
            "apply [--launch-policy FILE] [--acls FILE] [--credentials FILE] [--oidc-groups FILE]",
            "               change what a launch policy or ACL file names; false removes an entry.",
            "               The credentials and groups are replaced whole",
            "reload         read the leader's flag files again",
            "",
            "Unchanged passwords are hashed again only in an edited file after a restart or failover, or if the",
            "number of principals changes a lot.",
            "These commands need no token if you can read the master's secret (DATA/secret, or --secret)."
        })
public final class RulesVerb extends OwnerVerb {

    enum Action {
        show,
        apply,
        reload
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.show;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "the file to print")
    private Optional<String> name = Optional.empty();

    @Option(names = "--launch-policy", paramLabel = "FILE", description = "entries of the launch policy")
    private Optional<String> launchPolicy = Optional.empty();

    @Option(names = "--acls", paramLabel = "FILE", description = "entries of the access control lists")
    private Optional<String> acls = Optional.empty();

    @Option(names = "--credentials", paramLabel = "FILE", description = "all principals and their passwords")
    private Optional<String> credentials = Optional.empty();

    @Option(names = "--oidc-groups", paramLabel = "FILE", description = "the rights of single sign-on groups")
    private Optional<String> oidcGroups = Optional.empty();

    @Option(names = "--if-version", paramLabel = "N", description = "fail unless the rules still have this version")
    private Optional<Long> ifVersion = Optional.empty();

    @Option(names = "--dry-run", description = "only validate the files")
    private boolean dryRun;

    public RulesVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        boolean files = files().findAny().isPresent();
        if (files != (action == Action.apply) || (name.isPresent() && action != Action.show)) {
            throw usage("Only 'apply' takes files, and it needs at least one. Only 'show' takes a name.");
        }
        switch (action) {
            case show -> show();
            case apply ->
                change(ApiRequest.of(RulesApi.APPLY_RULES)
                        .with(new RulesApi.RuleTexts(
                                read(launchPolicy),
                                read(acls),
                                read(credentials),
                                read(oidcGroups),
                                ifVersion,
                                Optional.of(dryRun))));
            case reload ->
                change(ApiRequest.of(RulesApi.RELOAD_RULES)
                        .with(new RulesApi.RulesReload(ifVersion, Optional.of(dryRun))));
        }
        return ExitCode.OK;
    }

    private static Optional<String> read(Optional<String> file) {
        return file.map(path -> UserFile.read(path, text -> text));
    }

    private Stream<String> files() {
        return Stream.of(launchPolicy, acls, credentials, oidcGroups).flatMap(Optional::stream);
    }

    /** The master computes a slow hash of each password. */
    private void change(ApiRequest<?, RulesApi.RulesChange> request) {
        var response = send(request.takingMinutes())
                .orFail(
                        action == Action.apply
                                ? files().collect(Collectors.joining("', '", "Cannot apply '", "'."))
                                : "Cannot reload the rules.",
                        "Run 'moor rules' to see the rules in force.");
        var change = request.read(response);
        var names = change.replaced().stream().map(RulesVerb::name).collect(Collectors.joining(", "));
        say((dryRun ? "Valid: %s. Nothing was changed." : "Applied on all masters: %s.").formatted(names));
        change.kept()
                .ifPresent(kept -> say("Not in the file, and still in force: %s. To remove an entry, set it to false."
                        .formatted(String.join(", ", kept))));
        answer(response.json());
    }

    private void show() {
        var request = ApiRequest.of(RulesApi.GET_RULES);
        var response = send(request).orFail("Cannot read the rules.", "Use an administrator's token, or --secret.");
        var rules = request.read(response);
        if (name.isPresent()) {
            var file = rules.files().stream()
                    .filter(one -> name(one.kind()).equals(name.get()))
                    .findFirst()
                    .orElseThrow(() -> usage("NAME must be 'launch-policy', 'acls', 'credentials' or 'oidc-groups'."));
            say(file.principalNames()
                    .map(names -> String.join("\n", names))
                    .or(file::text)
                    .orElse("{}")
                    .stripTrailing());
        } else {
            list(rules);
        }
        answer(response.json());
    }

    private void list(RulesApi.Rules rules) {
        say("Version %d".formatted(rules.version()));
        var table = new Table("FILE", "KEPT IN", "SOURCE", "CHANGED", "BY");
        for (var file : rules.files()) {
            table.row(
                    name(file.kind())
                            + file.principals().map(" (%d)"::formatted).orElse(""),
                    file.stored() ? "registry" : "flags",
                    file.source(),
                    file.writtenAt().map(at -> Words.relative(at, now())).orElse("-"),
                    file.author().orElse("-"));
        }
        say(table);
        rules.files().forEach(file -> file.warning().ifPresent(warning -> say("Warning: " + warning)));
    }

    private static String name(String kind) {
        return kind.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    private FailedException usage(String problem) {
        return FailedException.usage(
                "Invalid arguments for 'moor rules %s'.".formatted(action),
                problem,
                "Example: moor rules apply --launch-policy policy.json");
    }
}
