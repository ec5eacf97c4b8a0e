package io.moorage.cli.roles;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.SharingApi;
import io.moorage.protocol.api.SharingApi.Shares;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "shares",
        description = "Show each role's share and fair share, the work that waits, and what is held for it.")
public final class SharesVerb extends AskingVerb {
    @Parameters(arity = "0..1", paramLabel = "ROLE", description = "only this role and its descendants")
    private Optional<String> role = Optional.empty();

    @Option(names = "--limit", paramLabel = "COUNT", description = "rows of each table (default: ${DEFAULT-VALUE})")
    private int limit = 20;

    public SharesVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var request = ApiRequest.of(SharingApi.GET_SHARES).query("limit", limit);
        var shares = call(
                role.map(name -> request.query("role", name)).orElse(request),
                "Cannot read the shares.",
                "Check the arguments. The master must run version 0.3 or later.");
        if (shares.rolesInAll() == 0 && shares.waitingInAll() == 0) {
            say(role.map("Role '%s' uses no resources and waits for none."::formatted)
                    .orElse("No role uses or waits for resources."));
            return ExitCode.OK;
        }
        roles(shares);
        revocable(shares);
        waiting(shares);
        holds(shares);
        return ExitCode.OK;
    }

    private void roles(Shares shares) {
        var table = new Table("ROLE", "WEIGHT", "SHARE", "FAIR SHARE", "WAITING", "DEMAND", "HELD");
        shares.roles()
                .forEach(one -> table.row(
                        one.role(),
                        Words.number(one.weight()),
                        percent(one.share()),
                        percent(one.fairShare()),
                        Long.toString(one.waitingTasks()),
                        amounts(one.demanded()),
                        amounts(one.held())));
        print(table, shares.rolesInAll() - shares.roles().size());
    }

    private void revocable(Shares shares) {
        var roles = shares.roles().stream()
                .filter(one -> one.revocableShare().isPresent())
                .toList();
        if (roles.isEmpty()) {
            return;
        }
        var table = new Table("ROLE", "REVOCABLE SHARE", "FAIR REVOCABLE SHARE");
        roles.forEach(one -> table.row(
                one.role(),
                percent(one.revocableShare().orElseThrow()),
                percent(one.fairRevocableShare().orElse(0.0))));
        say("");
        print(table, 0);
    }

    private void waiting(Shares shares) {
        if (shares.waiting().isEmpty()) {
            return;
        }
        var table = new Table("WAITING", "FRAMEWORK", "ROLE", "TASKS", "SINCE", "REMEDY", "STARTS BY");
        shares.waiting()
                .forEach(one -> table.row(
                        one.id(),
                        one.framework(),
                        one.role(),
                        one.tasks() + (one.together() ? " together" : ""),
                        Words.relative(one.since(), shares.at()),
                        one.remedy(),
                        one.expectedStart()
                                .map(start -> Words.relative(start, shares.at()))
                                .orElse("-")));
        say("");
        print(table, shares.waitingInAll() - shares.waiting().size());
        say("Run 'moor explain ID' for a workload's or framework's reasons.");
    }

    private void holds(Shares shares) {
        if (shares.holds().isEmpty()) {
            return;
        }
        var table = new Table("HELD FOR", "ROLE", "AGENT", "RESOURCES", "AWAITED TASKS");
        shares.holds()
                .forEach(one -> table.row(
                        (one.replacement() ? "replacement of " : "") + one.id(),
                        one.role(),
                        one.hostname(),
                        amounts(one.resources()),
                        Integer.toString(one.awaitedTasks())));
        say("");
        print(table, shares.holdsInAll() - shares.holds().size());
    }

    private void print(Table table, int omitted) {
        say((Object) table);
        if (omitted > 0) {
            say("and %d more; name a role or raise --limit".formatted(omitted));
        }
    }

    private static String percent(double share) {
        return Words.number(Math.rint(share * 1000) / 10) + "%";
    }

    private static String amounts(Map<String, Double> amounts) {
        return amounts.isEmpty() ? "-" : Words.amounts(amounts);
    }
}
