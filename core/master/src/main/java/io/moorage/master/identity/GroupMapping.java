package io.moorage.master.identity;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rights of each group of the identity provider. */
public record GroupMapping(Map<String, Rights> groups) {
    private static final String ENTRY =
            "expected {\"operator\": true}, {\"roles\": [ROLE, ...]}, {\"read_only\": true}, or roles with read_only";

    /**
     * What a token allows.
     *
     * @param roles the roles to which it is confined; empty for all
     */
    public record Rights(List<Role> roles, boolean readOnly) {
        public Rights {
            roles = List.copyOf(roles);
        }
    }

    public GroupMapping {
        groups = Map.copyOf(groups);
    }

    /**
     * Combines the rights of a user's groups; empty if none is mapped. A token is read-only in all its roles or in
     * none, so read-only groups count only if no other group applies.
     */
    public Optional<Rights> rightsOf(Collection<String> memberships) {
        var mapped = memberships.stream()
                .filter(groups::containsKey)
                .map(groups::get)
                .toList();
        if (mapped.isEmpty()) {
            return Optional.empty();
        }
        boolean readOnly = mapped.stream().allMatch(Rights::readOnly);
        var counted =
                mapped.stream().filter(rights -> rights.readOnly() == readOnly).toList();
        if (counted.stream().anyMatch(rights -> rights.roles().isEmpty())) {
            return Optional.of(new Rights(List.of(), readOnly));
        }
        var roles = counted.stream()
                .flatMap(rights -> rights.roles().stream())
                .distinct()
                .sorted(Comparator.comparing(Role::value));
        return Optional.of(new Rights(roles.toList(), readOnly));
    }

    /** Throws {@link InvalidTextException} for anything ambiguous, so that a mistake never grants all roles. */
    public static GroupMapping parse(String json) {
        var source = new SourceMap();
        var file = UserJson.parseOne(json, source);
        var entries = file.path("groups");
        if (!entries.isObject() || file.size() != 1) {
            throw new InvalidTextException(1, "expected {\"groups\": {GROUP: RIGHTS, ...}}");
        }
        if (!source.duplicates().isEmpty()) {
            var duplicate = source.duplicates().getFirst();
            throw new InvalidTextException(duplicate.line(), "'%s' is listed twice".formatted(duplicate.key()));
        }
        var groups = new HashMap<String, Rights>();
        entries.forEachEntry((name, entry) -> {
            try {
                groups.put(name, rights(entry));
            } catch (IllegalArgumentException invalid) {
                throw new InvalidTextException(
                        source.line(entries, name), "group '%s': %s".formatted(name, invalid.getMessage()));
            }
        });
        return new GroupMapping(groups);
    }

    private static Rights rights(JsonNode entry) {
        if (entry.size() == 1 && entry.path("operator").booleanValue()) {
            return new Rights(List.of(), false);
        }
        var roles = entry.path("roles");
        var readOnly = entry.path("read_only");
        boolean confined =
                roles.isArray() && !roles.isEmpty() && roles.valueStream().allMatch(JsonNode::isTextual);
        int validKeys = (confined ? 1 : 0) + (readOnly.isBoolean() ? 1 : 0);
        if (validKeys != entry.size() || !(confined || readOnly.booleanValue())) {
            throw new IllegalArgumentException(ENTRY);
        }
        return new Rights(
                roles.valueStream().map(role -> new Role(role.asText())).toList(), readOnly.booleanValue());
    }
}
