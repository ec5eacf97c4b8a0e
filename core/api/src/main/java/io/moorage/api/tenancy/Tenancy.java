package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import java.util.TreeMap;

/** The framework label with which a scheduler plugin declares that it separates tenants. */
@Experimental(since = "0.2")
public final class Tenancy {
    private static final String LABEL = "moorage.tenancy";
    private static final String VALUE = "role";

    private Tenancy() {}

    /** Returns a copy of the framework that has the label. */
    public static FrameworkInfo declare(FrameworkInfo framework) {
        var labels = new TreeMap<>(framework.profile().labels());
        labels.put(LABEL, VALUE);
        return framework.with(new FrameworkProfile(framework.profile().checkpoint(), labels));
    }

    public static boolean declaredBy(FrameworkInfo framework) {
        return VALUE.equals(framework.profile().labels().get(LABEL));
    }
}
