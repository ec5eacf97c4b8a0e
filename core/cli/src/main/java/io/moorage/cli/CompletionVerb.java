package io.moorage.cli;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.help.CompletionScript;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "completion",
        description = "Print a script that completes commands, flags and file names.",
        footer = {
            "",
            "bash: moor completion bash > ~/.moor-completion, then add 'source ~/.moor-completion' to ~/.bashrc",
            "zsh:  moor completion zsh > ~/.moor-completion, then add 'source ~/.moor-completion' to ~/.zshrc"
        })
final class CompletionVerb extends Verb {
    enum Shell {
        bash,
        zsh
    }

    @Parameters(paramLabel = "SHELL", description = "one of ${COMPLETION-CANDIDATES}")
    private Shell shell = Shell.bash;

    @Option(names = "--checkout", hidden = true, description = "set by the launcher in a source checkout")
    private boolean checkout;

    CompletionVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        String bash = CompletionScript.generate(Moor.commands(invocation()), checkout);
        String script = shell == Shell.zsh ? CompletionScript.forZsh(bash) : bash;
        answer(Json.object().put("shell", shell.name()).put("script", script));
        say(script.stripTrailing());
        return ExitCode.OK;
    }
}
