package io.moorage.cli.client;

import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file in which {@code moor up --masters N} records the addresses of its masters. */
public record LocalMasters(Path data) {
    private static final String TITLE = "moorage-up-masters 1";

    /** The addresses; none for a cluster with a single master. */
    public List<MasterAddress> read() {
        if (!Files.exists(file())) {
            return List.of();
        }
        var lines = UserFile.read(file().toString(), text -> text.lines().toList());
        if (lines.size() < 2 || !lines.getFirst().equals(TITLE)) {
            throw FailedException.refused(
                    "Cannot read '%s'.".formatted(file()),
                    "Expected '%s' and one address per line.".formatted(TITLE),
                    "Correct the file, or use the moor version that wrote it.");
        }
        return lines.stream()
                .skip(1)
                .map(line -> MasterAddress.parse(line, file().toString()))
                .toList();
    }

    public void write(List<MasterAddress> masters) throws IOException {
        DiskFiles.replace(
                file(),
                Stream.concat(Stream.of(TITLE), masters.stream().map(MasterAddress::toString))
                        .collect(Collectors.joining("\n", "", "\n")));
    }

    /** The data directory of the master at an index of the list. */
    public Path directory(int index) {
        return data.resolve(index == 0 ? "master" : "master-" + (index + 1));
    }

    private Path file() {
        return data.resolve("up.masters");
    }
}
