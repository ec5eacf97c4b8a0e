package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.moorage.api.FetchUri;
import java.util.List;

/** An app's {@code fetch}, read and written. */
final class FetchReader {
    private FetchReader() {}

    static List<FetchUri> read(Cursor app) {
        return app.objects("fetch", AppLimits.VOLUMES_MAX).stream()
                .map(FetchReader::readOne)
                .toList();
    }

    private static FetchUri readOne(Cursor entry) {
        var uri = entry.text("uri", AppLimits.VALUE_LENGTH_MAX).orElse("");
        if (uri.isBlank()) {
            entry.invalidAt("uri", "Must not be empty.");
            return FetchUri.of("none");
        }
        return new FetchUri(
                uri,
                entry.bool("executable", false),
                entry.bool("extract", true),
                entry.text("destPath", AppLimits.VALUE_LENGTH_MAX));
    }

    /** {@code cache} is only about speed, and nothing is cached. */
    static void write(ArrayNode json, List<FetchUri> fetch) {
        for (var uri : fetch) {
            var entry = json.addObject()
                    .put("uri", uri.value())
                    .put("extract", uri.extract())
                    .put("executable", uri.executable())
                    .put("cache", false);
            uri.outputFile().ifPresent(path -> entry.put("destPath", path));
        }
    }
}
