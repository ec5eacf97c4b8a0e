package io.moorage.cli.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.SecretRules;
import io.moorage.api.secret.SecretStore;
import io.moorage.api.tenancy.Environment;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.TerminalText;
import io.moorage.cli.text.Words;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.RightsApi;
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
        description = "Set, list, roll back and remove the secrets that tasks receive at launch.",
        footer = {
            "",
            "set NAME                store standard input as the next version",
            "list                    list names and versions; values cannot be read back",
            "history NAME            list the kept versions",
            "rollback NAME --to N    add a version with the value of version N",
            "rm NAME                 remove all versions; running tasks keep their value",
            "rotate-key              encrypt all secrets with a new random key"
        })
public final class SecretVerb extends AskingVerb {
    private static final String EXAMPLE = "Example: moor secret set db-password < password.txt";
    private static final String CHECK_NAME = "Check its name and role with 'moor secret list'.";

    enum Action {
        set,
        list,
        history,
        rollback,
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

    @Option(
            names = "--env",
            paramLabel = "APPLICATION/ENV",
            description = "use that role's environment, such as shop/staging, which has its own secrets")
    private Optional<String> environment = Optional.empty();

    @Option(names = "--to", paramLabel = "N", description = "the version to roll back to")
    private Optional<Integer> to = Optional.empty();

    @Option(names = "--raw", description = "keep the newline at the end of a one-line value")
    private boolean raw;

    public SecretVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        // Checked here because the parser's error would print a value that was given as an argument.
        if (names.size() != (action == Action.list || action == Action.rotateKey ? 0 : 1)) {
            throw usage(
                    "'list' and 'rotate-key' take no name, and the other actions take one. The value is read from standard input.");
        }
        if (to.isPresent() != (action == Action.rollback)) {
            throw usage(
                    "'rollback' needs '--to' with a version from 'moor secret history', and no other action takes it.");
        }
        if (action == Action.rotateKey) {
            return rotateKey();
        }
        role = environment.map(this::roleOf).or(() -> role);
        if (action == Action.list) {
            return list();
        }
        var name = names.getFirst();
        SecretRules.nameProblem(name).ifPresent(problem -> {
            throw usage(problem);
        });
        if (action == Action.history) {
            return history(name);
        }
        var result = Json.object().put("name", name);
        if (action == Action.set) {
            var body = new SecretApi.SecretValue(
                    Optional.empty(), Optional.of(Base64.getEncoder().encodeToString(value())));
            var response = master().send(request(SecretApi.SET_SECRET, name).with(body))
                    .orFail("Cannot set secret '%s'.".formatted(name), "Fix the error above and retry.");
            printStored("Set secret '%s'".formatted(name), response.json(), result);
        } else if (action == Action.rollback) {
            int version = to.orElseThrow();
            var response = master().send(
                            request(SecretApi.ROLL_BACK_SECRET, name).with(new SecretApi.SecretRollback(version)))
                    .orFail("Cannot roll back secret '%s'.".formatted(name), "Fix the error above and retry.");
            printStored("Gave secret '%s' the value of version %d".formatted(name, version), response.json(), result);
        } else {
            master().send(request(SecretApi.REMOVE_SECRET, name))
                    .orFail("Cannot remove secret '%s'.".formatted(name), CHECK_NAME);
            say("Removed secret '%s'.".formatted(name));
        }
        answer(result);
        return ExitCode.OK;
    }

    private String roleOf(String id) {
        var named = Environment.ofId(id)
                .orElseThrow(() -> usage("'--env' takes an application and its environment, such as shop/staging."));
        try {
            return named.role(role.map(Role::new).orElseGet(this::ownRole)).value();
        } catch (IllegalArgumentException invalid) {
            throw usage(String.valueOf(invalid.getMessage()));
        }
    }

    private Role ownRole() {
        var roles = master().send(ApiRequest.of(RightsApi.GET_RIGHTS))
                .orFail("Cannot find the default role.", "Name it with '--role'.")
                .json()
                .path("roles");
        return roles.size() == 1 ? new Role(roles.get(0).asText()) : Role.DEFAULT;
    }

    private ExitCode history(String name) {
        var secret = call(
                request(SecretApi.LIST_SECRET_VERSIONS, name),
                "Cannot list the versions of secret '%s'.".formatted(name),
                CHECK_NAME);
        var table = new Table("VERSION", "CREATED", "STATE");
        for (var one : secret.versions()) {
            table.row(
                    Integer.toString(one.version()), Words.relative(one.createdAt(), now()), state(one.keyAvailable()));
        }
        say(table);
        return ExitCode.OK;
    }

    private static String state(boolean keyAvailable) {
        return keyAvailable ? "ok" : "key missing";
    }

    /** The value is stored already, so a failure to read its version is not an error. */
    private void printStored(String done, JsonNode response, ObjectNode result) {
        var newest = master().send(request(SecretApi.LIST_SECRET_VERSIONS, names.getFirst()));
        var version = "it";
        if (newest.ok()) {
            int number = newest.json().path("version").asInt();
            result.put("version", number);
            version = "version " + number;
        }
        say("%s. Tasks that start from now on receive %s.".formatted(done, version));
        printFollowers(response.path("followers"));
        result.set("followers", response.path("followers"));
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
        if (role.isPresent() || environment.isPresent()) {
            throw usage("All roles share the key. Remove '--role' and '--env'.");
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
        var table = new Table("NAME", "ROLE", "VERSION", "UPDATED", "STATE");
        for (var secret : list.secrets()) {
            var updated = Words.relative(secret.updatedAt(), now());
            table.row(
                    secret.name(),
                    secret.role(),
                    Integer.toString(secret.version()),
                    updated,
                    state(secret.keyAvailable()));
        }
        if (list.secrets().isEmpty()) {
            say("No secrets. Create one with 'moor secret set NAME%s'."
                    .formatted(role.filter(given -> !given.equals(Role.DEFAULT.value()))
                            .map(" --role "::concat)
                            .orElse("")));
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
