package io.moorage.content.model;

import io.moorage.api.ModelSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Chooses the files of a listing by a model's patterns, and rejects paths that could leave its directory. */
final class FileSelection {
    static final int FILES_MAX = 10_000;
    static final int PAGES_MAX = 200;

    private static final int PATH_BYTES_MAX = 1024;
    private static final int NAME_BYTES_MAX = 255;
    private static final long FILE_BYTES_MAX = 1L << 48;

    private final ModelSource source;
    private final SortedMap<String, ModelFile> chosen = new TreeMap<>();
    private int pages;

    FileSelection(ModelSource source) {
        this.source = source;
    }

    void nextPage() throws ModelException {
        if (++pages > PAGES_MAX) {
            throw new ModelException(
                    "the listing has more than %d pages. Use a smaller repository or prefix".formatted(PAGES_MAX));
        }
    }

    void offer(ModelFile file) throws ModelException {
        var path = file.path();
        if (utf8Length(path) <= PATH_BYTES_MAX && !wants(path)) {
            return;
        }
        if (!isSafe(path) || file.bytes() < 0 || file.bytes() > FILE_BYTES_MAX) {
            throw new ModelException(
                    "the server lists the file %s with an unsafe path or an invalid size. Check the server"
                            .formatted(ModelException.quote(path)));
        }
        chosen.put(path, file);
        if (chosen.size() > FILES_MAX) {
            throw new ModelException("it has more than %d files. Select some with 'files'".formatted(FILES_MAX));
        }
    }

    private boolean wants(String path) {
        return (source.files().isEmpty() || source.files().stream().anyMatch(pattern -> matches(pattern, path)))
                && source.exclude().stream().noneMatch(pattern -> matches(pattern, path));
    }

    /** Returns the files by path. A name without wildcards must be among them, because a typo would only show in the program. */
    List<ModelFile> files() throws ModelException {
        for (var name : source.files()) {
            if (!name.contains("*")
                    && !name.contains("?")
                    && chosen.keySet().stream().noneMatch(path -> matches(name, path))) {
                throw new ModelException(
                        "it has no file %s. Fix 'files' or 'exclude'".formatted(ModelException.quote(name)));
            }
        }
        if (chosen.isEmpty()) {
            throw new ModelException("it has no matching files. Fix the URL, 'files' or 'exclude'");
        }
        return List.copyOf(chosen.values());
    }

    static boolean isSafe(String path) {
        return utf8Length(path) <= PATH_BYTES_MAX
                && path.chars().noneMatch(Character::isISOControl)
                && Stream.of(path.split("/", -1))
                        .noneMatch(name -> Set.of("", ".", "..").contains(name) || utf8Length(name) > NAME_BYTES_MAX);
    }

    private static int utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** As in huggingface_hub, {@code *} also matches a slash, and a final slash selects a directory. Takes quadratic time at most. */
    static boolean matches(String given, String path) {
        var pattern = given.endsWith("/") ? given + "*" : given;
        int next = 0;
        int afterStar = -1;
        int resumeAt = 0;
        for (int at = 0; at < path.length(); ) {
            char wanted = next < pattern.length() ? pattern.charAt(next) : 0;
            if (wanted == '*') {
                afterStar = ++next;
                resumeAt = at;
            } else if (next < pattern.length() && (wanted == '?' || wanted == path.charAt(at))) {
                next++;
                at++;
            } else if (afterStar >= 0) {
                next = afterStar;
                at = ++resumeAt;
            } else {
                return false;
            }
        }
        return pattern.substring(next).chars().allMatch(rest -> rest == '*');
    }
}
