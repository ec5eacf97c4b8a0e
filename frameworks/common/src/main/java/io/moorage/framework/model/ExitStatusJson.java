package io.moorage.framework.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ExitStatus;
import java.util.Optional;

/** The JSON form of an exit status: one field, whose name shows how the process ended. */
public record ExitStatusJson(String codeField, String unknownField) {
    /** The form of an exit status that has an object of its own. */
    public static final ExitStatusJson NESTED = new ExitStatusJson("code", "unknown");

    public void write(ObjectNode json, ExitStatus status) {
        switch (status) {
            case ExitStatus.Exited exited -> json.put(codeField, exited.code());
            case ExitStatus.Signalled signalled -> json.put("signal", signalled.signal());
            case ExitStatus.OutOfMemory outOfMemory -> json.put("outOfMemory", true);
            case ExitStatus.Unknown unknown -> json.put(unknownField, true);
        }
    }

    public Optional<ExitStatus> read(JsonNode json) {
        return json.optional(codeField)
                .<ExitStatus>map(code -> new ExitStatus.Exited(code.intValue()))
                .or(() -> json.optional("signal").map(signal -> new ExitStatus.Signalled(signal.intValue())))
                .or(() -> json.optional("outOfMemory").map(flag -> new ExitStatus.OutOfMemory()))
                .or(() -> json.optional(unknownField).map(flag -> new ExitStatus.Unknown()));
    }
}
