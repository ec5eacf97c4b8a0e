package io.moorage.api;

import java.util.Optional;

/**
 * The location of a machine, as in Mesos' {@code DomainInfo}. Machines in the same zone may fail together, and
 * different regions are far apart.
 */
@Experimental
public record FaultDomain(String region, String zone) {
    public FaultDomain {
        if (region.isBlank() || zone.isBlank() || region.contains("/") || zone.contains("/")) {
            throw new IllegalArgumentException(
                    "A fault domain requires a region and a zone, neither containing '/'; got '%s' and '%s'. Example: eu/eu-1a."
                            .formatted(region, zone));
        }
    }

    /**
     * Parses {@code REGION/ZONE}. Returns empty for an empty string.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static Optional<FaultDomain> parse(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        int slash = text.indexOf('/');
        return Optional.of(
                slash < 0
                        ? new FaultDomain(text, "")
                        : new FaultDomain(text.substring(0, slash), text.substring(slash + 1)));
    }

    /** Returns the form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return region + "/" + zone;
    }
}
