package io.moorage.flink.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.flink.client.Json;
import io.moorage.flink.client.Masters;
import io.moorage.flink.client.RejectedException;
import java.io.BufferedInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An engine's directory in the cluster's store. Paths have no leading slash. Thread-safe. */
record StoreDirectory(Masters masters, String id, String role) {
    /** Longer than a failover of the masters, and shorter than Flink waits for a cancelled task. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A master responds to an upload when the store has all of it. */
    private static final Duration UPLOAD_SILENCE = Duration.ofSeconds(60);

    private static final Duration SILENCE = Duration.ofSeconds(10);
    private static final long SMALL_BYTES = 1 << 20;

    /** Returns the sizes of the files whose path starts with the prefix, by path. */
    Map<String, Long> list(String prefix) throws IOException {
        var request =
                new Masters.Request("GET", url("") + "&prefix=" + FileNames.encode(prefix), Optional.empty(), SILENCE);
        var files = new TreeMap<String, Long>();
        for (var file :
                Json.tree(masters.send(request, PATIENCE, Masters::text)).path("files")) {
            files.put(
                    FileNames.decode(file.path("name").asText()),
                    file.path("bytes").asLong());
        }
        return files;
    }

    InputStream open(String path, long offset) throws IOException {
        var request = new Masters.Request("GET", fileUrl(path) + "&offset=" + offset, Optional.empty(), SILENCE);
        try {
            return new BufferedInputStream(masters.send(request, PATIENCE, body -> body));
        } catch (RejectedException e) {
            throw e.status() == 404 ? new FileNotFoundException("The store has no file '/%s'.".formatted(path)) : e;
        }
    }

    void put(String path, Masters.Body body) throws IOException {
        var silence = body.length() > SMALL_BYTES ? UPLOAD_SILENCE : SILENCE;
        masters.send(new Masters.Request("PUT", fileUrl(path), Optional.of(body), silence), PATIENCE, Masters::text);
    }

    void delete(String path) throws IOException {
        masters.send(new Masters.Request("DELETE", fileUrl(path), Optional.empty(), SILENCE), PATIENCE, Masters::text);
    }

    private String fileUrl(String path) throws IOException {
        var name = FileNames.encode(path);
        if (name.isEmpty() || name.length() > FileNames.LENGTH_MAX) {
            throw new IOException(
                    "Cannot use '/%s' in the cluster's store: a path needs 1 to %d characters, and '/' counts twice."
                            .formatted(path, FileNames.LENGTH_MAX));
        }
        return url("/" + name);
    }

    private String url(String file) {
        return "store/checkpoints/" + id + file + "?role=" + URLEncoder.encode(role, UTF_8);
    }
}
