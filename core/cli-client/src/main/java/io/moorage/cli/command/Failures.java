package io.moorage.cli.command;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.ControlCharacters;
import java.util.Locale;

/** How the end of a verb is told: to a person on standard error, to a program as JSON on standard output. */
public final class Failures {
    private Failures() {}

    public static ExitCode print(FailedException failed, boolean json, Invocation invocation) {
        if (json) {
            var error = Json.object();
            error.putObject("error")
                    .put("code", failed.exitCode().name().toLowerCase(Locale.ROOT))
                    .put("what", failed.what())
                    .put("why", failed.why())
                    .put("remedy", failed.remedy());
            invocation.out().println(ControlCharacters.escape(Json.pretty(error)));
        } else {
            invocation.err().println("moor: " + ControlCharacters.escape(failed.what()));
            invocation.err().println("  Why:        " + indented(failed.why()));
            invocation.err().println("  What to do: " + indented(failed.remedy()));
        }
        return failed.exitCode();
    }

    public static void warn(String message, Invocation invocation) {
        invocation.err().println("moor: warning: " + ControlCharacters.escape(message));
    }

    private static String indented(String text) {
        return ControlCharacters.escape(text.strip()).replace("\n", "\n              ");
    }
}
