package io.moorage.cli.roles;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.text.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
            "set ROLE                replace a role's quota: --guarantee cpus=4,mem=1024 --limit cpus=8",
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
    private Map<String, Double> guarantees = new LinkedHashMap<>();

    @Option(
            names = "--limit",
            paramLabel = "NAME=AMOUNT",
            split = ",",
            description = "for set: maximum total resources for the role")
    private Map<String, Double> limits = new LinkedHashMap<>();

    @Option(
            names = "--force",
            description =
                    "for set: apply even if guarantees exceed cluster capacity or the role is already over the limit")
    private boolean force;

    public QuotaVerb(Surroundings surroundings) {
        super(surroundings, "quota", "quotas", "/moorage/v1/quota");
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
        List<JsonNode> quotas = listed();
        if (quotas.isEmpty()) {
            say("No quotas are set. Set one with 'moor quota set ROLE --limit cpus=8'.");
            return ExitCode.OK;
        }
        var table = new Table("ROLE", "GUARANTEE", "LIMIT", "CONSUMED", "OFFERED");
        for (JsonNode quota : quotas) {
            table.row(
                    quota.path("role").asText(),
                    amounts(quota.path("guarantees")),
                    amounts(quota.path("limits")),
                    amounts(quota.path("consumed")),
                    amounts(quota.path("offered")));
        }
        say((Object) table);
        return ExitCode.OK;
    }

    private static String amounts(JsonNode amounts) {
        return amounts.propertyStream()
                .map(entry -> entry.getKey() + "=" + plain(entry.getValue().asDouble()))
                .collect(Collectors.joining(","));
    }

    /** Without a fraction where there is none. */
    static String plain(double amount) {
        return amount == Math.rint(amount) ? "%.0f".formatted(amount) : Double.toString(amount);
    }

    private ExitCode set(String wanted) {
        if (guarantees.isEmpty() && limits.isEmpty()) {
            throw wrong(
                    action, "Specify --guarantee, --limit or both.", "%s --limit cpus=8,mem=4096".formatted(wanted));
        }
        var body = Json.object().put("force", force);
        var promised = body.putObject("guarantees");
        guarantees.forEach(promised::put);
        var most = body.putObject("limits");
        limits.forEach(most::put);
        set(wanted, body);
        say("Set the quota of role '%s'.".formatted(wanted));
        return ExitCode.OK;
    }

    private ExitCode removed(String wanted) {
        remove(wanted);
        say("Removed the quota of role '%s'.".formatted(wanted));
        return ExitCode.OK;
    }
}
