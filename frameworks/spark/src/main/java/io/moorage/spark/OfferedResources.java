package io.moorage.spark;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.Resource;
import org.apache.mesos.Protos.Value;

/** The unused part of one offer. Amounts are kept in thousandths, which is the master's precision. */
final class OfferedResources {
    private final List<Resource.Builder> remaining;

    /** Reserved resources come first, because no other role can use them. */
    OfferedResources(Offer offer) {
        remaining = offer.getResourcesList().stream()
                .sorted(Comparator.comparingInt(Resource::getReservationsCount).reversed())
                .map(Resource::toBuilder)
                .toList();
    }

    static List<Resource> unreserved(Map<String, Long> amounts) {
        return amounts.entrySet().stream()
                .map(amount -> Resource.newBuilder()
                        .setName(amount.getKey())
                        .setType(Value.Type.SCALAR)
                        .setScalar(scalar(amount.getValue() * 1000))
                        .build())
                .toList();
    }

    /** Returns how many executors of a size hold the resources. */
    static int executorsIn(List<Resource> resources, Map<String, Long> size) {
        long cpus = resources.stream()
                .filter(resource -> resource.getName().equals("cpus"))
                .mapToLong(resource -> thousandths(resource.toBuilder()))
                .sum();
        return (int) Math.ceil(cpus / (size.getOrDefault("cpus", 1L) * 1000.0));
    }

    boolean covers(Map<String, Long> amounts, boolean revocable) {
        return amounts.entrySet().stream()
                .allMatch(amount -> named(amount.getKey(), revocable).stream()
                                .mapToLong(OfferedResources::thousandths)
                                .sum()
                        >= amount.getValue() * 1000);
    }

    /** Takes the amounts. Free resources are offered as both regular and revocable, so regular ones reduce both. */
    List<Resource> take(Map<String, Long> amounts, boolean revocable) {
        var fromRevocable = subtract(amounts, true);
        return revocable ? fromRevocable : subtract(amounts, false);
    }

    private List<Resource> subtract(Map<String, Long> amounts, boolean revocable) {
        var taken = new ArrayList<Resource>();
        amounts.forEach((name, amount) -> {
            long needed = amount * 1000;
            for (var resource : named(name, revocable)) {
                long part = Math.min(needed, thousandths(resource));
                if (part > 0) {
                    taken.add(resource.clone().setScalar(scalar(part)).build());
                    resource.setScalar(scalar(thousandths(resource) - part));
                    needed -= part;
                }
            }
        });
        return taken;
    }

    private List<Resource.Builder> named(String name, boolean revocable) {
        return remaining.stream()
                .filter(resource -> resource.getName().equals(name) && resource.hasRevocable() == revocable)
                .toList();
    }

    private static long thousandths(Resource.Builder resource) {
        return Math.round(resource.getScalar().getValue() * 1000);
    }

    private static Value.Scalar scalar(long thousandths) {
        return Value.Scalar.newBuilder().setValue(thousandths / 1000.0).build();
    }
}
