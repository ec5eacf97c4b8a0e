package io.moorage.cli.client;

import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** What {@code ~/.moor/current} says: the last cluster that {@code up} started here. */
public record CurrentMaster(MasterAddress address, Path data) {
    private static final String VERSION = "1";

    static Path file(Invocation invocation) {
        return invocation.moorHome().resolve("current");
    }

    public static Optional<CurrentMaster> read(Invocation invocation) {
        Path file = file(invocation);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        var properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
        } catch (IOException unreadable) {
            throw FailedException.refused(
                    "Cannot read '%s'.".formatted(file),
                    unreadable.toString(),
                    "Specify the master with --master HOST:PORT.");
        }
        if (!VERSION.equals(properties.getProperty("version"))) {
            throw FailedException.refused(
                    "Cannot use '%s'.".formatted(file),
                    "The file has version '%s', but this moor supports version %s."
                            .formatted(properties.getProperty("version"), VERSION),
                    "Specify the master with --master HOST:PORT, or run 'moor up' again.");
        }
        return Optional.of(new CurrentMaster(
                MasterAddress.parse(properties.getProperty("master", ""), file.toString()),
                Path.of(properties.getProperty("data", ""))));
    }

    public void write(Invocation invocation) {
        var properties = new Properties();
        properties.setProperty("version", VERSION);
        properties.setProperty("master", address.toString());
        properties.setProperty("data", data.toString());
        Path file = file(invocation);
        try {
            Files.createDirectories(invocation.moorHome());
            var text = new StringWriter();
            properties.store(text, "The cluster most recently started by moor up.");
            DiskFiles.replace(file, text.toString());
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** Forgets it, if it is this one. */
    public void forget(Invocation invocation) {
        if (read(invocation).filter(this::equals).isPresent()) {
            try {
                Files.deleteIfExists(file(invocation));
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    }
}
