package io.moorage.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.explain.Offering;
import io.moorage.cli.explain.SecretWaits;
import io.moorage.cli.explain.WaitingWork;
import java.util.List;
import java.util.Optional;

/**
 * Prints the parts of {@code moor explain} that all kinds share, and adds them to the JSON output.
 *
 * @param agent the only agent to report on
 */
record PlacementPrinter(Verb verb, Offering offering, Optional<String> agent) {
    void placement(WaitingWork work, ObjectNode json) {
        print(work.sentences());
        secrets(new SecretWaits(offering.master()).of(work), json);
        if (work.waiting() > 0) {
            offers(work, json);
        }
    }

    /** Prints the scheduler's and the master's reasons for not placing a task. */
    void offers(WaitingWork work, ObjectNode json) {
        print(work.deciders());
        if (!work.restriction().isEmpty()) {
            print(List.of(work.restriction()));
            return;
        }
        offering.work(work, agent).ifPresent(explained -> {
            json.set("offers", explained.json());
            print(explained.lines());
        });
    }

    void secrets(List<String> messages, ObjectNode json) {
        print(messages);
        messages.forEach(message -> json.withArrayProperty("waitingForSecrets").add(message));
    }

    private void print(List<String> lines) {
        lines.forEach(line -> verb.say("  " + line));
    }
}
