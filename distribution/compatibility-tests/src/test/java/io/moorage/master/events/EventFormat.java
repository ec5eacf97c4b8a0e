package io.moorage.master.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.codec.RecordCodec;
import io.moorage.compatibility.Format;

/** The format of {@code /moorage/v1/events}. */
public final class EventFormat {
    private EventFormat() {}

    public static Format<?> get() {
        var type = EventRing.TurnEvent.class;
        return Format.of("events", type, Format.Encoding.JSON, EventFormat::data, RecordCodec.json(type)::decode);
    }

    private static byte[] data(EventRing.TurnEvent event) {
        var lines = new EventRing.Entry(event).buffer().toString().lines().toList();
        assertThat(lines.get(1)).isEqualTo("event: turn");
        return lines.get(2).substring("data: ".length()).getBytes(UTF_8);
    }
}
