package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.SecretRules;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.UrlPattern;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The field {@code notify}: where a workload's notifications go, and which ones.
 *
 * @param url empty if {@code secret} holds it
 * @param events empty for the default of the workload's kind
 * @param waiting how long the workload may be down or wait before that is reported
 */
@Experimental
public record NotifySpec(String url, Optional<String> secret, Format format, Set<Event> events, Duration waiting) {

    public static final String FIELD = "notify";

    private static final int URL_LENGTH_MAX = 2048;
    private static final int EVENTS_MAX = 16;
    private static final int WAITING_SECONDS_DEFAULT = 600;
    private static final int WAITING_SECONDS_MAX = 30 * 24 * 3600;

    /** The form of a request's body. */
    public enum Format {
        JSON,
        SLACK,
        /** An Adaptive Card for a workflow of Microsoft Teams. */
        TEAMS
    }

    /** The cause of a notification. */
    public enum Event {
        FAILURE,
        SUCCESS,
        CRASHLOOP,
        WAITING,
        RECOVERY;

        /** Returns the name in JSON. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public NotifySpec {
        events = Set.copyOf(events);
    }

    /**
     * Reads the field of a workload. A definition for Marathon or Chronos may use the name for another purpose, so there it
     * counts only if it is valid.
     */
    public static Optional<NotifySpec> read(Cursor workload) {
        if (workload.dialect() == Dialect.NATIVE) {
            return workload.object(FIELD).map(NotifySpec::readObject);
        }
        var problems = new Problems(Dialect.NATIVE);
        return Optional.of(workload.get(FIELD))
                .filter(JsonNode::isObject)
                .map(given -> readObject(new Cursor(given, problems)))
                .filter(spec -> problems.all().isEmpty());
    }

    static NotifySpec readObject(Cursor fields) {
        var url = fields.text("url", URL_LENGTH_MAX);
        var secret = fields.text("secret", Cursor.NAME_LENGTH_MAX);
        if (fields.has("url") == fields.has("secret")) {
            fields.invalid("Must have either 'url' or 'secret', the name of a secret that holds the URL.");
        }
        if (url.isPresent() && UrlPattern.parseUrl(url.get()).isEmpty()) {
            fields.invalidAt("url", "Must be an http or https URL without a user name or fragment.");
        }
        secret.flatMap(SecretRules::nameProblem).ifPresent(problem -> fields.invalidAt("secret", "%s", problem));
        var spec = new NotifySpec(
                url.orElse(""),
                secret,
                fields.choice("format", Format.class, Format.JSON),
                readEvents(fields),
                Duration.ofSeconds(fields.integer("waitingSeconds", WAITING_SECONDS_DEFAULT, 1, WAITING_SECONDS_MAX)));
        fields.rejectUnknown();
        return spec;
    }

    private static Set<Event> readEvents(Cursor fields) {
        var known = Stream.of(Event.values()).map(Event::label).toList();
        var names = fields.texts("events", EVENTS_MAX, Cursor.NAME_LENGTH_MAX);
        var events = EnumSet.noneOf(Event.class);
        for (var name : names) {
            int index = known.indexOf(name.toLowerCase(Locale.ROOT));
            if (index < 0) {
                fields.invalidAt("events", "Unknown event '%s'. List one or more of %s.", Cursor.shorten(name), known);
            } else {
                events.add(Event.values()[index]);
            }
        }
        if (fields.has("events") && names.isEmpty()) {
            fields.invalidAt("events", "Must list one or more of %s.", known);
        }
        return events;
    }

    /** Adds the field to a definition, without its defaults. */
    public void write(ObjectNode workload) {
        var json = workload.putObject(FIELD);
        json.put(secret.isPresent() ? "secret" : "url", secret.orElse(url));
        if (format != Format.JSON) {
            json.put("format", format.name().toLowerCase(Locale.ROOT));
        }
        events.stream()
                .sorted()
                .forEach(event -> json.withArrayProperty("events").add(event.label()));
        if (waiting.toSeconds() != WAITING_SECONDS_DEFAULT) {
            json.put("waitingSeconds", (int) waiting.toSeconds());
        }
    }

    /** Returns a copy with the given events, unless this one lists its own. */
    public NotifySpec withDefaultEvents(Set<Event> defaults) {
        return events.isEmpty() ? new NotifySpec(url, secret, format, defaults, waiting) : this;
    }

    /** Returns whether the event is sent. Without a list, all are. */
    public boolean includes(Event event) {
        return events.isEmpty() || events.contains(event);
    }

    /** Returns an error message unless the policy lets the role notify this destination. */
    public Optional<String> violation(LaunchPolicy policy, Role role) {
        return policy.notifyViolation(role, UrlPattern.parseUrl(url));
    }
}
