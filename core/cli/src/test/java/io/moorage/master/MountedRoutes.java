package io.moorage.master;

import java.util.List;
import java.util.Objects;

/** Gives tests in other packages the paths that a master serves. */
public final class MountedRoutes {
    private MountedRoutes() {}

    public static List<String> paths(Master master) {
        return master.routes().stream()
                .map(route -> route.getPath())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }
}
