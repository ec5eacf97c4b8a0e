package io.moorage.master.exec;

import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ExecRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the JSON body that requests a session. */
public final class ExecBody {
    public static final Set<String> FIELDS = Set.of("command", "env", "tty");

    private ExecBody() {}

    /** Returns the request; throws {@link IllegalArgumentException} if the body is invalid. */
    public static ExecRequest read(JsonObject body) {
        var commandRule = "'command' must be a list of strings.";
        var envRule = "'env' must be an object with string values.";
        var ttyRule = "'tty' must be an object with the integers 'rows' and 'columns'.";
        var argv = as(JsonArray.class, body.getValue("command"), commandRule).stream()
                .map(word -> as(String.class, word, commandRule))
                .toList();
        var environment = new TreeMap<String, String>();
        as(JsonObject.class, body.getValue("env", new JsonObject()), envRule)
                .forEach(entry -> environment.put(entry.getKey(), as(String.class, entry.getValue(), envRule)));
        var terminal = Optional.ofNullable(body.getValue("tty"))
                .map(tty -> as(JsonObject.class, tty, ttyRule))
                .map(tty -> new TerminalSize(
                        as(Integer.class, tty.getValue("rows"), ttyRule),
                        as(Integer.class, tty.getValue("columns"), ttyRule)));
        return new ExecRequest(argv, environment, terminal);
    }

    private static <T> T as(Class<T> type, @Nullable Object value, String rule) {
        if (value == null || !type.isInstance(value)) {
            throw new IllegalArgumentException(rule);
        }
        return type.cast(value);
    }
}
