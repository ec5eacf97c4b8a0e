package io.moorage.wire.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.wire.KnownAgent;
import io.moorage.wire.Message;
import io.moorage.wire.WireException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Who is subscribed by which stream, of one leader: judges calls in Mesos' order and says what a stream's framework hears. Opens
 * nothing and sends nothing itself. For any thread; of one stream the events come one after the other.
 */
public final class Subscriptions {
    /** Streams that are open at once; each costs a connection and what waits for its reader. */
    public static final int STREAMS_MAX = 1_000;

    private final Map<Incarnation, Subscription> byIncarnation = new HashMap<>();
    private final Map<FrameworkId, Subscription> byFramework = new HashMap<>();

    /** One stream. It is its framework's once it was told so, until another one is. */
    private static final class Subscription {
        private final Incarnation incarnation;
        private final String streamId;
        /** Never changed, but replaced. */
        private Set<Role> suppressed;

        private Message described;
        private FrameworkInfo info;
        private Optional<FrameworkId> framework = Optional.empty();
        private boolean ending;

        Subscription(
                Incarnation incarnation, String streamId, Message described, FrameworkInfo info, Set<Role> suppressed) {
            this.incarnation = incarnation;
            this.streamId = streamId;
            this.described = described;
            this.info = info;
            this.suppressed = Set.copyOf(suppressed);
        }
    }

    /** What goes out on a stream, and whether it ends after that. */
    public record Said(List<Message> messages, boolean last) {
        static final Said NOTHING = new Said(List.of(), false);

        public Said {
            messages = List.copyOf(messages);
        }

        /** The events that reject parts of a call received at this time. */
        public static Said rejections(List<Message> events, Instant now) {
            return new Said(
                    events.stream()
                            .map(event -> EventMessages.stamped(event, now))
                            .toList(),
                    false);
        }
    }

    /** Judges a legal SUBSCRIBE of somebody whom nobody asked who they are. */
    public Verdict subscribe(Message call, Optional<String> streamIdHeader, Incarnation incarnation, String streamId) {
        return subscribe(call, streamIdHeader, incarnation, streamId, Permissions.ALL);
    }

    /** Judges a legal SUBSCRIBE. A stream that it opens is counted until it {@link #ended}. */
    public synchronized Verdict subscribe(
            Message call,
            Optional<String> streamIdHeader,
            Incarnation incarnation,
            String streamId,
            Permissions permissions) {
        if (streamIdHeader.isPresent()) {
            return new Verdict.Refused(400, "Subscribe calls should not include the 'Mesos-Stream-Id' header");
        }
        if (byIncarnation.size() >= STREAMS_MAX) {
            return new Verdict.Refused(503, "Too many framework streams (limit %d).".formatted(STREAMS_MAX));
        }
        var subscribe = call.message("subscribe").orElseThrow();
        try {
            var said = FrameworkMessages.read(subscribe);
            var info = said.ofPrincipal(said.principal().or(permissions::principal));
            var suppressed = FrameworkMessages.suppressed(subscribe, info);
            var id = frameworkId(call);
            var forbidden = forbidden(info, permissions);
            if (forbidden.isPresent()) {
                return new Verdict.Rejected(
                        EventMessages.error("Not authorized to register framework %s with roles { %s }"
                                .formatted(id.map(FrameworkId::value).orElse(""), forbidden.get())));
            }
            var described = subscribe.message("framework_info").orElseThrow();
            byIncarnation.put(incarnation, new Subscription(incarnation, streamId, described, info, suppressed));
            return new Verdict.Subscribe(incarnation, id, info, suppressed);
        } catch (WireException e) {
            return new Verdict.Rejected(EventMessages.error(String.valueOf(e.getMessage())));
        }
    }

    /** Returns whether a stream's framework could still subscribe with its current roles. */
    public synchronized boolean authorized(Incarnation incarnation, Permissions permissions) {
        var subscription = byIncarnation.get(incarnation);
        return subscription == null || forbidden(subscription.info, permissions).isEmpty();
    }

    /** The roles of a framework, if one of them is not for its principal. */
    private static Optional<String> forbidden(FrameworkInfo info, Permissions permissions) {
        return info.roles().stream()
                        .allMatch(role -> permissions.allows(
                                Permissions.Deed.REGISTER_FRAMEWORK, Optional.of(role), Optional.of(role.value())))
                ? Optional.empty()
                : Optional.of(info.roles().stream().map(Role::value).collect(Collectors.joining(", ")));
    }

