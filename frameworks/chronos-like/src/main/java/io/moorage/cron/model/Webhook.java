package io.moorage.cron.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UrlPattern;
import io.moorage.workload.json.Cursor;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The destination of a job's notifications.
 *
 * @param lateAfter the time from a run's due time until it is late, unless it has launched
 */
public record Webhook(String url, Set<Event> events, Duration lateAfter) {
    private static final String RULE = "webhooks";
    private static final int URL_LENGTH_MAX = 2048;
    private static final int EVENTS_MAX = 16;
    private static final int LATE_SECONDS_DEFAULT = 60;

    /** The cause of a notification. */
    public enum Event {
        FAILURE,
        RECOVERY,
        LATE;

        /** Returns the name in JSON. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Webhook {
        events = Set.copyOf(events);
    }

    static Webhook read(Cursor webhook) {
        var url = webhook.requiredText("url", URL_LENGTH_MAX);
        if (UrlPattern.parseUrl(url).isEmpty()) {
            webhook.invalidAt("url", "Must be an http or https URL without a user name or fragment.");
        }
        int seconds = webhook.integer("lateAfterSeconds", LATE_SECONDS_DEFAULT, 1, JobLimits.SECONDS_MAX);
        return new Webhook(url, readEvents(webhook), Duration.ofSeconds(seconds));
    }

    private static Set<Event> readEvents(Cursor webhook) {
        var events = EnumSet.allOf(Event.class);
        if (webhook.has("events")) {
            var names = webhook.texts("events", EVENTS_MAX, JobLimits.NAME_LENGTH_MAX).stream()
                    .map(name -> name.toLowerCase(Locale.ROOT))
                    .collect(Collectors.toSet());
            events.removeIf(event -> !names.contains(event.label()));
            if (events.size() < names.size()) {
                webhook.invalidAt("events", "Must list only failure, recovery and late.");
            }
        }
        return events;
    }

    /** Returns an error message unless the rule {@code webhooks} or the rule {@code notify} grants the URL. */
    public Optional<String> violation(Requester caller, Role role) {
        return caller.rules(role)
                .filter(rules -> !rules.allows(RULE, url)
                        && rules.lists().getOrDefault(RULE, List.of()).stream().noneMatch(this::isBelow)
                        && !grantedByNotify(caller, role))
                .map(rules ->
                        "Launch policy rule '%s' of role '%s' does not allow this webhook URL. Remove the setting, or ask an operator to grant it."
                                .formatted(RULE, role.value()));
    }

    /**
     * Returns a warning if the master will not call the URL.
     *
     * @param allowedHttp the destinations of {@code --allow-http}
     */
    public Optional<String> blocked(Requester caller, Role role, List<UrlPattern> allowedHttp) {
        var parsed = UrlPattern.parseUrl(url).orElseThrow();
        return grantedByNotify(caller, role) || allowedHttp.stream().anyMatch(pattern -> pattern.allows(parsed))
                ? Optional.empty()
                : Optional.of(
                        "The webhook at %s://%s is blocked. Ask an operator to allow it in the launch policy's 'notify', or with '--allow-http cron=URL' on the masters."
                                .formatted(parsed.getScheme(), parsed.getRawAuthority()));
    }

    private boolean grantedByNotify(Requester caller, Role role) {
        return caller.policy().notifyViolation(role, UrlPattern.parseUrl(url)).isEmpty();
    }

    private boolean isBelow(String granted) {
        var path = url.split("\\?", 2)[0] + "/";
        var prefix = granted.endsWith("/") ? granted : granted + "/";
        // A server may resolve escapes and dot segments to a path outside the grant.
        return path.startsWith(prefix) && !path.substring(prefix.length()).contains("%") && !path.contains("/..");
    }

    void write(ObjectNode json) {
        json.put("url", url).put("lateAfterSeconds", lateAfter.toSeconds());
        events.stream().sorted().map(Event::label).forEach(json.putArray("events")::add);
    }
}
