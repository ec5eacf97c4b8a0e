package io.moorage.cli.migration.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;

/** A directory of responses. Each file is named after the last segment of its path, such as {@code apps.json}. */
public record SavedResponses(Path directory) implements Api {
    public static final String ADDRESS = "saved responses";

    @Override
    public String address() {
        return ADDRESS;
    }

    @Override
    public Answer send(String method, String path, Optional<JsonNode> body) {
        var file = file(path);
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(HttpSource.BYTES_MAX + 1);
            if (bytes.length > HttpSource.BYTES_MAX) {
                throw new IOException("larger than %d bytes".formatted(HttpSource.BYTES_MAX));
            }
            var text = new String(bytes, StandardCharsets.UTF_8);
            return new Answer(file.toString(), HttpURLConnection.HTTP_OK, Json.read(text), text);
        } catch (IOException unreadable) {
            throw FailedException.refused(
                    "Cannot read '%s'.".formatted(file),
                    unreadable instanceof NoSuchFileException ? "The file does not exist." : unreadable.toString(),
                    "Save the response of '%s' there, for example with 'moor import --save'.".formatted(path));
        }
    }

    /** Stores responses by path. Only the owner can read them, because definitions often contain passwords. */
    public void save(Map<String, JsonNode> responses) {
        try {
            Files.createDirectories(directory);
            for (var response : responses.entrySet()) {
                var draft = Files.createTempFile(directory, "response", ".tmp");
                Files.writeString(draft, Json.pretty(response.getValue()));
                Files.move(draft, file(response.getKey()), StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException unwritable) {
            throw FailedException.refused(
                    "Cannot save the responses in '%s'.".formatted(directory),
                    unwritable.toString(),
                    "Choose a writable directory.");
        }
    }

    private Path file(String path) {
        return directory.resolve(path.substring(path.lastIndexOf('/') + 1) + ".json");
    }
}
