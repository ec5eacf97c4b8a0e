package io.moorage.cli.roles;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.FlagUnits;
import io.moorage.cli.text.Table;
import io.moorage.protocol.api.RoleApi;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "quota",
        description = "Manage resource guarantees and limits for roles.",
        footer = {
            "",
            "list                    list quotas and their consumption",
            "set ROLE                set either part, or both: --guarantee cpus=4,mem=1GiB --limit cpus=8",
            "remove ROLE             remove a role's guarantee and limit"
        })
public final class QuotaVerb extends RoleVerb {
    enum Action {
        list,
        set,
        remove
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Option(
            names = "--guarantee",
            paramLabel = "NAME=AMOUNT",
            split = ",",
            description = "for set: resources held back for this role when making offers to others")
    private Map<String, String> guarantees = new LinkedHashMap<>();

    @Option(
            names = "--limit",
            paramLabel = "NAME=AMOUNT",
            split = ",",
            description = "for set: maximum total resources for the role")
    private Map<String, String> limits = new LinkedHashMap<>();

    @Option(names = "--no-guarantee", description = "for set: remove the guarantee")
    private boolean noGuarantee;

    @Option(names = "--no-limit", description = "for set: remove the limit")
    private boolean noLimit;

    @Option(
            names = "--force",
            description =
                    "for set: apply even if a resource is unknown, guarantees exceed capacity or the role is over the limit")
    private boolean force;

    public QuotaVerb(Invocation invocation) {
        super(invocation, "quota");
    }

    @Override
    protected ExitCode run() {
        return switch (action) {
            case list -> list();
            case set -> set(role(action));
            case remove -> removed(role(action));
        };
    }

    private ExitCode list() {
        var quotas = list(RoleApi.LIST_QUOTAS, "quotas").quotas();
        if (quotas.isEmpty()) {
            say("No quotas are set. Set one with 'moor quota set ROLE --limit cpus=8'.");
            return ExitCode.OK;
        }
        var table = new Table("ROLE", "GUARANTEE", "LIMIT", "CONSUMED", "OFFERED", "REVOCABLE");
        for (var quota : quotas) {
            table.row(
                    quota.use().role(),
                    amounts(quota.use().guarantees()),
                    amounts(quota.use().limits()),
                    amounts(quota.use().consumed()),
                    amounts(quota.offered()),
                    amounts(quota.revocableInUse()));
        }
        say((Object) table);
        return ExitCode.OK;
    }

    private static String amounts(Map<String, Double> amounts) {
        return amounts.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + plain(entry.getValue()))
                .collect(Collectors.joining(","));
    }

    /** Without a fraction where there is none. */
    static String plain(double amount) {
        return amount == Math.rint(amount) ? "%.0f".formatted(amount) : Double.toString(amount);
    }

    private ExitCode set(String wanted) {
        var guarantee = part("guarantee", guarantees, noGuarantee, wanted);
        var limit = part("limit", limits, noLimit, wanted);
        if (guarantee.isEmpty() && limit.isEmpty()) {
            throw wrong(
                    action, "Specify --guarantee, --limit or both.", "%s --limit cpus=8,mem=4GiB".formatted(wanted));
        }
        set(RoleApi.SET_QUOTA, wanted, new RoleApi.QuotaRequest(guarantee, limit, Optional.of(force)));
        say("Set the quota of role '%s'.".formatted(wanted));
        return ExitCode.OK;
    }

    /** Returns empty for a part that stays as it is. */
    private Optional<Map<String, Double>> part(String name, Map<String, String> amounts, boolean none, String role) {
        if (none && !amounts.isEmpty()) {
            throw wrong(action, "Specify only one of --%1$s and --no-%1$s.".formatted(name), role + " --no-" + name);
        }
        Map<String, Double> parsed = new LinkedHashMap<>();
        amounts.forEach((resource, text) -> parsed.put(
                resource,
                FlagUnits.amount(resource, text)
                        .orElseThrow(() -> wrong(
                                action,
                                "'%s' is not an amount of '%s'.".formatted(text, resource),
                                "%s --%s cpus=8,mem=4GiB".formatted(role, name)))));
        return Optional.of(parsed).filter(given -> none || !given.isEmpty());
    }

    private ExitCode removed(String wanted) {
        remove(RoleApi.REMOVE_QUOTA, wanted);
        say("Removed the quota of role '%s'.".formatted(wanted));
        return ExitCode.OK;
    }
}
