package io.moorage.api;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A file that the agent writes for a task before it starts.
 *
 * @param template whether the text is a {@link FileTemplate}
 * @param secrets the secrets that the template inserts, by alias
 * @since 0.3
 */
@Experimental(since = "0.3")
public record ConfigFile(String text, boolean template, SortedMap<String, SecretReference> secrets) {
    public static final int FILES_MAX = 32;

    /** The characters of all files of one task together. */
    public static final int LENGTH_MAX = 128 * 1024;

    public ConfigFile {
        secrets = Collections.unmodifiableSortedMap(new TreeMap<>(secrets));
    }

    /** Returns a file whose content is exactly this text. */
    public static ConfigFile literal(String text) {
        return new ConfigFile(text, false, new TreeMap<>());
    }

    /** Throws {@link IllegalArgumentException} if the template is invalid. */
    public FileTemplate parse() {
        return template ? FileTemplate.parse(text) : new FileTemplate(List.of(new FileTemplate.Text(text)));
    }

    public boolean executable() {
        return text.startsWith("#!");
    }
}
