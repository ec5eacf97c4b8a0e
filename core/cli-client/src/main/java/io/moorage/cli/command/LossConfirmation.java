package io.moorage.cli.command;

import io.moorage.api.volume.DataLoss;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.text.TerminalText;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shows the data that a command would give up, and goes on only with {@code --yes} or after a confirmation in a terminal. */
public record LossConfirmation(Verb verb, String failure) {
    /** The description of {@code --yes}. */
    public static final String YES = "give up the listed data without asking; required outside a terminal";

    /** A command that has a flag for this. */
    public interface Flag {
        boolean givesUpData();
    }

    /** Sends a request. If the master refuses it for its losses, confirms those and sends it once more with their names. */
    public Answer send(Function<Optional<List<String>>, Answer> request) {
        var answer = request.apply(Optional.empty());
        var losses = losses(answer);
        if (losses.isEmpty()) {
            return answer;
        }
        confirm(losses);
        return request.apply(Optional.of(losses.stream().map(DataLoss::name).toList()));
    }

    /** Returns the losses for which the master has refused a request. */
    public static List<DataLoss> losses(Answer answer) {
        return !answer.conflict()
                ? List.of()
                : answer.json()
                        .path("losses")
                        .valueStream()
                        .map(loss -> new DataLoss(
                                loss.path("name").asText(),
                                loss.path("description").asText()))
                        .toList();
    }

    public void confirm(List<DataLoss> losses) {
        if (losses.isEmpty()) {
            return;
        }
        verb.warn(losses.stream()
                .map(DataLoss::description)
                .collect(Collectors.joining("\n  ", "This gives up:\n  ", "")));
        if (!(verb instanceof Flag flag && flag.givesUpData()) && !agrees()) {
            throw FailedException.refused(
                    failure, "The loss of this data was not confirmed.", "To give it up, add --yes.");
        }
    }

    @SuppressWarnings("SystemConsoleNull") // On Java 21, it is null without a terminal.
    private static boolean agrees() {
        return TerminalText.readsKeyboard()
                && TerminalText.showsOutput()
                && Optional.ofNullable(System.console())
                        .map(console -> console.readLine("Give up this data? [y/N] "))
                        .filter(line -> line.strip().matches("(?i)y|yes"))
                        .isPresent();
    }
}
