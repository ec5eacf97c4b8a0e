package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The field {@code notify} in the format {@code moorage: 1}. */
@Stable
public final class NotifyField {
    public static final Field FIELD = Field.object(
                    NotifySpec.FIELD,
                    "A webhook that is called when the workload fails, finishes, is down or waits too long. The launch policy must allow its destination.",
                    Field.text("url", "The HTTP or HTTPS destination."),
                    Field.text("secret", "The name of a secret that holds the URL, instead of 'url'."),
                    Field.choice("format", List.of("json", "slack", "teams"), "The form of the request's body.")
                            .byDefault("json"),
                    Field.choice(
                                    "events",
                                    Stream.of(NotifySpec.Event.values())
                                            .map(NotifySpec.Event::label)
                                            .toList(),
                                    "Some of failure, success, crashloop, waiting and recovery. If omitted, all are sent, except success with a schedule.")
                            .list(16),
                    Field.duration(
                                    "waiting",
                                    Duration.ofSeconds(1),
                                    Duration.ofDays(30),
                                    "How long the workload may be down, lack instances or stall before 'waiting' is sent.")
                            .byDefault("10m")
                            .formerly("waitingSeconds"))
            .shortFor("url")
            .formerly("webhook");

    private NotifyField() {}

    @Experimental
    public static Optional<NotifySpec> read(Values definition) {
        return definition.object(NotifySpec.FIELD).map(notify -> {
            var fields = notify.json().deepCopy().put("waitingSeconds", notify.seconds("waiting"));
            fields.remove("waiting");
            return NotifySpec.readObject(
                    Cursor.at(fields, notify.cursor().path(), notify.cursor().problems()));
        });
    }

    /** Adds the field in its complete form. */
    @Experimental
    public static void write(ObjectNode definition, NotifySpec spec) {
        var json = definition
                .putObject(NotifySpec.FIELD)
                .put(spec.secret().isPresent() ? "secret" : "url", spec.secret().orElse(spec.url()))
                .put("format", spec.format().name().toLowerCase(Locale.ROOT));
        spec.events().stream()
                .sorted()
                .forEach(event -> json.withArrayProperty("events").add(event.label()));
        json.put("waiting", Units.text(spec.waiting()));
    }
}
