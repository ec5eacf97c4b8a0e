package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.Unavailability;
import io.moorage.api.Value;
import io.moorage.workload.offer.RoleClaim.Reserved;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The combined offers of one agent in one role. It tracks the remaining resources as a round places tasks. */
@Experimental(since = "0.1")
public final class AgentOffer {
    /** The pseudo-attribute for which {@link #attribute} returns the agent's hostname. */
    public static final String HOSTNAME = "hostname";

    /** The maximum number of attributes that {@link #attributes} returns, taken in name order. */
    public static final int ATTRIBUTES_MAX = 64;
    /** The length to which attribute values are truncated. */
    public static final int ATTRIBUTE_LENGTH_MAX = 256;

    /** How long before its maintenance window an agent is considered to be leaving. */
    public static final Duration SOON = Duration.ofMinutes(15);

    private final List<OfferId> ids = new ArrayList<>();
    private final List<TaskInfo> launches = new ArrayList<>();
    private final Offer first;
    private final int attributeChars;
    private final Optional<Unavailability> leaving;
    private final Map<Reserved, Resources> free = new EnumMap<>(Reserved.class);
    private Resources left = Resources.NONE;

    /**
     * Creates a combined offer with no resources.
     *
     * @param first the offer that identifies the agent and role; pass it to {@link #add} to include its resources
     */
    public AgentOffer(Offer first, Instant now) {
        this.first = first;
        leaving = first.unavailability()
                .filter(unavailable -> !unavailable.start().isAfter(now.plus(SOON)))
                .filter(unavailable ->
                        unavailable.end().filter(end -> !end.isAfter(now)).isEmpty());
        attributeChars = attributes().entrySet().stream()
                .mapToInt(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
    }

    /**
     * Adds the resources of an offer.
     *
     * @param offer an offer for the same agent and role
     */
    public void add(Offer offer) {
        ids.add(offer.id());
        left = left.plus(offer.resources());
        free.clear();
    }

    /**
     * Allocates the task's resources from those remaining, reserved ones first, and records the launch with them.
     *
     * @param task a task that requests amounts by name only; they must be {@link #free}
     */
    public void launch(TaskInfo task, RoleClaim claim) {
        var found = left.special().isEmpty()
                ? task.resources()
                : claim.usable(left)
                        .find(task.resources())
                        .orElseThrow(() ->
                                new IllegalArgumentException("Task '%s' needs %s, but agent '%s' has only %s left."
                                        .formatted(
                                                task.taskId().value(),
                                                task.resources(),
                                                agentId().value(),
                                                left)));
        left = left.minus(found);
        free.clear();
        launches.add(task.with(found));
    }

    public List<OfferId> ids() {
        return Collections.unmodifiableList(ids);
    }

    public List<TaskInfo> launches() {
        return Collections.unmodifiableList(launches);
    }

    public AgentId agentId() {
        return first.agentId();
    }

    public String host() {
        return first.hostname();
    }

    public String ip() {
        return first.ip();
    }

    public Role role() {
        return first.role();
    }

    /** Returns the remaining resources that the claim can use, summed by name. */
    public Resources free(RoleClaim claim) {
        return free.computeIfAbsent(
                claim.reserved(), reserved -> claim.usable(left).flattened());
    }

    /** Returns the agent's maintenance window if it is in progress or starts within {@link #SOON}. */
    public Optional<Unavailability> leaving() {
        return leaving;
    }

    /** Returns whether the agent can use a runtime. True if the agent does not advertise its runtimes. */
    public boolean hasRuntime(String name) {
        return !first.missingRuntimes().contains(name);
    }

    /** Returns an attribute as text, or the agent's hostname for {@link #HOSTNAME}. */
    public Optional<String> attribute(String name) {
        return name.equals(HOSTNAME)
                ? Optional.of(host())
                : Optional.ofNullable(first.attributes().get(name)).map(AgentOffer::text);
    }

    /** Returns up to {@link #ATTRIBUTES_MAX} attributes as text, excluding the hostname. */
    public SortedMap<String, String> attributes() {
        var texts = new TreeMap<String, String>();
        for (var entry : first.attributes().entrySet()) {
            if (texts.size() == ATTRIBUTES_MAX) {
                break;
            }
            texts.put(entry.getKey(), text(entry.getValue()));
        }
        return Collections.unmodifiableSortedMap(texts);
    }

    /** How long the {@link #attributes} are together. */
    int attributeChars() {
        return attributeChars;
    }

    private static String text(Value value) {
        var text = value.toString();
        return text.length() <= ATTRIBUTE_LENGTH_MAX ? text : text.substring(0, ATTRIBUTE_LENGTH_MAX);
    }
}
