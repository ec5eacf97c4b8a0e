package io.moorage.cli.events;

import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.ControlCharacters;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** One line of {@code moor events}. An estimated time is marked with a tilde. */
public record EventLine(Instant at, boolean estimated, Notice notice) {
    public String text() {
        String message =
                notice.isAboutTask() ? notice.message().replace(notice.id(), Task.name(notice.id())) : notice.message();
        return "%s%s %-7s  %s"
                .formatted(
                        at.truncatedTo(ChronoUnit.SECONDS),
                        estimated ? "~" : " ",
                        notice.warning() ? "warning" : "info",
                        ControlCharacters.escapeLine(message));
    }
}
