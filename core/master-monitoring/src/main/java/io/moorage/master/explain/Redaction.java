package io.moorage.master.explain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Role;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.RoleLineage;
import io.moorage.engine.state.Sight;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes the names of frameworks, tasks and roles that somebody may not see out of sentences about the cluster. What is said stays: that something
 * is kept for another role helps who waits, and whose it is does not.
 */
final class Redaction {
    /** What precedes a name: a quote, or the start of a reservation, as in {@code cpus(eng)} and {@code (DYNAMIC,eng)}. */
    private static final Pattern BEFORE_NAME = Pattern.compile("'|\\((?:STATIC,|DYNAMIC,)?");

    /** Each name in {@code role 'a'} or {@code roles: 'a', 'b'}. Role names contain no whitespace. */
    private static final Pattern NAMED_ROLE = Pattern.compile("(?:\\broles?:?|\\G,) '(\\S+)'");

    /** Replaces a JSON value that is a hidden name. Clients may compare against it. */
    private static final String ANOTHER = "another's";

    /** Replaces a hidden name inside a message. */
    private static final String HIDDEN = "<hidden>";

    private final NavigableSet<String> hidden = new TreeSet<>();
    private final Sight sight;
    /** The IDs of frameworks whose recent decisions may concern the tasks of other tenants. */
    private final Set<String> shared = new HashSet<>();

    private Redaction(ClusterState state, Sight sight) {
        this.sight = sight;
        for (var framework : state.decided().frameworks().values()) {
            if (sight.shares(framework)) {
                shared.add(framework.id().value());
            } else if (!sight.framework(framework.info())) {
                hidden.add(framework.id().value());
                hidden.add(framework.info().name());
                if (!framework.info().roles().stream().allMatch(sight::owns)) {
                    shared.add(framework.id().value());
                }
            }
        }
        state.agents().stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> !sight.tasksInRole(state, task.key().frameworkId(), task.role()))
                .forEach(task -> hidden.add(task.key().taskId().value()));
        Stream.of(
                        state.decided().roles().keySet().stream(),
                        state.decided().frameworks().values().stream()
                                .flatMap(framework -> framework.info().roles().stream()),
                        state.agents().stream()
                                .flatMap(agent -> agent.info().resources().special().stream())
                                .flatMap(resource -> resource.kind().reservations().stream())
                                .map(reservation -> reservation.role()))
                .flatMap(roles -> roles)
                // Shares are compared between parent roles, which need not appear anywhere else in the state.
                .flatMap(RoleLineage::of)
                .distinct()
                .filter(role -> !sight.role(role))
                .map(Role::value)
                .forEach(hidden::add);
    }

    /** On a worker: it looks at all that has a name. */
    static JsonNode of(JsonNode said, ClusterState state, Sight sight) {
        return sight == Sight.ALL ? said : new Redaction(state, sight).redacted(said);
    }

    private JsonNode redacted(JsonNode value) {
        return switch (value) {
            case ObjectNode object -> redactedObject(object);
            case ArrayNode array ->
                array.arrayNode().addAll(array.valueStream().map(this::redacted).toList());
            case TextNode text ->
                TextNode.valueOf(hidden.contains(text.asText()) ? ANOTHER : redactedMessage(text.asText()));
            default -> value;
        };
    }

    private ObjectNode redactedObject(ObjectNode object) {
        if (object.get("role") instanceof TextNode role && isHiddenRole(role.asText())) {
            hidden.add(role.asText());
        }
        var copy = object.objectNode();
        object.forEachEntry((name, value) -> copy.set(name, redacted(value)));
        if (object.has("lately") && shared.contains(object.path("frameworkId").asText())) {
            copy.putArray("lately");
        }
        return copy;
    }

    /** Tries every quote as the start of a name. Quotes cannot be paired, because both prose and names may contain apostrophes. */
    private String redactedMessage(String text) {
        // Recent decisions can name roles that are no longer in the state.
        NAMED_ROLE
                .matcher(text)
                .results()
                .map(role -> role.group(1))
                .filter(this::isHiddenRole)
                .forEach(hidden::add);
        var result = new StringBuilder();
        var before = BEFORE_NAME.matcher(text);
        int position = 0;
        while (before.find(position)) {
            int start = before.end();
            result.append(text, position, start);
            position = endOfHiddenName(text, start, before.group().equals("'") ? "'" : "),");
            if (position > start) {
                result.append(HIDDEN);
            }
        }
        return result.append(text, position, text.length()).toString();
    }

    private boolean isHiddenRole(String name) {
        try {
            return !sight.role(new Role(name));
        } catch (IllegalArgumentException notARole) {
            return false;
        }
    }

    /** The end of the longest hidden name at {@code start}, or {@code start} if there is none. A truncated message may end mid-name. */
    private int endOfHiddenName(String text, int start, String terminators) {
        int found = start;
        for (int end = start + 1; end <= text.length(); end++) {
            var prefix = text.substring(start, end);
            var name = hidden.ceiling(prefix);
            if (name == null || !name.startsWith(prefix)) {
                break;
            }
            if (end == text.length() || (name.equals(prefix) && terminators.indexOf(text.charAt(end)) >= 0)) {
                found = end;
            }
        }
        return found;
    }
}
