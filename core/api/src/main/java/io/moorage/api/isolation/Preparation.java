package io.moorage.api.isolation;

import io.moorage.api.Experimental;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of {@link Isolator#prepare} for a container that is about to start.
 *
 * @since 0.1
 */
@Experimental(since = "0.1")
public sealed interface Preparation {
    /**
     * An isolator's contribution to the launch of a container.
     *
     * @param environment variables to add; those set by the task take precedence
     * @param execPrefix a wrapper command that executes the arguments following it, like {@code prlimit},
     *     {@code setpriv} or {@code unshare}; empty for none. A later isolator's prefix is placed, and runs, before an
     *     earlier one's
     * @param limits the limits to apply from now on, equal to or stricter than those passed in
     */
    record Isolation(SortedMap<String, String> environment, List<String> execPrefix, Limits limits)
            implements Preparation {
        public Isolation {
            environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
            execPrefix = List.copyOf(execPrefix);
        }

        /** Returns a result that adds no variables and no wrapper command. */
        public static Isolation none(Limits limits) {
            return new Isolation(new TreeMap<>(), List.of(), limits);
        }

        public static Isolation environment(Map<String, String> environment, Limits limits) {
            return new Isolation(new TreeMap<>(environment), List.of(), limits);
        }

        public static Isolation execPrefix(List<String> execPrefix, Limits limits) {
            return new Isolation(new TreeMap<>(), execPrefix, limits);
        }
    }

    /** A rejection of the launch. {@code sentence} gives the cause and the fix. */
    record Refused(String sentence) implements Preparation {}
}
