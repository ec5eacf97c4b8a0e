package io.moorage.cli.login;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterSearch;
import io.moorage.cli.command.AskingVerb;
import io.moorage.protocol.api.LoginApi;
import io.moorage.protocol.api.TokenApi;
import io.moorage.protocol.json.RecordWriter;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "login",
        description = "Sign in with your company account, and save the token in ~/.moor/tokens.",
        footer = {
            "",
            "On a host without a browser, open the printed URL elsewhere and paste the address that it ends at."
        })
public final class LoginVerb extends AskingVerb {
    private static final String FAILURE = "Cannot sign in.";
    private static final String RETRY = "Run 'moor login' again.";
    private static final int BAD_GATEWAY = 502;
    private static final Duration BROWSER_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    @Option(names = "--no-browser", description = "print the URL instead of opening a browser")
    private boolean noBrowser;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "loopback port for the provider's redirect (default: any free port)")
    private int port;

    public LoginVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var master = master().expectingToken();
        var methods = master.get(LoginApi.GET_LOGIN_METHODS.url());
        if (!methods.unavailable() && !methods.json().path("singleSignOn").asBoolean()) {
            throw FailedException.refused(
                    FAILURE,
                    "The master at %s has no single sign-on.".formatted(master.address()),
                    "Ask an operator for a token, or to set up single sign-on (docs/operate/access.md).");
        }
        var request = ApiRequest.of(LoginApi.FINISH_LOGIN).with(authorize(master));
        save(master, request.read(orFail(sendToLeader(master, request))));
        return ExitCode.OK;
    }

    private LoginApi.LoginResult authorize(MasterClient master) throws InterruptedException {
        try (var receiver = new RedirectReceiver(port)) {
            var request = ApiRequest.of(LoginApi.START_LOGIN).query("port", receiver.port());
            var start = request.read(orFail(master.send(request)));
            if (!start.url().matches("https?://[!-~]+")) {
                throw FailedException.refused(FAILURE, "The master sent an invalid URL.", "Check --master.");
            }
            receiver.expect(start.state());
            var err = invocation().err();
            err.printf("Sign in at this address:%n%n  %s%n%n", start.url());
            if (noBrowser || !openBrowser(start.url())) {
                err.println(
                        "A browser on another host ends at an address on 127.0.0.1 that does not load. Paste that address here:");
                receiver.readPasted(System.in, this::warn);
            }
            var redirect = receiver.await(BROWSER_TIMEOUT)
                    .orElseThrow(() -> FailedException.refused(
                            FAILURE,
                            "No sign-in arrived within %d minutes.".formatted(BROWSER_TIMEOUT.toMinutes()),
                            RETRY));
            if (redirect.containsKey("error")) {
                throw FailedException.refused(
                        FAILURE,
                        "The identity provider reported '%s'. %s"
                                .formatted(redirect.get("error"), redirect.getOrDefault("error_description", ""))
                                .strip(),
                        RETRY);
            }
            return new LoginApi.LoginResult(start.attempt(), start.state(), redirect.getOrDefault("code", ""));
        }
    }

    private boolean openBrowser(String url) {
        boolean desktop = Stream.of("DISPLAY", "WAYLAND_DISPLAY")
                .anyMatch(name -> invocation().variable(name).isPresent());
        var system = System.getProperty("os.name");
        var browser = invocation().variable("BROWSER");
        List<String> command;
        if (browser.isPresent()) {
            command = List.of(browser.get(), url);
        } else if (system.startsWith("Windows")) {
            // Unlike "cmd /c start", it does not split the URL at '&'.
            command = List.of("rundll32", "url.dll,FileProtocolHandler", url);
        } else if (system.startsWith("Mac") || desktop) {
            command = List.of(system.startsWith("Mac") ? "open" : "xdg-open", url);
        } else {
            return false;
        }
        try {
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .getOutputStream()
                    .close();
            return true;
        } catch (IOException missing) {
            return false;
        }
    }

    /** Waits for a failover. A repeated request is safe, because an attempt gives at most one token. */
    private Answer sendToLeader(MasterClient master, ApiRequest<?, ?> request) throws InterruptedException {
        var deadline = now().plus(FAILOVER_TIMEOUT);
        while (now().isBefore(deadline)) {
            try {
                var answer = master.send(request);
                if (!answer.unavailable() || answer.status() == BAD_GATEWAY) {
                    return answer;
                }
            } catch (FailedException unreachable) {
                if (unreachable.exitCode() != ExitCode.UNREACHABLE) {
                    throw unreachable;
                }
            }
            Thread.sleep(RETRY_DELAY);
        }
        return master.send(request);
    }

    private static Answer orFail(Answer answer) {
        if (answer.status() == BAD_GATEWAY) {
            throw FailedException.refused(
                    FAILURE, answer.reason(), "Retry later, or ask an operator. Existing tokens keep working.");
        }
        return answer.orFail(FAILURE, RETRY);
    }

    private void save(MasterClient master, TokenApi.CreatedToken created) {
        var signedIn = master.bearing(created.token());
        Credential.save(signedIn, created.token(), invocation());
        MasterSearch.rememberMembers(signedIn, invocation());
        var token = created.details();
        answer(RecordWriter.write(token));
        say("Signed in as '%s' until %s, with %s access to %s."
                .formatted(
                        token.principal(),
                        token.expiresAt().truncatedTo(ChronoUnit.SECONDS),
                        token.readOnly() ? "read-only" : "read-write",
                        token.roles().isEmpty() ? "all roles" : "'" + String.join("', '", token.roles()) + "'"));
        if (invocation().variable(Credential.VARIABLE).isPresent()) {
            warn("%s is set, and commands use it instead. Unset it.".formatted(Credential.VARIABLE));
        }
    }
}
