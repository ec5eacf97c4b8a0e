package io.moorage.master.identity;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A valid file of the rules.
 *
 * @param text empty for credentials, of which only the hashes are kept
 * @param file absent if the text did not come from a master's file
 */
public record RuleContent(RuleKind kind, String text, Credentials credentials, Optional<Path> file) {

    /** Throws {@link IllegalArgumentException} with the line and cause if the text is not valid. */
    public static RuleContent parse(RuleKind kind, String text, Optional<Path> file) {
        switch (kind) {
            case LAUNCH_POLICY -> LaunchPolicyReader.read(text);
            case ACLS -> Acls.parse(text);
            case OIDC_GROUPS -> GroupMapping.parse(text);
            case CREDENTIALS -> {
                return new RuleContent(kind, "", Credentials.parse(text), file);
            }
        }
        return new RuleContent(kind, text, Credentials.NONE, file);
    }

    /** Returns the form that may be written to the registry or to disk. */
    public String encode() {
        return kind == RuleKind.CREDENTIALS ? credentials.encode() : text;
    }

    public boolean matches(String encoded) {
        return kind == RuleKind.CREDENTIALS ? credentials.matches(encoded) : text.equals(encoded);
    }
}
