package io.moorage.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The protection that a Spark application's ports need, beyond what its properties already configure. */
final class SparkAccess {
    static final String AUTHENTICATE = "spark.authenticate";
    static final String UI_FILTERS = "spark.ui.filters";

    private final Map<String, String> properties;

    /** Throws {@link IllegalArgumentException} if the application would be open without asking for that. */
    SparkAccess(Map<String, String> properties) {
        this.properties = properties;
        if (needsSecret() && is("spark.shuffle.service.enabled", "true")) {
            throw refusal("an external shuffle service would not know a generated secret");
        }
        if (needsSecret() && is("spark.mesos.coarse", "false")) {
            throw refusal("the fine-grained mode would show a generated secret in its tasks");
        }
    }

    private static IllegalArgumentException refusal(String cause) {
        return new IllegalArgumentException("Cannot protect the application: " + cause + ". Set '" + AUTHENTICATE
                + "' to true with your own 'spark.authenticate.secret', or to false to leave its ports open.");
    }

    boolean needsSecret() {
        return is(AUTHENTICATE, "");
    }

    boolean needsUiPassword() {
        return hasUi() && !properties.containsKey(UI_FILTERS);
    }

    /** Returns one message for each kind of port that the properties leave open. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (is(AUTHENTICATE, "false")) {
            warnings.add("Anyone who can connect can run code in this application and read its data: '" + AUTHENTICATE
                    + "' is false. Remove that property.");
        }
        if (hasUi() && !needsUiPassword() && is(UI_FILTERS, "")) {
            warnings.add("Anyone who can connect can use the web UI of this application: '" + UI_FILTERS
                    + "' is empty. Remove that property.");
        }
        return warnings;
    }

    private boolean hasUi() {
        return !is("spark.ui.enabled", "false");
    }

    private boolean is(String key, String value) {
        return properties.getOrDefault(key, "").trim().equalsIgnoreCase(value);
    }
}
