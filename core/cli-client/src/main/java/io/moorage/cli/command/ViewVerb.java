package io.moorage.cli.command;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.protocol.api.ViewApi;
import java.util.stream.Stream;

/** A command that prints what the master has composed. */
public abstract class ViewVerb extends AskingVerb {
    protected ViewVerb(Invocation invocation) {
        super(invocation);
    }

    /** Reads the response as a tree, because a record would cost the command a tenth of its time. */
    protected ExitCode show(ApiRequest<?, ViewApi.View> request, String failure) {
        var answer = master().send(json() ? request.query("format", "json") : request);
        if (answer.notFound()) {
            throw FailedException.refused(
                    failure,
                    "The master at %s is from an earlier release.".formatted(master().address()),
                    "Upgrade the masters first. Until then, name an upgraded one with --master, or use the 'moor' command of that release.");
        }
        var view = answer.json();
        if (!view.has("output")) {
            answer.orFail(failure, "Run 'moor doctor' to diagnose the problem.");
            throw FailedException.refused(
                    failure,
                    "The server at %s did not respond as a master does.".formatted(master().address()),
                    "Check the address.");
        }
        for (var warning : view.path("warnings")) {
            warn(warning.asText());
        }
        invocation().out().print(ControlCharacters.escape(view.path("output").asText()));
        invocation().out().flush();
        if (view.has("failure")) {
            throw new FailedException(
                    Stream.of(ExitCode.USAGE, ExitCode.UNREACHABLE)
                            .filter(code ->
                                    code.code() == view.at("/failure/exitCode").asInt())
                            .findFirst()
                            .orElse(ExitCode.REFUSED),
                    view.at("/failure/what").asText(),
                    view.at("/failure/why").asText(),
                    view.at("/failure/remedy").asText());
        }
        return ExitCode.OK;
    }
}
