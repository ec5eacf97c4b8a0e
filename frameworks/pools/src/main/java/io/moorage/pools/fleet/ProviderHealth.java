package io.moorage.pools.fleet;

import io.moorage.api.retry.BackoffPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The recent failures of one pool's provider. Each operation backs off on its own, so that a working list hides no failing create. */
public final class ProviderHealth {
    /** How long a failure remains a problem after its delay, if the operation is not tried again. */
    private static final Duration MEMORY = Duration.ofMinutes(30);

    private static final int MESSAGE_LENGTH_MAX = 2000;

    private final Map<Key, Failure> failures =
            new TreeMap<>(Comparator.comparing(Key::step).thenComparing(Key::type));

    /** By type. Unlike a delay, a setback lasts while the other types are tried. */
    private final Map<String, Setback> setbacks = new HashMap<>();

    /** What failed. The last two concern one machine type. */
    enum Step {
        CHECK("Cannot use the provider", 2, 30),
        LIST("Cannot list machines", 2, 60),
        DELETE("Cannot terminate a machine", 5, 120),
        CREATE("Cannot create a machine", 10, 300),
        CAPACITY("Cannot get a machine", 30, 300),
        JOIN("Cannot start an agent on a machine", 30, 1800);

        private final String action;
        private final long firstSeconds;
        private final long maxSeconds;

        Step(String action, long firstSeconds, long maxSeconds) {
            this.action = action;
            this.firstSeconds = firstSeconds;
            this.maxSeconds = maxSeconds;
        }

        BackoffPolicy retry() {
            return BackoffPolicy.doubling(Duration.ofSeconds(firstSeconds), Duration.ofSeconds(maxSeconds));
        }
    }

    private record Key(Step step, String type) {}

    /** The last of {@code count} failures in a row. */
    public record Failure(int count, Instant retryAt, String message) {}

    private record Setback(int count, Instant last) {}

    ProviderHealth() {}

    void failed(Step step, String message, Instant now) {
        failed(step, "", message, now);
    }

    /** Notes a failure. Concurrent calls that fail during one delay count once. */
    void failed(Step step, String type, String message, Instant now) {
        if (!delays(step, type, now)) {
            var key = new Key(step, type);
            var old = failures.get(key);
            int count = old == null ? 1 : old.count() + 1;
            var text = "%s%s: %s"
                    .formatted(
                            step.action,
                            type.isEmpty() ? "" : " of type '%s'".formatted(type),
                            message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX)));
            failures.put(key, new Failure(count, now.plus(step.retry().delay(count)), text));
            if (step == Step.JOIN) {
                setBack(type, now);
            }
        }
    }

    /** Notes that a type gave no agent, so that the other types are tried first. */
    void setBack(String type, Instant now) {
        setbacks.merge(type, new Setback(1, now), (old, first) -> new Setback(old.count() + 1, now));
    }

    Map<String, Integer> setbacks() {
        return setbacks.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().count()));
    }

    /** Returns whether a setback is too recent to forget, given how long the attempt with the next type may take. */
    boolean setBackRecently(Duration joinTimeout, Instant now) {
        return setbacks.values().stream()
                .anyMatch(
                        setback -> now.isBefore(setback.last().plus(joinTimeout).plus(MEMORY)));
    }

    void forgetSetbacks() {
        setbacks.clear();
    }

    void succeeded(Step step, String type) {
        failures.remove(new Key(step, type));
        if (step == Step.JOIN) {
            setbacks.remove(type);
        }
    }

    boolean delays(Step step, String type, Instant now) {
        var failure = failures.get(new Key(step, type));
        return failure != null && now.isBefore(failure.retryAt());
    }

    int failures(Step step) {
        var failure = failures.get(new Key(step, ""));
        return failure == null ? 0 : failure.count();
    }

    void expire(Instant now) {
        failures.values().removeIf(failure -> failure.retryAt().plus(MEMORY).isBefore(now));
    }

    /** Returns whether the provider has rejected the settings, or could not check them. */
    public boolean checkFailed() {
        return failures(Step.CHECK) > 0;
    }

    public boolean listFailed() {
        return failures(Step.LIST) > 0;
    }

    /** Returns the most fundamental failure of each step, by the step's name in lower case. Only operators may see them. */
    public Map<String, Failure> problems() {
        var problems = new LinkedHashMap<String, Failure>();
        failures.forEach(
                (key, failure) -> problems.putIfAbsent(key.step().name().toLowerCase(Locale.ROOT), failure));
        return problems;
    }

    /** Returns the most fundamental failure. It quotes the provider, so only operators may see it. */
    public Optional<String> problem() {
        return failures.values().stream().findFirst().map(Failure::message);
    }
}
