package io.moorage.engine.explain;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.api.resource.CountedResources;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Scalars as sentences have them, of all kinds together. */
public final class Amounts {
    private Amounts() {}

    public static String text(Resources some) {
        var scalars = CountedResources.asAmounts(some).byName().entrySet().stream()
                .filter(entry -> entry.getValue() instanceof Scalar)
                .map(entry -> text(entry.getKey(), (Scalar) entry.getValue()))
                .collect(Collectors.joining(", "));
        return scalars.isEmpty() ? "nothing" : scalars;
    }

    static String text(String resource, Scalar amount) {
        return switch (resource) {
            case Resources.MEM -> "%s MiB of memory".formatted(amount);
            case Resources.DISK -> "%s MiB of disk".formatted(amount);
            default -> "%s %s".formatted(amount, resource);
        };
    }

    /** What is missing of {@code wanted}. */
    public static Resources lack(Resources wanted, Resources has) {
        var held = CountedResources.asAmounts(has);
        var lack = new TreeMap<String, Scalar>();
        wanted.byName().forEach((name, value) -> {
            if (value instanceof Scalar scalar && scalar.thousandths() > held.thousandths(name)) {
                lack.put(name, new Scalar(scalar.thousandths() - held.thousandths(name)));
            }
        });
        return Resources.of((Map<String, Scalar>) lack);
    }

    /** Returns the amounts of those resources that are lacking. */
    static Resources ofLacking(Resources amounts, Resources lack) {
        var kept = new TreeMap<>(amounts.flattened().byName());
        kept.keySet().retainAll(lack.byName().keySet());
        return new Resources(kept);
    }
}
