package io.moorage.wire;

import io.moorage.api.Value;
import io.moorage.api.Value.Items;
import io.moorage.api.Value.Range;
import io.moorage.api.Value.Ranges;
import io.moorage.api.Value.Scalar;
import io.moorage.api.Value.Text;
import java.util.List;
import java.util.TreeSet;

/** Values of resources and attributes, which Mesos writes into the message that has the name: a type, and the field of that type. */
final class ValueMessages {
    private static final MessageSchema ATTRIBUTE = Schema.mesosV1().message("Attribute");
    private static final MessageSchema SCALAR = Schema.mesosV1().message("Value.Scalar");
    private static final MessageSchema RANGES = Schema.mesosV1().message("Value.Ranges");
    private static final MessageSchema RANGE = Schema.mesosV1().message("Value.Range");
    private static final MessageSchema SET = Schema.mesosV1().message("Value.Set");
    private static final MessageSchema TEXT = Schema.mesosV1().message("Value.Text");

    private ValueMessages() {}

    static Value read(Message message, String name) {
        var type = message.text("type").orElseThrow();
        var value = switch (type) {
            case "SCALAR" ->
                message.message("scalar")
                        .map(scalar -> (Value) Scalar.of(scalar.decimal("value").orElseThrow()));
            case "RANGES" -> message.message("ranges").map(ranges -> (Value) ranges(ranges));
            case "SET" -> message.message("set").map(set -> (Value) new Items(new TreeSet<>(set.texts("item"))));
            default ->
                throw new IllegalArgumentException(
                        "Resource '%s' has type %s; expected SCALAR, RANGES or SET.".formatted(name, type));
        };
        return value.orElseThrow(() -> new IllegalArgumentException(
                "Resource '%s' has type %s but no value of that type.".formatted(name, type)));
    }

    private static Ranges ranges(Message ranges) {
        return new Ranges(ranges.messages("range").stream()
                .map(range -> new Range(
                        range.number("begin").orElseThrow(), range.number("end").orElseThrow()))
                .toList());
    }

    static Message attribute(String name, Value value) {
        var message = Message.builder(ATTRIBUTE).set("name", name);
        write(message, value);
        return message.build();
    }

    /** Type and value, into a message that has the fields of one. */
    static void write(Message.Builder message, Value value) {
        switch (value) {
            case Scalar scalar ->
                message.set("type", "SCALAR")
                        .set(
                                "scalar",
                                Message.builder(SCALAR)
                                        .set("value", scalar.units())
                                        .build());
            case Ranges ranges -> message.set("type", "RANGES").set("ranges", message(ranges));
            case Items items ->
                message.set("type", "SET")
                        .set(
                                "set",
                                Message.builder(SET)
                                        .set("item", List.copyOf(items.items()))
                                        .build());
            case Text text ->
                message.set("type", "TEXT")
                        .set(
                                "text",
                                Message.builder(TEXT).set("value", text.text()).build());
        }
    }

    private static Message message(Ranges ranges) {
        return Message.builder(RANGES)
                .set(
                        "range",
                        ranges.ranges().stream()
                                .map(range -> Message.builder(RANGE)
                                        .set("begin", range.begin())
                                        .set("end", range.end())
                                        .build())
                                .toList())
                .build();
    }
}
