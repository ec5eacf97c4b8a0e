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

    /** Returns each route as {@code METHOD PATH}; a route for all methods has the given ones. */
    public static List<String> requests(Master master, List<String> allMethods) {
        return master.routes().stream()
                .filter(route -> route.getPath() != null)
                .flatMap(route -> (route.methods() == null || route.methods().isEmpty()
                                ? allMethods.stream()
                                : route.methods().stream().map(method -> method.name()))
                        .map(method -> method + " " + route.getPath()
                                + (route.isExactPath() || !route.getPath().endsWith("/") ? "" : "*")))
                .distinct()
                .toList();
    }
}
