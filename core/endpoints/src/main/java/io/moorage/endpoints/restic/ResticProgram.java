package io.moorage.endpoints.restic;

import io.moorage.endpoints.ShippedProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the restic program. */
public final class ResticProgram {
    private static final int HEADER_BYTES = 8 << 10;
    private static final Pattern LOADER = Pattern.compile("/lib[\\w/.-]*/ld-[\\w.-]+");

    private ResticProgram() {}

    /** Returns {@code MOORAGE_RESTIC}, or else the program of this release or checkout. */
    public static Path find() throws IOException {
        var named = System.getenv("MOORAGE_RESTIC");
        var path = named == null || named.isEmpty() ? ShippedProgram.path("restic") : Path.of(named);
        if (!Files.isRegularFile(path) || !Files.isExecutable(path)) {
            throw new IOException(
                    "Cannot run restic: '%s' is not a program. Set MOORAGE_RESTIC to restic 0.18 or newer, or in a checkout run distribution/archive/fetch-restic.sh."
                            .formatted(path));
        }
        return path.toRealPath();
    }

    /**
     * Returns a command that runs the program with the working directory as its root. Unlike chroot(1), nsenter leaves the new working
     * directory outside, so relative paths find the program and its libraries. All arguments must therefore be absolute.
     */
    static List<String> inChroot(Path program) throws IOException {
        var command = new ArrayList<>(List.of("nsenter", "--root=.", "--wd=/"));
        try (var in = Files.newInputStream(program)) {
            var named = LOADER.matcher(new String(in.readNBytes(HEADER_BYTES), StandardCharsets.ISO_8859_1));
            if (named.find()) {
                var loader = Path.of(named.group()).toRealPath();
                command.addAll(List.of("." + loader, "--library-path", "." + loader.getParent()));
            }
        }
        command.add("." + program);
        return command;
    }
}
