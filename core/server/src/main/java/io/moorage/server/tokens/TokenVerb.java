package io.moorage.server.tokens;

import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.LearnedMasters;
import io.moorage.cli.client.MasterSearch;
import io.moorage.cli.client.TokenSession;
import io.moorage.cli.command.Ttl;
import io.moorage.cli.text.Table;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.protocol.api.SetupApi;
import io.moorage.protocol.api.TokenApi;
import io.moorage.server.process.Stopping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "token",
        description = "Create, list and revoke authentication tokens for users and frameworks.",
        footer = {
            "",
            "create NAME --role ROLE | --read-only | --admin        create a token for NAME; it is printed only once",
            "create NAME --renewing SCOPE [--role ROLE]             create a credential that only obtains short-lived tokens",
            "keep --credential FILE --to FILE                       keep such a token in a file, and revoke it on exit",
            "list                                                   list valid tokens and join tokens, without their secrets",
            "revoke ID|NAME                                         immediately revoke one token, or those of NAME and its tasks",
            "",
            "moor authenticates with MOOR_TOKEN, or the token that 'create --save' stored in " + "~/.moor/tokens.",
            "These commands need no token if you can read the master's secret (DATA/secret, or --secret)."
        })
public final class TokenVerb extends OwnerVerb {
    private static final ApiRequest<?, TokenApi.TokenList> LIST = ApiRequest.of(TokenApi.LIST_TOKENS);

