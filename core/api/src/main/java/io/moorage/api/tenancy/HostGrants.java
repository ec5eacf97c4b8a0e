package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.format.Compatible;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a team's task may use of its agent's host. In each list, {@code *} allows everything.
 *
 * @param localUrls the {@link UrlPattern}s at loopback and link-local addresses from which the agent may download
 * @param linkLocal the link-local addresses to which the task may connect
 * @param registryLogins the prefixes of the images that the agent may pull with its own login
 */
@Experimental
@Compatible("Only in a field that an older peer ignores.")
public record HostGrants(List<String> localUrls, List<String> linkLocal, List<String> registryLogins) {
    public static final String LOCAL_URLS = "local_urls";
    public static final String LINK_LOCAL = "link_local";
    public static final String REGISTRY_LOGINS = "registry_logins";
    public static final HostGrants NONE = new HostGrants(List.of(), List.of(), List.of());

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern ADDRESS =
            Pattern.compile("169\\.254\\.%1$s\\.%1$s|(fe80|fd00:ec2):(:[0-9a-f]{1,4}){1,4}".formatted(OCTET));

    public HostGrants {
        localUrls = List.copyOf(localUrls);
        linkLocal = List.copyOf(linkLocal);
        registryLogins = List.copyOf(registryLogins);
    }

    /** Returns whether the text is one link-local address, and so is safe in a firewall's script. */
    public static boolean isLinkLocalAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    public List<UrlPattern> urlPatterns() {
        return localUrls.stream()
                .flatMap(text -> UrlPattern.parse(text).stream())
                .toList();
    }

    /** Returns whether a prefix of whole segments covers the repository, whose name starts with its registry. */
    public boolean allowsLogin(String repository) {
        return !repository.contains("/..")
                && registryLogins.stream()
                        .anyMatch(prefix ->
                                prefix.equals("*") || (repository + "/").startsWith(prefix.replaceFirst("/?$", "/")));
    }
}
