package io.moorage.cli.client;

import io.moorage.codec.DiskFiles;
import io.moorage.codec.text.InvalidTextException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster that {@code moor connect} or {@code moor setup} made the default, in {@code ~/.moor/connection}.
 *
 * @param masters URLs, separated by commas
 * @param secret the cluster secret's file, on a master's host
 */
public record SavedConnection(String masters, Optional<Path> secret) {
    private static final String TITLE = "moorage-connection 1";

    /** Returns the connection, unless a later {@code moor up} has started a cluster that is still in use. */
    public static Optional<SavedConnection> read(Invocation invocation) {
        var file = file(invocation);
        return CurrentMaster.file(invocation).toFile().lastModified()
                        > file.toFile().lastModified()
                ? Optional.empty()
                : parse(file);
    }

    public static Optional<Path> secretOfThisHost(Invocation invocation) {
        return parse(file(invocation)).flatMap(SavedConnection::secret);
    }

    private static Optional<SavedConnection> parse(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        return Optional.of(UserFile.read(file.toString(), text -> {
            var lines = text.lines().toList();
            if (lines.size() < 2 || !lines.getFirst().equals(TITLE)) {
                throw new InvalidTextException(
                        1, "the file is damaged or from a newer version; delete it and run 'moor connect' again");
            }
            return new SavedConnection(
                    lines.get(1), lines.stream().skip(2).findFirst().map(Path::of));
        }));
    }

    /** Returns the file of {@code moor cluster init} if it exists, and else that of {@code moor setup}. */
    public static Path defaultSecret(Invocation invocation) {
        var own = invocation.moorHome().resolve("cluster.secret");
        return Files.exists(own) ? own : secretOfThisHost(invocation).orElse(own);
    }

    /** Returns the secrets of this host that the user can read: the cluster secret, and that of a local master without one. */
    public static List<Path> readableSecrets(Invocation invocation) {
        return Stream.concat(
                        Stream.of(defaultSecret(invocation)),
                        CurrentMaster.read(invocation).map(CurrentMaster::data).stream()
                                .flatMap(data -> Stream.of(data.resolve("master/secret"), data.resolve("secret"))))
                .filter(Files::isReadable)
                .toList();
    }

    public void write(Invocation invocation) {
        try {
            Files.createDirectories(invocation.moorHome());
            DiskFiles.replace(
                    file(invocation),
                    TITLE + "\n" + masters + "\n"
                            + secret.map(path -> path + "\n").orElse(""));
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot write '%s'.".formatted(file(invocation)), e.toString(), "Make the directory writable.");
        }
    }

    private static Path file(Invocation invocation) {
        return invocation.moorHome().resolve("connection");
    }
}
