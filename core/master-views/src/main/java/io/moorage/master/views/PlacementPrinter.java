package io.moorage.master.views;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Prints the parts of {@code moor explain} that all kinds share. Unless details are requested, the text fits on one screen.
 * The JSON output always has every part.
 */
final class PlacementPrinter {
    /** Leaves room for the heading, the last line and the prompt on a screen of 24 rows. */
    private static final int ROWS_MAX = 20;

    private static final int COLUMNS = 80;
    private static final int SENTENCES_MAX = 4;

    private final Verb verb;
    private final Offering offering;
    private final Optional<String> agent;
    private final boolean details;
    private final List<String> printed = new ArrayList<>();
    private Causes causes = Causes.NONE;
    private int rows;
    private boolean omitted;

    /** Creates a printer. {@code agent} is the only agent to report on. */
    PlacementPrinter(Verb verb, Offering offering, Optional<String> agent, boolean details) {
        this.verb = verb;
        this.offering = offering;
        this.agent = agent;
        this.details = details;
    }

    /** Prints the master's explanation of a workload. Call it first. */
    Causes causes(String kind, String id, ObjectNode json) {
        causes = Causes.of(offering.master(), kind, id);
        causes.addTo(json);
        print(causes.lines());
        return causes;
    }

    void placement(WaitingWork work, ObjectNode json) {
        sentences(work.sentences());
        secrets(new SecretWaits(offering.master()).of(work), json);
        if (work.waiting() > 0) {
            offers(work, json);
        }
    }

    /** Prints the scheduler's own explanation. */
    void sentences(List<String> sentences) {
        var added = sentences.stream().filter(one -> !causes.covers(one)).toList();
        print(added, added.stream().limit(causes.external() ? 0 : SENTENCES_MAX).toList());
    }

    /** Prints the scheduler's and the master's reasons for not placing a task. */
    void offers(WaitingWork work, ObjectNode json) {
        print(
                work.deciders(),
                work.deciders().stream()
                        .filter(line ->
                                !causes.external() && !(causes.blocked() && line.startsWith(WaitingWork.CLOSEST)))
                        .toList());
        if (!work.restriction().isEmpty()) {
            print(List.of(work.restriction()));
            return;
        }
        offering.work(work, agent).ifPresent(explained -> offers(explained, json));
    }

    void offers(OfferExplanation explained, ObjectNode json) {
        json.set("offers", explained.json());
        // A workload's causes include its demand, and so do the lines on a role's workloads.
        var summary = explained.summary(demand ->
                causes.all().isEmpty() && printed.stream().noneMatch(line -> line.contains(demand.message())));
        print(explained.lines(), causes.external() ? List.of() : summary);
    }

    void secrets(List<String> messages, ObjectNode json) {
        print(messages);
        messages.forEach(message -> json.withArrayProperty("waitingForSecrets").add(message));
    }

    void print(List<String> lines) {
        print(lines, lines);
    }

    private void print(List<String> full, List<String> brief) {
        omitted |= !details && !full.equals(brief);
        for (var line : details ? full : brief) {
            boolean first = rows == 0;
            rows += Math.ceilDiv(line.length() + 2, COLUMNS);
            if (details || first || rows <= ROWS_MAX) {
                verb.say("  " + line);
                printed.add(line);
            } else {
                omitted = true;
            }
        }
    }

    void finish() {
        if (omitted) {
            verb.say("Add --details for the offers, agents and quotas in full.");
        }
    }
}
