package io.moorage.cli.command;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.text.ControlCharacters;
import java.util.Locale;

/** How the end of a verb is told: to a person on standard error, to a program as JSON on standard output. */
public final class Failures {
    private Failures() {}

    public static ExitCode print(FailedException failed, boolean json, Surroundings surroundings) {
        if (json) {
            var error = Json.object();
            error.putObject("error")
                    .put("code", failed.exitCode().name().toLowerCase(Locale.ROOT))
                    .put("what", failed.what())
                    .put("why", failed.why())
                    .put("remedy", failed.remedy());
            surroundings.out().println(ControlCharacters.escape(Json.pretty(error)));
        } else {
            surroundings.err().println("moor: " + ControlCharacters.escape(failed.what()));
            surroundings.err().println("  Why:        " + indented(failed.why()));
            surroundings.err().println("  What to do: " + indented(failed.remedy()));
        }
        return failed.exitCode();
    }

    public static void warn(String message, Surroundings surroundings) {
        surroundings.err().println("moor: warning: " + ControlCharacters.escape(message));
    }

    private static String indented(String text) {
        return ControlCharacters.escape(text.strip()).replace("\n", "\n              ");
    }
}
