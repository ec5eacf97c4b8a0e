package io.moorage.api.store;

import io.moorage.api.Experimental;
import java.util.regex.Pattern;

/** The syntax of an {@link ObjectStore}'s keys. A valid key cannot lead out of the store's location. */
@Experimental
public final class ObjectKeys {
    private static final String NAME = "[\\w-][\\w.-]{0,199}";

    /** The master's suffix for an encrypted object, which does not count towards the length of a name. */
    private static final String ENCRYPTED = "(?:\\.[0-9a-f]{8}\\.enc)";

    private static final Pattern KEY = Pattern.compile(NAME + "(?:/" + NAME + "){0,7}" + ENCRYPTED + "?");

    private ObjectKeys() {}

    /** Returns whether the text is a key. */
    public static boolean isValid(String key) {
        return KEY.matcher(key).matches();
    }

    /** Returns the key, or throws an {@link IllegalArgumentException} if it is invalid. */
    public static String checked(String key) {
        if (!isValid(key)) {
            throw new IllegalArgumentException("Object key '%s' must match %s.".formatted(key, KEY));
        }
        return key;
    }
}
