package io.moorage.api;

/**
 * The ID of an offer. The master assigns it and never reuses it within an epoch.
 *
 * @since 0.1
 */
@Stable(since = "0.5")
public record OfferId(String value) implements Id {
    public OfferId {
        Ids.check("OfferId", value);
    }
}