    enum Action {
        create,
        list,
        revoke,
        keep
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "principal name or token ID")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "token lifetime, such as 30m, 12h or 7d (default: 12h; at most 90d)")
    private Optional<String> ttl = Optional.empty();

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = ",",
            description = "restrict the token to this role and its descendants")
    private List<String> roles = List.of();

    @Option(
            names = "--env",
            paramLabel = "APPLICATION/NAME",
            description = "restrict the token to this environment of --role (default: of the role *)")
    private Optional<String> environment = Optional.empty();

    @Option(names = "--read-only", description = "restrict the token to read-only requests")
    private boolean readOnly;

    @Option(names = "--admin", description = "allow changes in all roles and to the cluster")
    private boolean admin;

    @Option(names = "--save", description = "save the token in ~/.moor/tokens for this cluster instead of printing it")
    private boolean save;

    @Option(
            names = "--renewing",
            paramLabel = "SCOPE",
            description =
                    "create a credential for 'ingress' or 'monitoring' that does not expire; up to 16 processes can share it")
    private Optional<String> renewing = Optional.empty();

    @Option(names = "--credential", paramLabel = "FILE", description = "for keep: the output of 'create --renewing'")
    private Optional<Path> credential = Optional.empty();

    @Option(
            names = "--to",
            paramLabel = "FILE",
            description = "for keep: the token file; an existing one keeps its owner and mode")
    private Optional<Path> to = Optional.empty();

    public TokenVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        return switch (action) {
            case create -> renewing.isPresent() ? createCredential(renewing.get()) : create();
            case keep -> keep();
            case list -> list();
            case revoke -> revoke();
        };
    }

    private ExitCode create() {
        var principal = named("create", "moor token create ann --role red");
        var request = tokenRequest(principal, admin);
        var answer = send(request);
        if (!answer.ok() && PreviousRelease.rejectsAdminField(answer.reason())) {
            answer = send(tokenRequest(principal, false));
        }
        answer.orFail("Cannot create the token.", "Run 'moor help token' for usage.");
        var created = request.read(answer);
        var token = created.token();
        if (save) {
            var master = master().bearing(token);
            var file = Credential.save(master, token, invocation());
            MasterSearch.rememberMembers(master, invocation());
            say("Saved the token for '%s' in '%s'. moor will use it for %s until %s."
                    .formatted(
                            principal,
                            file,
                            master.cluster().isPresent() ? "all masters of this cluster" : master.address(),
                            created.details().expiresAt()));
            return ExitCode.OK;
        }
        answer(answer.json());
        say(token);
        return ExitCode.OK;
    }

    private ApiRequest<?, TokenApi.CreatedToken> tokenRequest(String principal, boolean forAdmin) {
        return ApiRequest.of(TokenApi.CREATE_TOKEN)
                .with(new TokenApi.TokenRequest(
                        principal,
                        Ttl.parse(ttl.orElse("12h")).toSeconds(),
                        Optional.of(readOnly),
                        Optional.of(roles()),
                        forAdmin ? Optional.of(true) : Optional.empty()));
    }

    private List<String> roles() {
        if (environment.isEmpty()) {
            return roles;
        }
        var chosen = Environment.ofId(environment.get())
                .orElseThrow(() -> FailedException.usage(
                        "Invalid value for --env: '%s'.".formatted(environment.get()),
                        "It must name an application and its environment.",
                        "moor token create ci --role red --env shop/staging"));
        return (roles.isEmpty() ? Stream.of(Role.DEFAULT) : roles.stream().map(Role::new))
                .map(role -> chosen.role(role).value())
                .toList();
    }

    private ExitCode createCredential(String scope) {
        var example = "moor token create edge --renewing ingress > edge.credential";
        if (save || admin || readOnly || ttl.isPresent()) {
            throw FailedException.usage(
                    "Cannot combine --renewing with --ttl, --admin, --read-only or --save.",
                    "The credential does not expire, and only obtains tokens of its scope.",
                    example);
        }
        var request = ApiRequest.of(TokenApi.CREATE_CREDENTIAL)
                .with(new TokenApi.CredentialRequest(named("create", example), scope, Optional.of(roles())));
        var answer = send(request);
        answer.orFail("Cannot create the credential.", "Run 'moor help token' for usage.");
        answer(answer.json());
        say(request.read(answer).token());
        return ExitCode.OK;
    }

    private ExitCode keep() throws InterruptedException {
        var example = "moor token keep --credential prometheus.credential --to token";
        if (credential.isEmpty() || to.isEmpty()) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor token keep'.", "--credential and --to are required.", example);
        }
        var session = new TokenSession(credential.get());
        try {
            if (Files.exists(to.get())
                    && (!Files.isRegularFile(to.get()) || Files.isSameFile(credential.get(), to.get()))) {
                throw FailedException.usage(
                        "Invalid value for --to.", "It must be a regular file other than the credential.", example);
            }
            var writer = new TokenFileWriter(session, new LearnedMasters(allMasters(), invocation()), to.get());
            writer.start();
            Stopping.onSignal(
                    writer, new CompletableFuture<>(), invocation(), () -> "Stopped renewing the token.", () -> {
                        answerLine(Json.object().put("file", to.get().toString()));
                        say("Keeping a token in '%s' until this command is stopped.".formatted(to.get()));
                    });
            return ExitCode.OK;
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot keep a token in '%s'.".formatted(to.get()),
                    String.valueOf(e.getMessage()),
                    "Fix the error above and retry.");
        }
    }

    private ExitCode list() {
        var answer = send(LIST).orFail("Cannot list the tokens.", "Run 'moor doctor' to diagnose the problem.");
        answer(answer.json());
        var tokens = LIST.read(answer).tokens();
        if (tokens.isEmpty()) {
            say("No tokens. Create one with 'moor token create NAME --role ROLE'.");
            return ExitCode.OK;
        }
        var table = new Table("ID", "NAME", "ROLES", "ACCESS", "EXPIRES");
        for (var token : tokens) {
            table.row(
                    token.id(),
                    token.principal(),
                    token.roles().isEmpty() ? "all" : String.join(",", token.roles()),
                    access(token),
                    token.renewing().isPresent()
                            ? "never (renewing)"
                            : token.expiresAt().toString());
        }
        say((Object) table);
        return ExitCode.OK;
    }

    private ExitCode revoke() {
        var wanted = idOrName(named("revoke", "moor token revoke ann"));
        var known = send(LIST).orFail("Cannot look up the token.", "Run 'moor doctor' to diagnose the problem.");
        var ids = LIST.read(known).tokens().stream()
                .filter(token -> wanted.equals(token.id()) || wanted.equals(token.principal()))
                .map(TokenApi.Token::id)
                .toList();
        if (!ids.contains(wanted)) {
            var request = ApiRequest.of(TokenApi.REVOKE_PRINCIPAL).with(new TokenApi.RevocationRequest(wanted));
            var answer = send(request);
            if (!PreviousRelease.lacksRevocations(answer.status())) {
                answer.orFail(
                        "Cannot revoke '%s'.".formatted(wanted), "List the remaining tokens with 'moor token list'.");
                return report(wanted, request.read(answer));
            }
        }
        for (var id : ids) {
            send(ApiRequest.of(TokenApi.REVOKE_TOKEN, id))
                    .orFail(
                            "Cannot revoke token '%s'.".formatted(id),
                            "List the remaining tokens with 'moor token list'.");
        }
        return report(wanted, new TokenApi.Revocation(ids, List.of()));
    }

    private ExitCode report(String wanted, TokenApi.Revocation revoked) {
        if (revoked.tokens().isEmpty() && revoked.tasks().isEmpty()) {
            throw FailedException.refused(
                    "Token '%s' not found.".formatted(wanted),
                    "No valid token or running task has this ID or principal. Later tasks that such a principal has submitted get no valid token.",
                    "List valid tokens with 'moor token list'.");
        }
        var json = Json.object().put("revoked", revoked.tokens().size());
        var tasks = json.putArray("tasks");
        revoked.tokens().forEach(id -> say("Revoked token '%s'.".formatted(id)));
        for (var task : revoked.tasks()) {
            tasks.add(task.taskId());
            say("Revoked the token of task '%s' in role '%s'.".formatted(task.taskId(), task.role()));
        }
        if (!tasks.isEmpty()) {
            say("The tasks keep running. To take a workload over, run its file with a changed variable.");
        }
        answer(json);
        return ExitCode.OK;
    }

    /** A join token that no master has recorded yet is given as its text. */
    private String idOrName(String given) {
        if (!given.matches("moor-(join|master|ingress)-1\\..+")) {
            return given;
        }
        var request = ApiRequest.of(SetupApi.RECORD_JOIN_TOKEN).with(new SetupApi.JoinTokenText(given));
        return request.read(send(request)
                        .orFail("Cannot revoke the join token.", "List valid tokens with 'moor token list'."))
                .id();
    }

    private static String access(TokenApi.Token token) {
        if (token.principal().startsWith("join:")) {
            return "join";
        }
        var writes = token.roles().isEmpty() ? "admin" : "read-write";
        return token.renewing().orElse(token.readOnly() ? "read-only" : writes);
    }

    private String named(String verb, String example) {
        return name.orElseThrow(() -> FailedException.usage(
                "Invalid arguments for 'moor token %s'.".formatted(verb), "A name is required.", example));
    }
}
