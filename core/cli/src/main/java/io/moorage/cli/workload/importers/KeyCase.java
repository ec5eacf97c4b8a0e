package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds keys in the wrong letter case where the {@link FieldCatalog} lists no keys. The master would ignore such a key,
 * or take it for a custom resource.
 */
final class KeyCase {
    private static final List<String> RESOURCES = List.of("cpus", "mem", "disk", "gpus");
    private static final List<String> OF_EVERY_KIND = List.of("kind", "id", "role");
    private static final List<String> OF_FILES_AND_SECRETS = List.of("text", "template", "source", "onChange");

    private final Set<String> catalogKeys = new TreeSet<>();

    KeyCase(JsonNode catalog) {
        collect(catalog);
    }

    private void collect(JsonNode fields) {
        for (var field : fields.properties()) {
            catalogKeys.add(field.getKey());
            collect(field.getValue());
        }
    }

    /**
     * Returns the right spelling of a key that is in the wrong case.
     *
     * @param prefix the path of the enclosing object, with a dot after each key
     * @param type the catalog's type of that object; empty if it has none
     */
    Optional<String> correct(String key, String prefix, String type) {
        var known = known(prefix, type);
        return known.contains(key)
                ? Optional.empty()
                : known.stream().filter(key::equalsIgnoreCase).findFirst();
    }

    private Collection<String> known(String prefix, String type) {
        if (prefix.isEmpty()) {
            return OF_EVERY_KIND;
        }
        if (prefix.matches("(.*\\.)?resources\\.")) {
            return RESOURCES;
        }
        if (!type.isEmpty() && prefix.matches("(containers\\.|steps\\.)?(files|secrets)\\..*")) {
            // The first level has the user's own names.
            return prefix.matches("(containers\\.|steps\\.)?(files|secrets)\\.") ? List.of() : OF_FILES_AND_SECRETS;
        }
        boolean userNames = prefix.endsWith("labels.");
        return !userNames && (type.equals("any") || type.equals("number")) ? catalogKeys : List.of();
    }
}
