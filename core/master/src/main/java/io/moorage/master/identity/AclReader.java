package io.moorage.master.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.master.identity.Acls.Entity;
import io.moorage.master.identity.Acls.Rule;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads ACLs in Mesos' JSON format. Rejects misspelled keys, which would silently disable a rule. */
final class AclReader {
    /** Mesos actions that do not apply to Moorage. */
    private static final Set<String> IGNORED = Set.of(
            "register_agents",
            "view_executors",
            "view_containers",
            "view_resource_providers",
            "view_standalone_containers",
            "prune_images",
            "mark_resource_providers_gone",
            "modify_resource_provider_configs");

    private static final List<String> IGNORED_SUFFIXES =
            List.of("_disks", "_containers", "_sessions", "_as_user", "_with_user", "_user");

    private static final String ENTITY_FORMS =
            "specify {\"type\": \"ANY\"}, {\"type\": \"NONE\"} or {\"values\": [\"NAME\"]}";

    private final SourceMap source = new SourceMap();

    private AclReader() {}

    static Acls read(String json) {
        var reader = new AclReader();
        if (UserJson.parseOne(json, reader.source) instanceof ObjectNode file) {
            return reader.acls(file);
        }
        throw new InvalidTextException(1, "the ACLs must be a JSON object that maps actions to lists of rules");
    }

    private Acls acls(ObjectNode file) {
        var rules = new EnumMap<Action, List<Rule>>(Action.class);
        for (var action : Action.values()) {
            for (var key : action.keys()) {
                if (file.has(key) && !file.get(key).isArray()) {
                    throw error(file, key, "'%s' must be a list of rules".formatted(key));
                }
                for (var rule : file.path(key)) {
                    rules.computeIfAbsent(action, absent -> new ArrayList<>())
                            .add(new Rule(entity(rule, key, "principals"), entity(rule, key, action.objects())));
                }
                file.remove(key);
            }
        }
        var permissive = Objects.requireNonNullElse(file.remove("permissive"), BooleanNode.TRUE);
        if (!permissive.isBoolean()) {
            throw error(file, "permissive", "'permissive' must be true or false");
        }
        file.fieldNames().forEachRemaining(key -> {
            if (!IGNORED.contains(key) && IGNORED_SUFFIXES.stream().noneMatch(key::endsWith)) {
                throw error(file, key, "unknown action '%s'; its rules would have no effect".formatted(key));
            }
        });
        return new Acls(permissive.asBoolean(), rules, Set.of(), true);
    }

    private Entity entity(JsonNode rule, String action, String field) {
        var entity = rule.path(field);
        if (!entity.isObject()) {
            throw error(rule, field, "a rule for '%s' is missing '%s'; %s".formatted(action, field, ENTITY_FORMS));
        }
        entity.fieldNames().forEachRemaining(key -> {
            if (!key.equals("type") && !key.equals("values")) {
                throw error(entity, key, "unknown key '%s' in '%s'; %s".formatted(key, field, ENTITY_FORMS));
            }
        });
        var type = entity.path("type").asText("SOME");
        if (!Set.of("SOME", "ANY", "NONE").contains(type)) {
            throw error(
                    entity, "type", "'%s' has unknown type '%s'; expected SOME, ANY or NONE".formatted(field, type));
        }
        var values = entity.path("values");
        if (entity.has("values") && !(values.isArray() && values.valueStream().allMatch(JsonNode::isTextual))) {
            throw error(entity, "values", "'values' must be a list of strings");
        }
        return new Entity(
                Entity.Type.valueOf(type),
                values.valueStream().map(JsonNode::asText).collect(Collectors.toUnmodifiableSet()));
    }

    private InvalidTextException error(JsonNode object, String key, String cause) {
        return new InvalidTextException(source.line(object, key), cause);
    }
}
