package io.moorage.server.master;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.text.Words;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.UserText;
import io.moorage.master.alerts.AlertConfig;
import io.moorage.master.outbound.OperatorWebhook;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags of alerts. No error message repeats the URL, which may be a secret. */
final class AlertOptions {
    private static final String FILE = "file://";

    @Option(
            names = "--alert-webhook",
            paramLabel = "URL",
            description = "post cluster problems to this URL when they start and end; the same on all masters. "
                    + "Use the config file or file:///PATH to keep the URL out of the process list (default: none)")
    private Optional<String> webhook = Optional.empty();

    @Option(
            names = "--alert-after",
            paramLabel = "DURATION",
            description =
                    "how long a critical problem lasts before it is sent, and the time between messages and retries. "
                            + "A warning waits 4 times as long, and an end twice as long, or longer after flapping or a failover (default: ${DEFAULT-VALUE})")
    private String after = "30s";

    Optional<AlertConfig> config() {
        var delay = Words.parsedDuration(after)
                .filter(time -> time.toSeconds() >= 1 && time.compareTo(Duration.ofHours(1)) <= 0)
                .orElseThrow(() -> FailedException.usage(
                        "Invalid value for --alert-after: '%s'.".formatted(after),
                        "Expected a duration from 1s to 1h.",
                        "Example: --alert-after 30s"));
        return webhook.map(text -> OperatorWebhook.parse(resolve(text).strip())
                        .orElseThrow(() -> invalid("Expected an http or https URL without a user name or fragment.")))
                .map(url -> new AlertConfig(url, delay));
    }

    /** Fails for an invalid URL, unless that is in a file. */
    void checkWithoutFiles() {
        if (webhook.filter(AlertOptions::namesFile).isEmpty()) {
            config();
        }
    }

    /** A restored or joining master gets the plain path of its copy. */
    static boolean namesFile(String webhook) {
        return webhook.startsWith(FILE) || webhook.startsWith("/");
    }

    private static String resolve(String text) {
        try {
            return namesFile(text) ? UserText.read(Path.of(text.replaceFirst("^" + FILE, ""))) : text;
        } catch (IOException | InvalidTextException e) {
            throw invalid("Cannot read its file: %s.".formatted(e.getClass().getSimpleName()));
        }
    }

    private static FailedException invalid(String cause) {
        return FailedException.usage(
                "Invalid value for --alert-webhook.",
                cause,
                "Example: --alert-webhook https://chat.example.org/hooks/KEY");
    }
}
