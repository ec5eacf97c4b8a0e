package io.moorage.link;

import io.moorage.api.FrameworkId;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.format.Requires;

/**
 * A service with the framework that published it.
 *
 * @param partial whether it is a {@link ServiceSample}
 */
public record PublishedService(
        FrameworkId publisher,
        ServiceAddresses service,
        @Requires(Capabilities.SERVICE_SAMPLES) Boolean partial) {
    public PublishedService {
        partial = Boolean.TRUE.equals(partial);
    }

    /** Creates an entry with all addresses. */
    public PublishedService(FrameworkId publisher, ServiceAddresses service) {
        this(publisher, service, false);
    }
}
