package io.moorage.api.scheduler;

import io.moorage.api.Stable;

/**
 * A plugin's own tab in the web UI. The page runs in a sandboxed frame, without the user's token or network access, and
 * calls the plugin's routes through {@code moorage.fetch}.
 *
 * <p>Scripts and styles must be inline, and images must be {@code data:} URLs.
 * {@code moorage.fetch(path, {method, body, headers, signal})} works like {@code fetch}, including streams, but passes
 * only the headers {@code Accept}, {@code Content-Type} and {@code Last-Event-ID}.
 *
 * @param title the label of the tab
 * @param path a path of the plugin that responds to GET with one self-contained HTML document
 */
@Stable
public record Page(String title, String path) {
    public static final int TITLE_LENGTH_MAX = 32;

    public Page {
        if (title.isBlank() || title.length() > TITLE_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "A page title must have 1 to %d characters.".formatted(TITLE_LENGTH_MAX));
        }
    }
}
