package io.moorage.agent.runtime.extension;

import io.moorage.api.ResourceRules;
import io.moorage.api.Resources;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value;
import io.moorage.api.resource.HostFacts;
import io.moorage.api.resource.ResourceUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of one detection of a resource type.
 *
 * @param amount present only for a resource without units
 * @param failure why the detection failed; nothing is available then
 */
record Detection(List<ResourceUnit> units, Optional<Value> amount, Optional<String> failure, UnitPolicy policy) {
    static final int UNITS_MAX = 100_000;
    static final int DEVICES_MAX = 256;
    private static final int PROBLEMS_SHOWN_MAX = 5;

    static Detection failed(String failure) {
        return new Detection(List.of(), Optional.empty(), Optional.of(failure), UnitPolicy.WHOLE);
    }

    /** Calls the resource type and validates its results. Blocks. */
    static Detection of(GuardedExtension type, HostFacts host) throws ExtensionException {
        var units = type.call("units", () -> List.copyOf(type.resourceType().units(host)));
        if (units.size() > UNITS_MAX) {
            throw new ExtensionException("%s reported more than %d units".formatted(type, UNITS_MAX));
        }
        var ids = new HashSet<String>();
        for (var unit : units) {
            if (!ids.add(unit.id())) {
                throw new ExtensionException("%s reported unit '%s' twice".formatted(type, unit.id()));
            }
        }
        Optional<Value> amount = units.isEmpty()
                ? type.call("detect", () -> type.resourceType().detect(host).map(value -> valid(type.name(), value)))
                : Optional.empty();
        var policy = type.call(
                "unitPolicy", () -> Objects.requireNonNull(type.resourceType().unitPolicy()));
        if (policy == UnitPolicy.ONE_DEVICE
                && units.stream().map(ResourceUnit::device).distinct().count() > DEVICES_MAX) {
            throw new ExtensionException("%s reported more than %d devices".formatted(type, DEVICES_MAX));
        }
        return new Detection(units, amount, Optional.empty(), policy);
    }

    private static Value valid(String name, Value value) {
        ResourceRules.problem(Resources.of(Map.of(name, value))).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        return value;
    }

    Stream<String> problems() {
        return Stream.concat(
                failure.stream(),
                units.stream()
                        .flatMap(unit -> unit.problem().stream()
                                .map(text -> "unit '%s' is unhealthy: %s".formatted(unit.id(), text)))
                        .limit(PROBLEMS_SHOWN_MAX));
    }
}