    private static Optional<FrameworkId> frameworkId(Message call) throws WireException {
        try {
            return CallRules.id(call, "framework_id").map(FrameworkId::new);
        } catch (IllegalArgumentException e) {
            throw new WireException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Judges any other legal call of somebody whom nobody asked who they are. */
    public Verdict judge(Message call, Optional<String> streamIdHeader, Predicate<FrameworkId> alive, Instant now) {
        return judge(
                call,
                streamIdHeader,
                id -> alive.test(id) ? Optional.of(Optional.empty()) : Optional.empty(),
                Permissions.ALL,
                now);
    }

    /**
     * Judges any other legal call.
     *
     * @param owner the principal of a framework, if it has one; nothing if the master has no such framework
     */
    public Verdict judge(
            Message call,
            Optional<String> streamIdHeader,
            Function<FrameworkId, Optional<Optional<String>>> owner,
            Permissions permissions,
            Instant now) {
        var id = CallMessages.id(call, "framework_id", FrameworkId::new)
                .filter(named -> owner.apply(named).isPresent());
        if (id.isEmpty()) {
            return new Verdict.Refused(400, "Framework cannot be found");
        }
        var other = owner.apply(id.get()).flatMap(its -> CallRules.otherPrincipal(permissions, its));
        if (other.isPresent()) {
            return new Verdict.Refused(400, other.get());
        }
        var subscription = of(id.get());
        if (subscription.isEmpty()) {
            return new Verdict.Refused(403, "Framework is not subscribed");
        }
        if (streamIdHeader.isEmpty()) {
            return new Verdict.Refused(400, "All non-subscribe calls should include the 'Mesos-Stream-Id' header");
        }
        if (!streamIdHeader.get().equals(subscription.get().streamId)) {
            return new Verdict.Refused(
                    400,
                    "The stream ID '%s' included in this request didn't match the stream ID currently associated with framework ID %s"
                            .formatted(streamIdHeader.get(), id.get().value()));
        }
        return asks(call, id.get(), subscription.get(), permissions, now);
    }

    private synchronized Optional<Subscription> of(FrameworkId id) {
        return Optional.ofNullable(byFramework.get(id));
    }

    /** Long calls are read without keeping others waiting. */
    private Verdict asks(
            Message call, FrameworkId id, Subscription subscription, Permissions permissions, Instant now) {
        var type = CallRules.type(call);
        if (type.equals("UNKNOWN")) {
            return new Verdict.Refused(501, "Received 'UNKNOWN' call");
        }
        if (type.equals("TEARDOWN")) {
            end(subscription);
            return new Verdict.End(id, subscription.incarnation);
        }
        var before = now(subscription);
        if (type.equals("UPDATE_FRAMEWORK")) {
            var problem = fixed(before, described(call));
            if (problem.isPresent()) {
                return new Verdict.Refused(400, "FrameworkInfo update is not valid: " + problem.get());
            }
        }
        try {
            if (type.equals("UPDATE_FRAMEWORK")) {
                var info =
                        FrameworkMessages.read(call.message("update_framework").orElseThrow());
                var forbidden = forbidden(info, permissions);
                if (forbidden.isPresent()) {
                    return new Verdict.Refused(403, "Not authorized to use roles { %s }".formatted(forbidden.get()));
                }
            }
            var read = CallMessages.read(call, before.info(), before.suppressed(), permissions, now);
            follow(subscription, read.batch().calls());
            return new Verdict.Submit(
                    id, subscription.incarnation, read.batch(), read.faults(), read.told(), answer(type));
        } catch (WireException e) {
            var prefix = type.equals("REQUEST") ? "Cannot report demand: " : "FrameworkInfo update is not valid: ";
            return new Verdict.Refused(400, prefix + e.getMessage());
        }
    }

    private static Verdict.Answer answer(String type) {
        return switch (type) {
            case "KILL" -> Verdict.Answer.COMMITTED;
            case "UPDATE_FRAMEWORK" -> Verdict.Answer.UPDATED;
            default -> Verdict.Answer.QUEUED;
        };
    }

    private static Message described(Message call) {
        return call.message("update_framework")
                .flatMap(update -> update.message("framework_info"))
                .orElseThrow();
    }

    /** What a framework may not change while it is subscribed. */
    private static Optional<String> fixed(Now now, Message after) {
        var before = now.described();
        if (!now.info().principal().equals(after.text("principal"))) {
            return Optional.of("Changing framework's principal is not allowed.");
        }
        if (!before.text("user").equals(after.text("user"))) {
            return Optional.of("Updating 'FrameworkInfo.user' is unsupported; attempted to update from '%s' to '%s'"
                    .formatted(
                            before.text("user").orElse(""), after.text("user").orElse("")));
        }
        if (!before.flag("checkpoint").equals(after.flag("checkpoint"))) {
            return Optional.of(
                    "Updating 'FrameworkInfo.checkpoint' is unsupported; attempted to update from '%s' to '%s'"
                            .formatted(
                                    before.flag("checkpoint").orElse(false),
                                    after.flag("checkpoint").orElse(false)));
        }
        return Optional.empty();
    }

    private record Now(FrameworkInfo info, Message described, Set<Role> suppressed) {}

    private synchronized Now now(Subscription subscription) {
        return new Now(subscription.info, subscription.described, subscription.suppressed);
    }

    private synchronized void end(Subscription subscription) {
        subscription.ending = true;
    }

    private void follow(Subscription subscription, List<SchedulerCall> calls) {
        for (var asked : calls) {
            if (asked instanceof SchedulerCall.Suppress suppress) {
                suppress(subscription, suppress.roles(), true);
            } else if (asked instanceof SchedulerCall.Revive revive) {
                suppress(subscription, revive.roles(), false);
            }
        }
    }

    private synchronized void suppress(Subscription subscription, Set<Role> roles, boolean suppressed) {
        var changed = new HashSet<>(subscription.suppressed);
        if (suppressed) {
            changed.addAll(allOr(subscription, roles));
        } else {
            changed.removeAll(allOr(subscription, roles));
        }
        subscription.suppressed = Set.copyOf(changed);
    }

    private static Set<Role> allOr(Subscription subscription, Set<Role> roles) {
        return roles.isEmpty() ? Set.copyOf(subscription.info.roles()) : roles;
    }

    /** An UPDATE_FRAMEWORK that was submitted has taken effect. */
    public synchronized void updated(Incarnation incarnation, Message call) {
        var subscription = byIncarnation.get(incarnation);
        if (subscription != null) {
            try {
                subscription.info =
                        FrameworkMessages.read(call.message("update_framework").orElseThrow());
                subscription.described = described(call);
            } catch (WireException e) {
                throw new IllegalStateException("A framework update that was already applied failed validation.", e);
            }
        }
    }

    /** What the stream's framework hears of an event; nothing of one that is for somebody else, or for a stream that is over. */
    public Said tell(
            FrameworkId frameworkId,
            Incarnation incarnation,
            SchedulerEvent event,
            MasterFacts master,
            Function<AgentId, KnownAgent> agents) {
        boolean last = event instanceof SchedulerEvent.Error;
        return heard(frameworkId, incarnation, event)
                .map(heard -> last && heard.ending()
                        ? new Said(List.of(), true)
                        : new Said(EventMessages.of(event, heard.info(), master, agents), last))
                .orElse(Said.NOTHING);
    }

    private record Heard(FrameworkInfo info, boolean ending) {}

    private synchronized Optional<Heard> heard(FrameworkId frameworkId, Incarnation incarnation, SchedulerEvent event) {
        var subscription = byIncarnation.get(incarnation);
        if (subscription == null
                || subscription.framework.filter(id -> !id.equals(frameworkId)).isPresent()) {
            return Optional.empty();
        }
        if (event instanceof SchedulerEvent.Subscribed) {
            subscription.framework = Optional.of(frameworkId);
            byFramework.put(frameworkId, subscription);
        }
        return Optional.of(new Heard(subscription.info, subscription.ending));
    }

    public static Message heartbeat() {
        return EventMessages.HEARTBEAT;
    }

    /** The stream is closed, by either side. */
    public synchronized void ended(Incarnation incarnation) {
        var subscription = byIncarnation.remove(incarnation);
        if (subscription != null) {
            subscription.framework.ifPresent(id -> byFramework.remove(id, subscription));
        }
    }
}
