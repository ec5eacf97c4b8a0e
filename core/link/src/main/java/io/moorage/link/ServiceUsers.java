package io.moorage.link;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * The links whose agents may use the addresses of a service. Other agents only have a {@link ServiceSample}, and would follow the
 * service before they connect to it.
 *
 * @param newestLink the links after this one were not known yet, so they count too
 */
public record ServiceUsers(Set<Long> links, long newestLink) {
    public static final ServiceUsers ALL = new ServiceUsers(Set.of(), Long.MIN_VALUE);

    public ServiceUsers {
        // Neighboring numbers have neighboring hash codes, for which Set.copyOf is slow.
        links = Collections.unmodifiableSet(new HashSet<>(links));
    }

    public boolean includes(long link) {
        return link > newestLink || links.contains(link);
    }
}
