package io.moorage.cli.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.SecretRules;
import io.moorage.api.secret.SecretStore;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.TerminalText;
import io.moorage.cli.text.Words;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.SecretApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "secret",
        description = "Set, list and remove the secrets that tasks receive at launch.",
        footer = {
            "",
            "set NAME [--role ROLE]    store the value from standard input",
            "list [--role ROLE]        list names; values cannot be read back",
            "rm NAME [--role ROLE]     remove a secret; running tasks keep its value",
            "rotate-key                encrypt all secrets with a new random key"
        })
public final class SecretVerb extends AskingVerb {
    private static final String EXAMPLE = "Example: moor secret set db-password < password.txt";

    enum Action {
        set,
        list,
        rm,
        rotateKey {
            @Override
            public String toString() {
                return "rotate-key";
            }
        }
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(index = "1..*", paramLabel = "NAME", hideParamSyntax = true, description = "name of the secret")
    private List<String> names = List.of();

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "the role whose tasks may use the secret (default: the token's only role, or *)")
    private Optional<String> role = Optional.empty();

    @Option(names = "--raw", description = "keep the newline at the end of a one-line value")
    private boolean raw;

    public SecretVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        // Checked here because the parser's error would print a value that was given as an argument.
        if (names.size() != (action == Action.set || action == Action.rm ? 1 : 0)) {
            throw usage(
                    "'set' and 'rm' take one name, and the other actions take none. The value is read from standard input.");
        }
        if (action == Action.list) {
            return list();
        }
        if (action == Action.rotateKey) {
            return rotateKey();
        }
        var name = names.getFirst();
        SecretRules.nameProblem(name).ifPresent(problem -> {
            throw usage(problem);
        });
        var result = Json.object().put("name", name);
        if (action == Action.set) {
            var body = new SecretApi.SecretValue(
                    Optional.empty(), Optional.of(Base64.getEncoder().encodeToString(value())));
            var followers = master().send(request(SecretApi.SET_SECRET, name).with(body))
                    .orFail("Cannot set secret '%s'.".formatted(name), "Fix the error above and retry.")
                    .json()
                    .path("followers");
            say("Set secret '%s'. Tasks that start from now on receive it.".formatted(name));
            printFollowers(followers);
            result.set("followers", followers);
        } else {
            master().send(request(SecretApi.REMOVE_SECRET, name))
                    .orFail(
                            "Cannot remove secret '%s'.".formatted(name),
                            "Check its name and role with 'moor secret list'.");
            say("Removed secret '%s'.".formatted(name));
        }
        answer(result);
        return ExitCode.OK;
    }

    private void printFollowers(JsonNode followers) {
        if (followers.isEmpty()) {
            say("No running task is updated, because none uses this secret with 'onChange'.");
            return;
        }
        say("If the value has changed, these running tasks pick it up:");
        var table = new Table("NAME", "TASKS", "ON CHANGE");
        followers.forEach(one -> table.row(
                one.path("name").asText(),
                one.path("tasks").asText(),
                one.path("onChange").asText()));
        say(table);
    }

    private <Q, R> ApiRequest<Q, R> request(Operation<Q, R> operation, String... name) {
        var request = ApiRequest.of(operation, name);
        return role.map(given -> request.query("role", given)).orElse(request);
    }

    private ExitCode rotateKey() {
        if (role.isPresent()) {
            throw usage("All roles share the key. Remove '--role'.");
        }
        var key =
                call(request(SecretApi.ROTATE_SECRET_KEY), "Cannot rotate the key.", "Fix the error above and retry.");
        say("Rotated to key '%s'. 'moor secret list' shows when all secrets have it.".formatted(key.id()));
        printMastersWithoutKey(key.mastersWithoutKey());
        say(
                "Copy 'secret-keys' from the leader's data directory now. Without it, the secrets in later backups cannot be decrypted, not even with the cluster secret.");
        return ExitCode.OK;
    }

    private void printKey(SecretApi.SecretKey key) {
        say("Key '%s', rotated %s. %s"
                .formatted(
                        key.id(),
                        Words.relative(key.rotatedAt(), now()),
                        key.pending() == 0
                                ? "All secrets have it."
                                : "Secrets that still have an older key: %d.".formatted(key.pending())));
        printMastersWithoutKey(key.mastersWithoutKey());
    }

    private void printMastersWithoutKey(List<String> masters) {
        if (!masters.isEmpty()) {
            say("Masters that have not confirmed the key: %s. They receive it from a master that has it."
                    .formatted(String.join(", ", masters)));
        }
    }

    private ExitCode list() {
        var list = call(
                request(SecretApi.LIST_SECRETS),
                "Cannot list the secrets.",
                "Run 'moor doctor' to diagnose the problem.");
        var table = new Table("NAME", "ROLE", "UPDATED", "STATE");
        for (var secret : list.secrets()) {
            var updated = Words.relative(secret.updatedAt(), now());
            table.row(secret.name(), secret.role(), updated, secret.keyAvailable() ? "ok" : "key missing");
        }
        if (list.secrets().isEmpty()) {
            say("No secrets. Create one with 'moor secret set NAME'.");
        } else {
            say(table);
        }
        list.key().ifPresent(this::printKey);
        list.waiting().stream().map(SecretApi.SecretWait::message).distinct().forEach(this::say);
        return ExitCode.OK;
    }

    private byte[] value() {
        try {
            // Some JDKs have a console even if standard input is redirected.
            var console = TerminalText.readsKeyboard() ? System.console() : null;
            if (console != null) {
                var line = console.readPassword("Value: ");
                return line == null ? new byte[0] : new String(line).getBytes(StandardCharsets.UTF_8);
            }
            // Enough for the master to reject a value that is too large even without its CRLF.
            var bytes = System.in.readNBytes(SecretStore.VALUE_BYTES_MAX + 3);
            return raw ? bytes : withoutNewline(bytes);
        } catch (IOException e) {
            throw usage("Cannot read standard input: %s.".formatted(e.getMessage()));
        }
    }

    /** Removes the newline that {@code echo} adds. Binary and multi-line values stay unchanged. */
    static byte[] withoutNewline(byte[] bytes) {
        var line = Pattern.compile("([^\\p{Cntrl}\\x{FFFD}]*)\r?\n").matcher(new String(bytes, StandardCharsets.UTF_8));
        return line.matches() ? line.group(1).getBytes(StandardCharsets.UTF_8) : bytes;
    }

    private FailedException usage(String problem) {
        return FailedException.usage("Invalid arguments for 'moor secret %s'.".formatted(action), problem, EXAMPLE);
    }
}
