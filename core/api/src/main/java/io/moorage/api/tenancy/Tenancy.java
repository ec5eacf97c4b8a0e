package io.moorage.api.tenancy;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.Internal;
import java.util.TreeMap;

/** The framework label with which a scheduler plugin declares that it separates tenants. */
@Internal
public final class Tenancy {
    /**
     * The framework label, with the value {@code true}, of a plugin whose routes give control over the master's host. Confined tokens
     * cannot use the plugin, and a change needs the right to install plugins.
     */
    public static final String PRIVILEGED_LABEL = "moorage.privileged";

    private static final String LABEL = "moorage.tenancy";
    private static final String VALUE = "role";

    private Tenancy() {}

    /** Returns a copy of the framework that has the label. */
    public static FrameworkInfo declare(FrameworkInfo framework) {
        var labels = new TreeMap<>(framework.profile().labels());
        labels.put(LABEL, VALUE);
        return framework.with(new FrameworkProfile(framework.profile().checkpoint(), labels));
    }

    /** Returns whether the framework has the {@link #PRIVILEGED_LABEL}. */
    public static boolean privileged(FrameworkInfo framework) {
        return "true".equals(framework.profile().labels().get(PRIVILEGED_LABEL));
    }

    public static boolean declaredBy(FrameworkInfo framework) {
        return VALUE.equals(framework.profile().labels().get(LABEL));
    }
}
