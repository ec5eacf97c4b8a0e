package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.engine.notice.Subject;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A condition that needs an operator's attention.
 *
 * @param alertKey tells the problem's alert from others of its subject; empty if the problem is not sent to the webhook
 */
record Problem(
        boolean critical,
        String type,
        Subject subject,
        String title,
        String message,
        Optional<Instant> since,
        String alertKey) {
    /** The alert key of a master or agent that does not respond, whose other problems are unknown. */
    static final String CONNECTION = "connection";

    private static final Pattern QUOTED_NAME = Pattern.compile("\\B'[^']+'");

    /** Likely causes come before their effects. */
    private static final List<String> TYPES = List.of(
            "master",
            "restore",
            "storage",
            "backup",
            "plugin",
            "agent",
            "clock",
            "ingress",
            "disk",
            "volume",
            "data",
            "crashing",
            "stuck",
            "unschedulable",
            "unhealthy",
            "failed",
            "skipped",
            "certificate",
            "notification",
            "framework");

    static final Listing<Problem> LIST = new Listing<>(
                    "rank",
                    Comparator.comparing((Problem row) -> row.since.orElse(Instant.MIN))
                            .reversed()
                            .thenComparing(Problem::title)
                            .thenComparing(row -> row.subject.id()))
            .search(row -> List.of(row.title, row.message))
            .status(Problem::status, List.of("critical", "warning"))
            .choice("type", Problem::type, TYPES)
            .sort("rank", row -> (row.critical ? 0 : TYPES.size()) + TYPES.indexOf(row.type))
            .sort("since", row -> row.since.orElse(null));

    Problem(boolean critical, String type, Subject subject, String title, String message) {
        this(critical, type, subject, title, message, Optional.empty());
    }

    /** Identifies the alert by the type and the quoted names in the title, or else by the title without its numbers. */
    Problem(boolean critical, String type, Subject subject, String title, String message, Optional<Instant> since) {
        this(critical, type, subject, title, message, since, type + " " + stablePart(title));
    }

    private static String stablePart(String title) {
        var names =
                QUOTED_NAME.matcher(title).results().map(name -> name.group()).toList();
        return names.isEmpty() ? title.replaceAll("\\d", "") : String.join(" ", names);
    }

    Problem alertedAs(String key) {
        return new Problem(critical, type, subject, title, message, since, key);
    }

    Problem notAlerted() {
        return alertedAs("");
    }

    String status() {
        return critical ? "critical" : "warning";
    }

    ObjectNode toJson() {
        var json = JsonText.object()
                .put("status", status())
                .put("type", type)
                .put("title", title)
                .put("message", message);
        since.ifPresent(at -> json.put("since", at.toString()));
        return json.set("subject", ChangeRow.json(subject));
    }
}
