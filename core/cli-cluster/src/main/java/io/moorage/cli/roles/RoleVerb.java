package io.moorage.cli.roles;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.protocol.Operation;
import java.util.Optional;
import picocli.CommandLine.Parameters;

/** Shows and sets what each role may have one of: a quota, a weight, a priority. */
abstract class RoleVerb extends AskingVerb {
    private final String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ROLE", description = "role name; includes its descendants")
    private Optional<String> role = Optional.empty();

    RoleVerb(Invocation invocation, String name) {
        super(invocation);
        this.name = name;
    }

    final <R> R list(Operation<?, R> operation, String plural) {
        return call(
                ApiRequest.of(operation),
                "Cannot list the %s.".formatted(plural),
                "Run 'moor doctor' to diagnose the problem.");
    }

    final String role(Enum<?> action) {
        return role.orElseThrow(() -> wrong(action, "A role is required.", "ROLE"));
    }

    final FailedException wrong(Enum<?> action, String why, String example) {
        return FailedException.usage(
                "Invalid arguments for 'moor %s %s'.".formatted(name, action),
                why,
                "moor %s %s %s".formatted(name, action, example));
    }

    final <Q> void set(Operation<Q, ?> operation, String role, Q body) {
        change(ApiRequest.of(operation, role).with(body), "set", role);
    }

    final void remove(Operation<?, ?> operation, String role) {
        change(ApiRequest.of(operation, role), "remove", role);
    }

    private void change(ApiRequest<?, ?> request, String action, String role) {
        call(
                request,
                "Cannot %s the %s of role '%s'.".formatted(action, name, role),
                "See the current settings with 'moor %s list'.".formatted(name));
    }
}
