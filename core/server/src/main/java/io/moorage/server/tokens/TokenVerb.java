package io.moorage.server.tokens;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterSearch;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.Ttl;
import io.moorage.cli.text.Table;
import io.moorage.protocol.api.TokenApi;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "token",
        description = "Create, list and revoke authentication tokens for users and frameworks.",
        footer = {
            "",
            "create NAME [--ttl 12h] [--role ROLE] [--read-only]    create a token for NAME; it is printed only once",
            "list                                                   list valid tokens, without their secrets",
            "revoke ID|NAME                                         immediately revoke one token, or all tokens of NAME",
            "",
            "moor authenticates with MOOR_TOKEN, or the token that 'create --save' stored in " + "~/.moor/tokens.",
            "These commands need no token if you can read the master's secret (DATA/secret, or --secret)."
        })
public final class TokenVerb extends OwnerVerb {
    private static final ApiRequest<?, TokenApi.TokenList> LIST = ApiRequest.of(TokenApi.LIST_TOKENS);

    enum Action {
        create,
        list,
        revoke
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "principal name or token ID")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "token lifetime, such as 30m, 12h or 7d (default: ${DEFAULT-VALUE}; at most 90d)")
    private String ttl = "12h";

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = ",",
            description = "restrict the token to this role and its descendants")
    private List<String> roles = List.of();

    @Option(names = "--read-only", description = "restrict the token to read-only requests")
    private boolean readOnly;

    @Option(names = "--save", description = "save the token in ~/.moor/tokens for this cluster instead of printing it")
    private boolean save;

    public TokenVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        return switch (action) {
            case create -> create();
            case list -> list();
            case revoke -> revoke();
        };
    }

    private ExitCode create() {
        var principal = named("create", "moor token create ann --ttl 12h");
        var request = ApiRequest.of(TokenApi.CREATE_TOKEN)
                .with(new TokenApi.TokenRequest(
                        principal, Ttl.parse(ttl).toSeconds(), Optional.of(readOnly), Optional.of(roles)));
        var answer = send(request).orFail("Cannot create the token.", "Run 'moor help token' for usage.");
        var created = request.read(answer);
        var token = created.token();
        if (save) {
            var master = master().bearing(token);
            var file = Credential.save(master, token, surroundings());
            MasterSearch.rememberMembers(master, surroundings());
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

    private ExitCode list() {
        var answer = send(LIST).orFail("Cannot list the tokens.", "Run 'moor doctor' to diagnose the problem.");
        answer(answer.json());
        var tokens = LIST.read(answer).tokens();
        if (tokens.isEmpty()) {
            say("No tokens. Create one with 'moor token create NAME'.");
            return ExitCode.OK;
        }
        var table = new Table("ID", "NAME", "ROLES", "ACCESS", "EXPIRES");
        for (var token : tokens) {
            table.row(
                    token.id(),
                    token.principal(),
                    token.roles().isEmpty() ? "all" : String.join(",", token.roles()),
                    token.readOnly() ? "read-only" : "read-write",
                    token.expiresAt().toString());
        }
        say((Object) table);
        return ExitCode.OK;
    }

    private ExitCode revoke() {
        var wanted = named("revoke", "moor token revoke ann");
        var known = send(LIST).orFail("Cannot look up the token.", "Run 'moor doctor' to diagnose the problem.");
        var ids = LIST.read(known).tokens().stream()
                .filter(token -> wanted.equals(token.id()) || wanted.equals(token.principal()))
                .map(TokenApi.Token::id)
                .toList();
        if (ids.isEmpty()) {
            throw FailedException.refused(
                    "Token '%s' not found.".formatted(wanted),
                    "No valid token has this ID or principal. It may have expired.",
                    "List valid tokens with 'moor token list'.");
        }
        for (var id : ids) {
            send(ApiRequest.of(TokenApi.REVOKE_TOKEN, id))
                    .orFail(
                            "Cannot revoke token '%s'.".formatted(id),
                            "List the remaining tokens with 'moor token list'.");
            say("Revoked token '%s'.".formatted(id));
        }
        answer(Json.object().put("revoked", ids.size()));
        return ExitCode.OK;
    }

    private String named(String verb, String example) {
        return name.orElseThrow(() -> FailedException.usage(
                "Invalid arguments for 'moor token %s'.".formatted(verb), "A name is required.", example));
    }
}
