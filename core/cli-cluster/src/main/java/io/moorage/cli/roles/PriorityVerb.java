package io.moorage.cli.roles;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.text.Table;
import io.moorage.protocol.api.RoleApi;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "priority",
        description = "Manage role priorities, which determine whose tasks are preempted first.",
        footer = {
            "",
            "list                    list configured priorities; other roles inherit from their parent, or use 0",
            "set ROLE PRIORITY       set a priority from -1000 to 1000; --preemptible allows preemption",
            "remove ROLE             remove a role's priority",
            "",
            "Tasks are preempted only if the master runs with --preempt-after (for guarantees)",
            "or --fair-share-after (for fair shares)."
        })
public final class PriorityVerb extends RoleVerb {
    enum Action {
        list,
        set,
        remove
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(index = "2", arity = "0..1", paramLabel = "PRIORITY", description = "an integer")
    private Optional<Integer> priority = Optional.empty();

    @Option(
            names = "--preemptible",
            description = "allow this role's tasks to be preempted for another role's guarantee or fair share")
    private boolean preemptible;

    public PriorityVerb(Invocation invocation) {
        super(invocation, "priority");
    }

    @Override
    protected ExitCode run() {
        return switch (action) {
            case list -> list();
            case set ->
                set(
                        role(action),
                        priority.orElseThrow(
                                () -> wrong(action, "A role and an integer priority are required.", "ROLE 10")));
            case remove -> removed(role(action));
        };
    }

    private ExitCode list() {
        var priorities = list(RoleApi.LIST_PRIORITIES, "priorities").priorities();
        if (priorities.isEmpty()) {
            say(
                    "All roles have priority 0 and no tasks are preemptible. Set a priority with 'moor priority set ROLE 10'.");
            return ExitCode.OK;
        }
        var table = new Table("ROLE", "PRIORITY", "PREEMPTIBLE");
        priorities.forEach(
                one -> table.row(one.role(), Integer.toString(one.priority()), one.preemptible() ? "yes" : "no"));
        say((Object) table);
        return ExitCode.OK;
    }

    private ExitCode set(String role, int wanted) {
        set(RoleApi.SET_PRIORITY, role, new RoleApi.PriorityRequest(wanted, Optional.of(preemptible)));
        say("Role '%s' now has priority %d%s."
                .formatted(role, wanted, preemptible ? ", and its tasks are preemptible" : ""));
        if (preemptible
                && PreemptionCheck.flags(master())
                        .filter(flags -> !flags.enabled())
                        .isPresent()) {
            warn(PreemptionCheck.OFF);
        }
        return ExitCode.OK;
    }

    private ExitCode removed(String role) {
        remove(RoleApi.REMOVE_PRIORITY, role);
        say("Role '%s' now inherits its parent's priority.".formatted(role));
        return ExitCode.OK;
    }
}
