package io.moorage.cli.roles;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.text.Table;
import io.moorage.protocol.api.RoleApi;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "weight",
        description = "Manage the fair-share weights of roles.",
        footer = {
            "",
            "list                    list configured weights; all other roles have weight 1",
            "set ROLE WEIGHT         set a weight; a role with weight 2 gets twice the share of a sibling with 1"
        })
public final class WeightVerb extends RoleVerb {
    enum Action {
        list,
        set
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "WEIGHT",
            description = "a positive number; 1 restores the default")
    private Optional<Double> weight = Optional.empty();

    public WeightVerb(Invocation invocation) {
        super(invocation, "weight");
    }

    @Override
    protected ExitCode run() {
        return switch (action) {
            case list -> list();
            case set ->
                set(
                        role(action),
                        weight.orElseThrow(() -> wrong(action, "A role and a weight are required.", "ROLE 2")));
        };
    }

    private ExitCode list() {
        var weights = list(RoleApi.LIST_WEIGHTS, "weights").weights();
        if (weights.isEmpty()) {
            say("All roles have weight 1. Set a weight with 'moor weight set ROLE 2'.");
            return ExitCode.OK;
        }
        var table = new Table("ROLE", "WEIGHT");
        weights.forEach(one -> table.row(one.role(), Double.toString(one.weight())));
        say((Object) table);
        return ExitCode.OK;
    }

    private ExitCode set(String role, double wanted) {
        set(RoleApi.SET_WEIGHT, role, new RoleApi.WeightRequest(wanted));
        say("Role '%s' now has weight %s.".formatted(role, wanted));
        return ExitCode.OK;
    }
}
