package io.moorage.master.identity;

import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.UserText;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A valid file of the rules.
 *
 * @param text empty for credentials, of which only the hashes are kept
 * @param file absent if the text did not come from a master's file
 */
public record RuleContent(RuleKind kind, String text, Credentials credentials, Optional<Path> file) {
    /** The launch policy of {@code --protect-services}. Unlike a flag's file, it never replaces a stored policy. */
    public static final RuleContent PROTECT_SERVICES = new RuleContent(
            RuleKind.LAUNCH_POLICY,
            "{\"protect_services\": {}, \"image_users\": [\"*\"]}",
            Credentials.NONE,
            Optional.empty());

    /** The same for {@code --protect-services=false}. */
    public static final RuleContent OPEN_SERVICES = new RuleContent(
            RuleKind.LAUNCH_POLICY, "{\"protect_services\": false}", Credentials.NONE, Optional.empty());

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

    /** As {@link #parse}, but rejects empty credentials, so that a truncated file does not remove every password. */
    public static RuleContent parseReplacement(RuleKind kind, String text, Optional<Path> file) {
        if (kind == RuleKind.CREDENTIALS && UserText.lines(text).isEmpty()) {
            throw new InvalidTextException(1, "the file is empty; to remove all passwords, write {}");
        }
        return parse(kind, text, file);
    }

    public boolean isDefault() {
        return equals(PROTECT_SERVICES) || equals(OPEN_SERVICES);
    }

    /** Returns a text that is as long as {@link ActiveRules#encode} would return, for a dry run. */
    public String placeholder() {
        return kind == RuleKind.CREDENTIALS ? PasswordHasher.placeholder(credentials) : text;
    }

    /** Returns a text by which {@link #matches} recognizes this content, and which may be written to disk. Slow for credentials, as is that method. */
    public String fingerprint() {
        return kind == RuleKind.CREDENTIALS ? StoredPasswords.fingerprint(credentials) : text;
    }

    public boolean matches(String encoded) {
        return kind == RuleKind.CREDENTIALS ? StoredPasswords.matches(credentials, encoded) : text.equals(encoded);
    }
}
