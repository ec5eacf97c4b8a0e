package io.moorage.server.process;

import io.moorage.cli.client.Invocation;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The location of the plugin zips that come with Moorage. */
public final class BundledPlugins {
    private BundledPlugins() {}

    /** Returns the directories in {@code MOOR_PLUGINS}, or else the installation's {@code plugins} directory. */
    public static List<Path> directories(Invocation invocation) {
        var listed = invocation.variable("MOOR_PLUGINS");
        if (listed.isPresent()) {
            return Stream.of(listed.get().split(File.pathSeparator))
                    .map(Path::of)
                    .toList();
        }
        String home = System.getProperty("moorage.home", "");
        return home.isEmpty() ? List.of() : List.of(Path.of(home, "plugins"));
    }
}
