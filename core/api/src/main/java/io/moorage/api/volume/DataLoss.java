package io.moorage.api.volume;

import io.moorage.api.Experimental;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Data that a request would give up. Such a request is refused until its field {@code lose} has the name of each loss.
 *
 * @param name identifies the data within the request
 * @param description what the data is and what becomes of it, as a phrase without a period
 * @since 0.6
 */
@Experimental(since = "0.6")
public record DataLoss(String name, String description) {
    private static final int LISTED_MAX = 10;

    /** Returns whether a request names all losses. */
    public static boolean allNamed(List<DataLoss> losses, Collection<String> lose) {
        return Set.copyOf(lose).containsAll(losses.stream().map(DataLoss::name).toList());
    }

    /**
     * Returns the message of a refusal.
     *
     * @param action such as {@code destroy volume 'orders'}
     */
    public static String refusal(String action, List<DataLoss> losses) {
        return "Cannot %s: that gives up the data of %s%s. To confirm, repeat the request with these names in 'lose'."
                .formatted(
                        action,
                        losses.stream()
                                .limit(LISTED_MAX)
                                .map(loss -> "'" + loss.name() + "'")
                                .collect(Collectors.joining(", ")),
                        losses.size() > LISTED_MAX ? " and %d more".formatted(losses.size() - LISTED_MAX) : "");
    }
}
