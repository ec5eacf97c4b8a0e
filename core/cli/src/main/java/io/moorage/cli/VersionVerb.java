package io.moorage.cli;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.HostVersion;
import io.moorage.cli.command.Verb;
import io.moorage.endpoints.BuildInfo;
import picocli.CommandLine.Command;

@Command(name = "version", description = "Print the Moorage version.")
final class VersionVerb extends Verb {
    VersionVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        String java = Runtime.version().toString();
        String commit = BuildInfo.CURRENT.commit();
        answer(Json.object()
                .put("moorage", HostVersion.text())
                .put("java", java)
                .put("commit", commit));
        say("Moorage %s (Java %s)".formatted(HostVersion.text(), java));
        if (!commit.isEmpty()) {
            say("Built from commit %s.".formatted(commit));
        }
        return ExitCode.OK;
    }
}
