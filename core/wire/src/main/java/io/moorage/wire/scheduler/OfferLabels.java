package io.moorage.wire.scheduler;

import io.moorage.api.MinAllocatable;
import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.OfferTerms.Holding;
import java.util.SortedMap;

/**
 * What Mesos has no field for: a framework asks for it by labels in its {@code FrameworkInfo}, for all of its roles.
 *
 * <p>{@code idle-only} differs from {@code idle} in that the master preempts no tasks for the framework.
 */
final class OfferLabels {
    /** The size of the offers that it wants, such as {@code cpus:1;mem:256}. */
    static final String SLICE = "moorage.offers.slice";
    /** How many slices it may hold at a time; 1 if it does not say. */
    static final String SLICES = "moorage.offers.slices";
    /** {@code true} where others may be offered the same meanwhile. */
    static final String OPTIMISTIC = "moorage.offers.optimistic";

    /** {@code idle} or {@code idle-only} for free and reclaimed resources as revocable, or {@code reclaimed} for only the latter. */
    static final String REVOCABLE = "moorage.offers.revocable";

    private OfferLabels() {}

    static boolean any(SortedMap<String, String> labels) {
        return labels.containsKey(SLICE)
                || labels.containsKey(SLICES)
                || labels.containsKey(OPTIMISTIC)
                || labels.containsKey(REVOCABLE);
    }

    /** @throws IllegalArgumentException with a sentence if a label is not legal */
    static OfferTerms terms(SortedMap<String, String> labels, OfferTerms terms) {
        var changed = terms;
        var optimistic = labels.getOrDefault(OPTIMISTIC, "false");
        if (optimistic.equals("true")) {
            changed = changed.with(Holding.OPTIMISTIC);
        } else if (!optimistic.equals("false")) {
            throw wrong(OPTIMISTIC, optimistic, "true or false");
        }
        var revocable = labels.get(REVOCABLE);
        if (revocable != null) {
            changed = changed.with(
                    switch (revocable) {
                        case "idle" -> OfferTerms.Revocable.IDLE;
                        case "idle-only" -> OfferTerms.Revocable.IDLE_ONLY;
                        case "reclaimed" -> OfferTerms.Revocable.RECLAIMED;
                        default -> throw wrong(REVOCABLE, revocable, "idle, idle-only or reclaimed");
                    });
        }
        var slice = labels.get(SLICE);
        if (slice != null) {
            var size = MinAllocatable.parse(slice).anyOf();
            if (size.size() != 1) {
                throw wrong(SLICE, slice, "one set of amounts, such as cpus:1;mem:256");
            }
            changed = changed.with(new OfferSlice(size.getFirst(), count(labels.getOrDefault(SLICES, "1"))));
        } else if (labels.containsKey(SLICES)) {
            throw new IllegalArgumentException(
                    "Label '%s' sets the number of slices, but the slice size is missing. Add '%s'."
                            .formatted(SLICES, SLICE));
        }
        return changed;
    }

    private static int count(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw wrong(SLICES, text, "a whole number");
        }
    }

    static IllegalArgumentException wrong(String label, String value, String wanted) {
        return new IllegalArgumentException("Label '%s' is '%.60s', but must be %s.".formatted(label, value, wanted));
    }
}
