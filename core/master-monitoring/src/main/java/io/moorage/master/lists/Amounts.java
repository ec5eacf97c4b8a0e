package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** A running sum of scalar resources, whatever their reservations. */
final class Amounts {
    private final Map<String, Long> thousandths = new HashMap<>();

    static Amounts of(Resources resources) {
        return new Amounts().add(resources);
    }

    Amounts add(Resources resources) {
        resources.flattened().byName().forEach((name, value) -> {
            if (value instanceof Value.Scalar scalar) {
                thousandths.merge(name, scalar.thousandths(), Long::sum);
            }
        });
        return this;
    }

    void add(Amounts other) {
        other.thousandths.forEach((name, amount) -> thousandths.merge(name, amount, Long::sum));
    }

    long thousandths(String name) {
        return thousandths.getOrDefault(name, 0L);
    }

    double fraction(String name, Amounts total) {
        return total.thousandths(name) == 0 ? 0 : (double) thousandths(name) / total.thousandths(name);
    }

    double dominantShare(Amounts total, Set<String> excluded) {
        return thousandths.keySet().stream()
                .filter(name -> !excluded.contains(name))
                .mapToDouble(name -> fraction(name, total))
                .max()
                .orElse(0);
    }

    void writeTo(ObjectNode json, String field) {
        var amounts = json.putObject(field);
        thousandths.forEach((name, amount) -> amounts.put(name, amount / 1000.0));
    }
}
