package io.moorage.engine.discovery;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.tenancy.Environment;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ToAgent;
import io.moorage.link.ToAgent.Protection.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends {@link ToAgent.Protection} to the agents that have a port filter, when they register and when it changes. */
public final class ProtectionFeed {
    /** The shortest time between two messages that differ only in their members. */
    static final Duration INTERVAL_MIN = Duration.ofSeconds(1);

    /** How often all tasks are visited, which removes the members that no longer have any. */
    static final Duration RECOUNT_INTERVAL = Duration.ofMinutes(1);

    /** The size of one top-level role's members, so that no tenant can crowd out the others. */
    static final int TENANT_BYTES_MAX = 16 * 1024;

    static final int BYTES_MAX = 512 * 1024;

    private final Set<Member> members = new TreeSet<>(
            Comparator.comparing((Member member) -> member.role().value()).thenComparing(Member::user));
    private final Map<Role, Integer> tenantBytes = new HashMap<>();
    private final Set<AgentId> joined = new LinkedHashSet<>();
    private ToAgent.Protection sent = new ToAgent.Protection(Optional.empty(), List.of(), true);
    private int bytes;
    private boolean changed;
    private @Nullable Role omitted;
    private @Nullable Role reported;
    private Instant nextRound = Instant.EPOCH;
    private Instant nextRecount = Instant.EPOCH;

    public void follow(Change change) {
        if (change instanceof LiveChange.AgentConnected connected) {
            joined.add(connected.agentId());
        } else if (change instanceof LiveChange.TasksLaunched launched
                && sent.setting().isPresent()) {
            launched.tasks().forEach(task -> add(launched.role(), task));
        }
    }

    /** Adds the messages that are due before a turn's other effects, so that they precede its launches. */
    public void settle(View view, List<Effect> effects, Instant now) {
        var setting = view.launchPolicy().serviceProtection();
        boolean complete = setting.isEmpty() || view.live().awaited().isEmpty();
        boolean urgent = !setting.equals(sent.setting()) || complete != sent.complete();
        if (urgent || (setting.isPresent() && !now.isBefore(nextRecount))) {
            recount(setting.isPresent() ? view.agents().stream() : Stream.empty(), now);
        }
        if (!joined.isEmpty() && setting.isPresent()) {
            joinedAgents(view).forEach(this::add);
        }
        var before = sent;
        if (urgent || (changed && !now.isBefore(nextRound))) {
            sent = new ToAgent.Protection(setting, List.copyOf(members), complete);
            changed = false;
            nextRound = now.plus(INTERVAL_MIN);
        }
        if (!sent.equals(before)) {
            send(view.agents().stream(), effects);
        } else if (!joined.isEmpty()) {
            send(joinedAgents(view), effects);
        }
        joined.clear();
        if (omitted != null && !omitted.equals(reported)) {
            reported = omitted;
            effects.add(new Effect.Note(
                    "Cannot admit every task of role '%s' to protected services: there are too many child roles and users. Use fewer."
                            .formatted(omitted.value())));
        }
    }

    /** Returns when new members are due, if there are any. */
    public Optional<Instant> nextRound() {
        return changed ? Optional.of(nextRound) : Optional.empty();
    }

    public void clockStepped(Duration step) {
        nextRound = nextRound.plus(step);
        nextRecount = nextRecount.plus(step);
    }

    private Stream<LiveAgent> joinedAgents(View view) {
        return joined.stream().flatMap(id -> view.agent(id).stream());
    }

    private void send(Stream<LiveAgent> agents, List<Effect> effects) {
        effects.addAll(
                0,
                agents.filter(agent -> agent.connected() && agent.info().hasPortFilter())
                        .map(agent -> new Effect.SendToAgent(agent.session(), sent))
                        .toList());
    }

    private void recount(Stream<LiveAgent> agents, Instant now) {
        members.clear();
        tenantBytes.clear();
        bytes = 0;
        changed = true;
        nextRecount = now.plus(RECOUNT_INTERVAL);
        agents.forEach(this::add);
    }

    private void add(LiveAgent agent) {
        agent.tasks().values().stream()
                .filter(task -> !task.latest().terminal())
                .forEach(task -> add(task.role(), task.info()));
    }

    private void add(Role role, TaskInfo task) {
        ServiceProtection.users(task)
                .map(user -> new Member(role, user))
                .filter(member -> !members.contains(member))
                .forEach(this::add);
    }

    private void add(Member member) {
        var tenant = ServiceProtection.topOf(member.role());
        // Agents derive this user themselves.
        if (Environment.networkOf(member.role()).equals(member.role())
                && RoleUser.of(member.role()).startsWith(member.user() + ":")) {
            return;
        }
        int size = 24 + 3 * (member.role().value().length() + member.user().length());
        if (bytes + size > BYTES_MAX || tenantBytes.getOrDefault(tenant, 0) + size > TENANT_BYTES_MAX) {
            omitted = tenant;
            return;
        }
        bytes += size;
        tenantBytes.merge(tenant, size, Integer::sum);
        members.add(member);
        changed = true;
    }
}
