package io.moorage.link;

import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A master's open {@link Withdrawal}s. It polls the {@link ServiceUsers} until none uses the addresses, with one question at a time
 * on each link, and repeats only what an agent has reported as in use. One thread at a time.
 */
public final class WithdrawalWaits {
    /** Further waits time out at once. */
    static final int WAITS_MAX = 20_000;

    /** The size of one question. */
    static final int ADDRESSES_MAX = 2_000;

    private static final Duration TIMEOUT = IoCall.AwaitWithdrawal.TIMEOUT;
    private static final Duration INTERVAL_MIN = Duration.ofMillis(50);
    private static final Duration INTERVAL_PER_AGENT = Duration.ofNanos(100_000);

    private final NavigableMap<Long, Wait> waits = new TreeMap<>();
    private final Map<Long, Agent> agents = new HashMap<>();
    private final Map<String, ServiceUsers> users = new HashMap<>();
    private long lastId;

    private record Wait(
            Withdrawal withdrawal, ServiceUsers users, Instant deadline, Consumer<IoEvent> result, String callId) {}

    private static final class Agent {
        Instant askedAt = Instant.MAX;
        long asked;
        long answered;
        Set<Long> inUse = Set.of();
    }

    /** Sets whom the next waits for a service ask. */
    public void limit(String service, ServiceUsers asked) {
        if (users.size() >= WAITS_MAX) {
            users.clear();
        }
        users.put(service, asked);
    }

    public void add(IoCall.AwaitWithdrawal call, Instant now, Consumer<IoEvent> result) {
        if (waits.size() >= WAITS_MAX) {
            result.accept(new IoEvent.Withdrawn(call.id(), false));
            return;
        }
        var withdrawal = new Withdrawal(++lastId, call.service(), call.addresses());
        var asked = users.getOrDefault(call.service(), ServiceUsers.ALL);
        waits.put(lastId, new Wait(withdrawal, asked, now.plus(TIMEOUT), result, call.id()));
    }

    public void received(long link, ToMaster.WithdrawalsInUse response) {
        var agent = agents.get(link);
        if (agent != null) {
            agent.askedAt = Instant.MAX;
            agent.answered = agent.asked;
            agent.inUse = Set.copyOf(response.ids());
        }
    }

    /** Completes waits and asks again. Returns the pause before the next call, or empty if nothing waits. */
    public Optional<Duration> poll(Set<Long> links, Instant now, BiConsumer<Long, ToAgent> send) {
        agents.keySet().retainAll(links);
        links.forEach(link -> agents.computeIfAbsent(link, first -> new Agent()));
        complete(now);
        if (waits.isEmpty()) {
            users.clear();
        }
        for (var link : links) {
            var agent = agents.get(link);
            if (agent != null && agent.askedAt.equals(Instant.MAX)) {
                question(link, agent, now).ifPresent(message -> send.accept(link, message));
            }
        }
        return waits.isEmpty()
                ? Optional.empty()
                : Optional.of(Collections.max(List.of(INTERVAL_MIN, INTERVAL_PER_AGENT.multipliedBy(links.size()))));
    }

    /** An agent that has been silent for a whole timeout delays no further stops. */
    private void complete(Instant now) {
        long answered = lastId;
        var inUse = new HashSet<Long>();
        var silentSince = now.minus(TIMEOUT);
        for (var agent : agents.values()) {
            if (agent.askedAt.isAfter(silentSince)) {
                answered = Math.min(answered, agent.answered);
                inUse.addAll(agent.inUse);
            }
        }
        for (var wait : List.copyOf(waits.values())) {
            long id = wait.withdrawal().id();
            boolean confirmed = id <= answered && !inUse.contains(id);
            if (confirmed || !now.isBefore(wait.deadline())) {
                waits.remove(id);
                wait.result().accept(new IoEvent.Withdrawn(wait.callId(), confirmed));
            }
        }
    }

    private Optional<ToAgent> question(long link, Agent agent, Instant now) {
        var items = new ArrayList<Withdrawal>();
        agent.inUse.stream()
                .sorted()
                .flatMap(id -> Stream.ofNullable(waits.get(id)))
                .forEach(wait -> items.add(wait.withdrawal()));
        int size = items.stream().mapToInt(WithdrawalWaits::size).sum();
        for (var wait : waits.tailMap(agent.answered, false).values()) {
            if (wait.users().includes(link)) {
                size += size(wait.withdrawal());
                if (size > ADDRESSES_MAX) {
                    break;
                }
                items.add(wait.withdrawal());
            }
            agent.asked = wait.withdrawal().id();
        }
        if (items.isEmpty()) {
            agent.answered = agent.asked;
            return Optional.empty();
        }
        agent.askedAt = now;
        return Optional.of(new ToAgent.CheckWithdrawals(items));
    }

    private static int size(Withdrawal withdrawal) {
        return 1 + withdrawal.addresses().size();
    }
}
