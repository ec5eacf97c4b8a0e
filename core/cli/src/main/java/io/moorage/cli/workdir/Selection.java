package io.moorage.cli.workdir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The parts of a directory to upload.
 *
 * @param paths the files and directories to send, relative to {@code root} and with forward slashes. Each is sent even if it is
 *     ignored or is a link, while the ignore rules apply inside it. The empty path is {@code root} itself.
 * @param generated the text of further files by path, which replace local ones
 * @param omitted the files inside those directories that are sent only if a {@code .moorignore} includes them
 */
public record Selection(Path root, List<String> paths, Map<String, String> generated, List<String> omitted) {
    public Selection {
        paths = paths.stream().sorted().distinct().toList();
        generated = Map.copyOf(generated);
        omitted = List.copyOf(omitted);
    }

    public Selection(Path root, List<String> paths, Map<String, String> generated) {
        this(root, paths, generated, List.of());
    }
}
