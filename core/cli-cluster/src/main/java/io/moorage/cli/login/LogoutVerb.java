package io.moorage.cli.login;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.protocol.api.LoginApi;
import picocli.CommandLine.Command;

@Command(name = "logout", description = "Revoke the token from 'moor login', and delete it from ~/.moor/tokens.")
public final class LogoutVerb extends AskingVerb {
    private static final int UNAUTHORIZED = 401;

    public LogoutVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (invocation().variable(Credential.VARIABLE).isPresent()) {
            throw FailedException.usage(
                    "Cannot sign out.",
                    "%s hides the saved token.".formatted(Credential.VARIABLE),
                    "Unset it and retry.");
        }
        var master = master();
        var token = master.token();
        boolean revoked = false;
        if (token.isPresent()) {
            var answer = master.send(ApiRequest.of(LoginApi.LOG_OUT));
            if (answer.status() != UNAUTHORIZED) {
                answer.orFail("Cannot sign out.", "The token is still valid and saved.");
            }
            revoked = answer.ok();
            Credential.delete(token.get(), invocation());
        }
        answer(Json.object().put("revoked", revoked));
        say(revoked ? "Signed out." : "You were not signed in.");
        return ExitCode.OK;
    }
}
