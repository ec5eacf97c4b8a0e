package io.moorage.api;

/** The ID of an offer. The master assigns it and never reuses it within an epoch. */
@Stable
public record OfferId(String value) implements Id {
    public OfferId {
        Ids.check("OfferId", value);
    }
}
