package io.moorage.wire;

/** How a response shows an environment variable to a caller who may not see its value. */
public final class HiddenVariables {
    public static final String PLACEHOLDER = "(value hidden by Moorage)";

    private HiddenVariables() {}

    /** Returns the value of an option of {@code docker run}, without that of the variable that it sets, if any. */
    public static String inDockerOption(String key, String value) {
        return key.equals("env") && value.contains("=")
                ? value.substring(0, value.indexOf('=') + 1) + PLACEHOLDER
                : value;
    }
}
