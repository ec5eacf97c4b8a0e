package io.moorage.cli.roles;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Parameters;

/** Shows and sets what each role may have one of: a quota, a weight, a priority. */
abstract class RoleVerb extends AskingVerb {
    private final String name;
    private final String plural;
    private final String path;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ROLE", description = "role name; includes its descendants")
    private Optional<String> role = Optional.empty();

    /**
     * @param name of the verb, and of what a role has
     * @param plural as a member of the master's answer
     * @param path where the master has them
     */
    RoleVerb(Surroundings surroundings, String name, String plural, String path) {
        super(surroundings);
        this.name = name;
        this.plural = plural;
        this.path = path;
    }

    /** Those that are set. */
    final List<JsonNode> listed() {
        Answer answer = master().get(path)
                .orFail("Cannot list the %s.".formatted(plural), "Run 'moor doctor' to diagnose the problem.");
        answer(answer.json());
        return Json.elements(answer.json().path(plural));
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

    final void set(String of, ObjectNode body) {
        answered(master().put(path + MasterClient.path(of), body), "set", of);
    }

    final void remove(String of) {
        answered(master().delete(path + MasterClient.path(of)), "remove", of);
    }

    private void answered(Answer answer, String deed, String of) {
        answer(answer.orFail(
                        "Cannot %s the %s of role '%s'.".formatted(deed, name, of),
                        "See the current settings with 'moor %s list'.".formatted(name))
                .json());
    }
}
