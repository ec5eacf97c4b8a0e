package io.moorage.master.acme;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Checks that no other user can change a program that the master runs. The node provider {@code command} has the same rule. */
final class ProgramOwnership {
    private static final int GROUP_WRITE = 0b010_000;
    private static final int OTHERS_WRITE = 0b010;
    private static final int STICKY = 1 << 9;

    private ProgramOwnership() {}

    static Optional<String> problem(Path named) throws IOException {
        var file = named.toRealPath();
        var owner = Files.getAttribute(file, "unix:uid");
        if (!owner.equals(0) && !owner.equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"))) {
            return Optional.of("belongs to neither root nor the master's user. Change its owner");
        }
        if ((mode(file) & (GROUP_WRITE | OTHERS_WRITE)) != 0) {
            return Optional.of("can be changed by other users. Run 'chmod go-w' on it");
        }
        for (var path : List.of(named, file)) {
            for (var directory = path.getParent(); directory != null; directory = directory.getParent()) {
                if ((mode(directory) & (OTHERS_WRITE | STICKY)) == OTHERS_WRITE) {
                    return Optional.of("can be replaced by any user. Run 'chmod o-w' on '%s'".formatted(directory));
                }
            }
        }
        return Optional.empty();
    }

    private static int mode(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:mode");
    }
}
