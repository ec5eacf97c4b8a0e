package io.moorage.api;

import java.util.Optional;

/**
 * Where a machine is, as Mesos' DomainInfo says it: machines of one zone may fail together, and another region is far away.
 */
public record FaultDomain(String region, String zone) {
    public FaultDomain {
        if (region.isBlank() || zone.isBlank() || region.contains("/") || zone.contains("/")) {
            throw new IllegalArgumentException(
                    "A fault domain requires a region and a zone, neither containing '/'; got '%s' and '%s'. Example: eu/eu-1a."
                            .formatted(region, zone));
        }
    }

    /**
     * Reads {@code REGION/ZONE}; nothing is said by an empty text.
     *
     * @throws IllegalArgumentException with a sentence if the text is something else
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

    /** As {@link #parse} reads it. */
    @Override
    public String toString() {
        return region + "/" + zone;
    }
}
