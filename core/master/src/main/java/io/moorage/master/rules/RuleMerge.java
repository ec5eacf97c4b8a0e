package io.moorage.master.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.ImageUser;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.engine.change.ClusterRules;
import io.moorage.master.identity.LaunchPolicyReader;
import io.moorage.master.identity.RuleContent;
import io.moorage.master.identity.RuleKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A partial launch policy or ACL file, merged into the one in force. Objects merge by key, other values replace, and
 * {@code false} removes an entry.
 *
 * @param kept the paths of the entries that the partial file does not name
 */
record RuleMerge(RuleContent content, List<String> kept) {
    /** The other files only grant access, so an omission there must revoke it. */
    static final Set<RuleKind> KINDS = Set.of(RuleKind.LAUNCH_POLICY, RuleKind.ACLS);

    private static final String PROTECTION = "protect_services";
    private static final String UNRESTRICTED = "unrestricted";

    /** Throws {@link IllegalArgumentException} if the result is not valid. */
    static RuleMerge of(RuleKind kind, String current, String partial) {
        if (!(parse(partial) instanceof ObjectNode patch)) {
            return new RuleMerge(RuleContent.parse(kind, partial, Optional.empty()), List.of());
        }
        var merged = (ObjectNode) parse(current);
        if (patch.path(PROTECTION).equals(BooleanNode.FALSE)) {
            merged.remove(ImageUser.RULE); // It is valid only behind the firewall.
            merged.put(PROTECTION, false); // Without the key, the default would return.
        }
        var kept = new ArrayList<String>();
        merge(merged, patch, "", kept);
        // A complete file keeps its comments.
        var text = merged.equals(patch) ? partial : merged.toPrettyString() + "\n";
        try {
            return new RuleMerge(RuleContent.parse(kind, text, Optional.empty()), kept);
        } catch (InvalidTextException e) {
            throw located(e, kind, partial);
        }
    }

    /** Returns a flag's file, which is complete, with the protection and the proxies in force unless the file names them. */
    static RuleContent keepingProtection(RuleContent flag, ClusterRules stored) {
        var current = stored.files().get(flag.kind().key());
        if (flag.kind() != RuleKind.LAUNCH_POLICY || current == null) {
            return flag;
        }
        var policy = (ObjectNode) parse(flag.text());
        var before = parse(current.content().toUtf8());
        var omitted = Stream.of(PROTECTION, ImageUser.RULE, LaunchPolicyReader.PROXIES)
                .filter(key -> before.has(key) && !policy.has(key.equals(ImageUser.RULE) ? PROTECTION : key))
                .toList();
        omitted.forEach(key -> policy.set(key, before.get(key)));
        return omitted.isEmpty() ? flag : RuleContent.parse(flag.kind(), policy.toPrettyString() + "\n", flag.file());
    }

    /** Returns whether a flag's file is the stored one, apart from the protection that it does not name. Slow for credentials. */
    static boolean matches(RuleContent flag, ClusterRules stored) {
        var file = stored.files().get(flag.kind().key());
        return file != null
                && keepingProtection(flag, stored).matches(file.content().toUtf8());
    }

    /** Returns the policy with a value for the protection, or empty if it has one. */
    static Optional<RuleContent> decidingProtection(String text, boolean protect) {
        var policy = (ObjectNode) parse(text);
        if (policy.has(PROTECTION)) {
            return Optional.empty();
        }
        policy.setAll((ObjectNode) parse((protect ? RuleContent.PROTECT_SERVICES : RuleContent.OPEN_SERVICES).text()));
        return Optional.of(RuleContent.parse(RuleKind.LAUNCH_POLICY, policy.toPrettyString() + "\n", Optional.empty()));
    }

    private static void merge(ObjectNode target, ObjectNode patch, String path, List<String> kept) {
        // An unrestricted entry has no other rules.
        if (target.path(UNRESTRICTED).booleanValue() || patch.path(UNRESTRICTED).booleanValue()) {
            target.removeAll();
        }
        target.propertyStream().filter(old -> !patch.has(old.getKey())).forEach(old -> kept.add(path + old.getKey()));
        patch.forEachEntry((key, value) -> {
            if (value instanceof ObjectNode inner) {
                var old = target.path(key) instanceof ObjectNode present ? present : target.putObject(key);
                merge(old, inner, path + key + ".", kept);
            } else if (value.equals(BooleanNode.FALSE) && isRemovable(target.path(key))) {
                target.remove(key);
            } else {
                target.set(key, value);
            }
        });
    }

    /** A {@code false} for an absent key stays, so that validation finds a misspelled one. */
    private static boolean isRemovable(JsonNode old) {
        return old.isContainerNode() || old.isTextual();
    }

    /** The line of an error in the merged text would mislead. */
    private static IllegalArgumentException located(InvalidTextException error, RuleKind kind, String partial) {
        try {
            RuleContent.parse(kind, partial, Optional.empty());
        } catch (InvalidTextException own) {
            if (cause(own).equals(cause(error))) {
                return own;
            }
        }
        return new IllegalArgumentException("Together with the rules in force" + cause(error), error);
    }

    private static String cause(InvalidTextException error) {
        return String.valueOf(error.getMessage()).replaceFirst("^Line \\d+", "");
    }

    private static JsonNode parse(String text) {
        return UserJson.parseOne(text, new SourceMap());
    }
}
