package io.moorage.api;

/** The UUID of an agent's status update in text form, used for end-to-end acknowledgement. */
@Stable
public record StatusUuid(String value) implements Id {
    public StatusUuid {
        Ids.check("StatusUuid", value);
    }
}
