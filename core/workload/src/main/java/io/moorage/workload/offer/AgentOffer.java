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

/** All that one agent offers in one role, and what is left of it while a round places tasks there. */
@Experimental(since = "0.1")
public final class AgentOffer {
    /** The name under which {@link #attribute} knows the agent's host. */
    public static final String HOSTNAME = "hostname";

    /** Attributes beyond it, in the order of their names, are left out of {@link #attributes}. */
    public static final int ATTRIBUTES_MAX = 64;
    /** Longer texts of attributes are cut. */
    public static final int ATTRIBUTE_LENGTH_MAX = 256;

    /** An agent whose machine is maintained this soon is leaving. */
    public static final Duration SOON = Duration.ofMinutes(15);

    private final List<OfferId> ids = new ArrayList<>();
    private final List<TaskInfo> launches = new ArrayList<>();
    private final Offer first;
    private final int attributeChars;
    private final Optional<Unavailability> leaving;
    private final Map<Reserved, Resources> free = new EnumMap<>(Reserved.class);
    private Resources left = Resources.NONE;

    /** @param first names agent and role; its resources count once it is added */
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

    /** @param offer another of the same agent and role */
    public void add(Offer offer) {
        ids.add(offer.id());
        left = left.plus(offer.resources());
        free.clear();
    }

    /**
     * Takes the task's resources from what is left, reserved ones first; the task is launched with those.
     *
     * @param task asks for amounts by name alone, which must be {@link #free}
     */
    public void launch(TaskInfo task, RoleClaim claim) {
        var found = left.special().isEmpty()
                ? task.resources()
                : claim.usable(left)
                        .find(task.resources())
                        .orElseThrow(() -> new IllegalArgumentException("Task '%s' needs %s, but agent '%s' has only %s left."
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

    /** What is left for such work, by name alone. */
    public Resources free(RoleClaim claim) {
        return free.computeIfAbsent(
                claim.reserved(), reserved -> claim.usable(left).flattened());
    }

    /** When the agent's machine is maintained, if that is {@link #SOON} or now. */
    public Optional<Unavailability> leaving() {
        return leaving;
    }

    /** The text of one attribute, or the agent's host as {@link #HOSTNAME}. */
    public Optional<String> attribute(String name) {
        return name.equals(HOSTNAME)
                ? Optional.of(host())
                : Optional.ofNullable(first.attributes().get(name)).map(AgentOffer::text);
    }

    /** All attributes as texts, as many as are kept; without the host. */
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
