package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A name that is reserved for the workloads of a role and its descendants.
 *
 * @param path an absolute path such as {@code /shop/red}, which covers the paths at and below it, and the other IDs that
 *     start with {@code shop-red} or {@code shop/red} up to a character other than a letter or digit
 */
@Experimental
public record IdPrefix(String path, Role role) {
    private static final Pattern SEPARATOR = Pattern.compile("[^a-z0-9]");
    private static final int DNS_LABEL_MAX = 63;

    /** Returns whether the ID, or the DNS name that is derived from a path, lies in this prefix. */
    public boolean covers(String id) {
        if (!id.toLowerCase(Locale.ROOT).contains(firstWord())) {
            return false; // The usual case, which must be cheap.
        }
        if (!id.startsWith("/")) {
            return startsWith(flat(id), flat(path.substring(1)));
        }
        var label = dnsLabel(id);
        var cut = label.substring(0, Math.min(label.length(), DNS_LABEL_MAX)).replaceFirst("-+$", "");
        // A path below this one has such a name too.
        return endsWith(label, dnsLabel(path)) || endsWith(cut, dnsLabel(path));
    }

    /** Returns whether this prefix covers IDs of the other one, which is not just a part given to a role below this one. */
    public boolean conflictsWith(IdPrefix other) {
        boolean overlaps = covers(other.path) || covers(other.path.substring(1));
        boolean delegated = other.role.within(role) && (other.role.equals(role) || !other.path.equals(path));
        return overlaps && !delegated;
    }

    private String firstWord() {
        int end = 1;
        while (end < path.length() && Character.isLetterOrDigit(path.charAt(end))) {
            end++;
        }
        return path.substring(1, end);
    }

    /** Returns the segments in reverse order, joined by dashes: {@code web-red} for {@code /red/web}. */
    private static String dnsLabel(String path) {
        return flat(String.join("-", List.of(path.substring(1).split("/", -1)).reversed()));
    }

    private static String flat(String id) {
        return SEPARATOR.matcher(id.toLowerCase(Locale.ROOT)).replaceAll("-");
    }

    private static boolean startsWith(String name, String words) {
        return (name + "-").startsWith(words + "-");
    }

    private static boolean endsWith(String name, String words) {
        return ("-" + name).endsWith("-" + words);
    }
}
