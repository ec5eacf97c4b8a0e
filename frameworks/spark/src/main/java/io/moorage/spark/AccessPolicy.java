package io.moorage.spark;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The protection that an application's ports get, beyond what its properties already configure.
 *
 * @param enableAuthentication whether to turn on {@code spark.authenticate}
 * @param protectUi whether to put a password on the web UI
 * @param warnings one message for each kind of port that stays open to other tenants
 */
record AccessPolicy(boolean enableAuthentication, boolean protectUi, List<String> warnings) {
    static final String AUTHENTICATE = "spark.authenticate";
    static final String UI_FILTERS = "spark.ui.filters";
    static final String UI_PASSWORD_FILE = "spark.moorage.ui.passwordFile";

    /** @param tenant whether the application's token is confined to roles, or the user asked for protection */
    static AccessPolicy of(Map<String, String> properties, boolean tenant) {
        boolean ui = !value(properties, "spark.ui.enabled").equalsIgnoreCase("false");
        boolean protectUi = ui
                && !properties.containsKey(UI_FILTERS)
                && (tenant || !value(properties, UI_PASSWORD_FILE).isEmpty());
        if (!tenant) {
            return new AccessPolicy(false, protectUi, List.of());
        }
        var warnings = new ArrayList<String>();
        var authenticate = value(properties, AUTHENTICATE);
        // An external shuffle service would not know a generated secret.
        boolean shuffleService =
                value(properties, "spark.shuffle.service.enabled").equalsIgnoreCase("true");
        var open = "Other tenants can run code in this application and read its data: ";
        if (authenticate.equalsIgnoreCase("false")) {
            warnings.add(open + "'%s' is false. Remove that property.".formatted(AUTHENTICATE));
        } else if (authenticate.isEmpty() && shuffleService) {
            warnings.add(open
                    + "it uses an external shuffle service. Set '%s' and that service's secret."
                            .formatted(AUTHENTICATE));
        }
        if (ui && !protectUi && value(properties, UI_FILTERS).isEmpty()) {
            warnings.add("Other tenants can use the web UI of this application: '%s' is empty. Remove that property."
                    .formatted(UI_FILTERS));
        }
        return new AccessPolicy(authenticate.isEmpty() && !shuffleService, protectUi, List.copyOf(warnings));
    }

    private static String value(Map<String, String> properties, String key) {
        return properties.getOrDefault(key, "").strip();
    }
}
