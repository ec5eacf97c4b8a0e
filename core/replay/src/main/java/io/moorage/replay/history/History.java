package io.moorage.replay.history;

import io.moorage.api.Role;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.pools.model.PoolReader;
import io.moorage.protocol.api.RoleApi;
import io.moorage.workload.format.Values;
import io.moorage.workload.spec.SpecReader;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a cluster had and ran in a period. It has no commands, variables or secrets.
 *
 * @param changes sorted by time; those at 0 are the state at the start
 * @param tasks sorted by start
 */
public record History(Header header, List<Change> changes, List<PastTask> tasks, Traits traits) {
    private static final double SECONDS_MAX = 10 * 365 * 24 * 3600.0;
    private static final double AMOUNT_MAX = 1e9;

    /**
     * The period, and the settings at its end.
     *
     * @param prices per CPU-hour, GiB-hour and GPU-hour of an agent that is not rented
     * @param notes what is known to be missing or assumed
     */
    public record Header(
            Instant from,
            double seconds,
            String allocator,
            Optional<Long> preemptAfterSeconds,
            Optional<Long> fairShareAfterSeconds,
            List<RoleApi.Priority> priorities,
            List<Pool> pools,
            Map<String, Double> prices,
            List<String> notes) {
        public Header {
            checkSeconds("seconds", seconds);
            checkSeconds("preemptAfterSeconds", preemptAfterSeconds.orElse(0L).doubleValue());
            checkSeconds(
                    "fairShareAfterSeconds", fairShareAfterSeconds.orElse(0L).doubleValue());
            prices.forEach(History::checkAmount);
        }

        /** Returns the header of a new cluster without settings. */
        public static Header plain(double seconds, List<String> notes) {
            return new Header(
                    Instant.EPOCH,
                    seconds,
                    "drf",
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    Map.of(),
                    notes);
        }
    }

    /**
     * The new state of an agent, a quota or a weight, as in the history of capacity.
     *
     * @param amounts empty once it is removed
     */
    public record Change(
            double at, String type, String subject, Map<String, Double> amounts, Map<String, String> attributes) {
        public Change {
            checkSeconds("at", at);
            amounts.forEach(History::checkAmount);
            if (!type.matches("agent|quota|weight")) {
                throw new IllegalArgumentException("'type' must be agent, quota or weight.");
            }
            subject = type.equals("agent") ? subject : new Role(subject).value();
        }
    }

    /** The fields of a node pool that decide what it rents. Its provider's settings and secrets are left out. */
    public record Pool(
            String id,
            List<Type> types,
            Optional<Map<String, String>> attributes,
            Optional<Integer> min,
            int max,
            Optional<Integer> idleSeconds,
            Optional<Double> budgetPerHour) {
        public record Type(
                String name, Map<String, Double> resources, double pricePerHour, Optional<Boolean> interruptible) {}

        /** Reads the definition of a pool in the format {@code moorage: 1}. */
        public static Pool of(Values definition) {
            var spec = PoolReader.read(
                    definition.text("id"), SpecReader.role(definition.cursor()).orElse(Role.DEFAULT), definition);
            definition.requireValid();
            return new Pool(
                    spec.id(),
                    spec.types().stream()
                            .map(type -> new Type(
                                    type.name(),
                                    type.resources(),
                                    type.pricePerHour(),
                                    Optional.of(type.interruptible())))
                            .toList(),
                    Optional.of(spec.attributes()),
                    Optional.of(spec.min()),
                    spec.max(),
                    Optional.of((int) spec.idle().toSeconds()),
                    spec.budgetPerHour());
        }

        /** Returns the price of a machine with these attributes, if one of the pools has its type. */
        public static Optional<Double> price(List<Pool> pools, Map<String, String> attributes) {
            return pools.stream()
                    .filter(pool -> pool.id().equals(attributes.get(MachineAttributes.POOL)))
                    .flatMap(pool -> pool.types().stream())
                    .filter(type -> type.name().equals(attributes.get(MachineAttributes.TYPE)))
                    .map(Type::pricePerHour)
                    .findFirst();
        }
    }

    public History {
        changes =
                changes.stream().sorted(Comparator.comparingDouble(Change::at)).toList();
        tasks = tasks.stream()
                .sorted(Comparator.comparingDouble(PastTask::start))
                .toList();
    }

    /** Creates the history of a new cluster. */
    public History(Header header, List<Change> changes, List<PastTask> tasks) {
        this(header, changes, tasks, Traits.NONE);
    }

    /** Returns whether the history has what really happened, which a trace has not. */
    public boolean isRecorded() {
        return tasks.stream().allMatch(task -> task.launched().isPresent());
    }

    static void checkSeconds(String name, double value) {
        if (!(value >= 0 && value <= SECONDS_MAX)) {
            throw new IllegalArgumentException(
                    "'%s' must be from 0 seconds to ten years; got %s.".formatted(name, value));
        }
    }

    static void checkAmount(String name, double value) {
        if (!(value >= 0 && value <= AMOUNT_MAX)) {
            throw new IllegalArgumentException("'%.100s' must be from 0 to a billion; got %s.".formatted(name, value));
        }
    }
}
