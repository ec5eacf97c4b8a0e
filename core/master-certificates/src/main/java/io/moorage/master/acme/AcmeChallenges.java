package io.moorage.master.acme;

import io.moorage.api.Role;
import io.moorage.protocol.api.AcmeApi;
import io.moorage.protocol.api.AcmeApi.AcmeChallenge;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The open HTTP challenges, and the ingresses that poll them. The ACME service may reach any ingress and tries only once,
 * so an order waits until all of them have confirmed its challenge. Thread-safe.
 */
public final class AcmeChallenges {
    static final int INGRESSES_MAX = 1_000;
    /** Ingresses poll every second. One that is silent for this long is not waited for. */
    static final Duration SILENCE_MAX = Duration.ofSeconds(10);
    /** The time that the other ingresses get to find a new leader after the first one has. */
    static final Duration SETTLING = Duration.ofSeconds(3);

    private final String series = UUID.randomUUID() + ".";
    private final LongSupplier nanos;
    private final Map<Long, Open> open = new HashMap<>();
    private final Map<String, Poll> polls = new HashMap<>();
    private long version;
    private long firstPollNanos;

    private record Open(Role role, AcmeChallenge challenge, long sinceNanos) {}

    private record Poll(long applied, long atNanos) {}

    public AcmeChallenges(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Records the poll of an ingress. A version from another master confirms nothing. */
    public synchronized void report(String ingress, String applied) {
        if (ingresses() == 0) {
            firstPollNanos = nanos.getAsLong();
        }
        var number = applied.startsWith(series) ? applied.substring(series.length()) : "";
        var id = "%.64s".formatted(ingress);
        if (polls.size() < INGRESSES_MAX || polls.containsKey(id)) {
            polls.put(id, new Poll(number.matches("\\d{1,18}") ? Long.parseLong(number) : 0, nanos.getAsLong()));
        }
    }

    public synchronized AcmeApi.AcmeChallengeList list(boolean automatic, Predicate<Role> visible) {
        return new AcmeApi.AcmeChallengeList(
                automatic,
                series + version,
                open.values().stream()
                        .filter(one -> visible.test(one.role()))
                        .map(Open::challenge)
                        .toList());
    }

    public synchronized int ingresses() {
        polls.values().removeIf(poll -> elapsed(poll.atNanos(), SILENCE_MAX));
        return polls.size();
    }

    /** Returns the version from which on the list has the challenge. */
    synchronized long add(Role role, AcmeChallenge challenge) {
        open.put(++version, new Open(role, challenge, nanos.getAsLong()));
        return version;
    }

    synchronized void remove(long added) {
        open.remove(added);
    }

    /** Returns whether validation may start. An ingress that never confirms only delays it. */
    synchronized boolean ready(long added) {
        return elapsed(Objects.requireNonNull(open.get(added)).sinceNanos(), SILENCE_MAX)
                || (ingresses() > 0
                        && polls.size() < INGRESSES_MAX
                        && elapsed(firstPollNanos, SETTLING)
                        && polls.values().stream().allMatch(poll -> poll.applied() >= added));
    }

    private boolean elapsed(long sinceNanos, Duration time) {
        return nanos.getAsLong() - sinceNanos >= time.toNanos();
    }
}
