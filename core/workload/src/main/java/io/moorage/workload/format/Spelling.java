package io.moorage.workload.format;

import io.moorage.api.Internal;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Suggests the known name that is closest to a misspelled one. */
@Internal
public final class Spelling {
    /** Longer text is no misspelled name, and comparing it would be slow. */
    private static final int NAME_CHARS_MAX = 256;

    private Spelling() {}

    /** Returns the closest name, ignoring case, dashes and underscores, or empty if none is similar. */
    public static Optional<String> nearest(String given, Collection<String> known) {
        var word = fold(given);
        return known.stream()
                .filter(name -> word.length() <= NAME_CHARS_MAX && similar(word, fold(name)))
                .min(Comparator.comparingInt(name -> distance(word, fold(name))));
    }

    private static boolean similar(String a, String b) {
        int distance = distance(a, b);
        boolean abbreviation = Math.min(a.length(), b.length()) >= 3
                && a.charAt(0) == b.charAt(0)
                && distance == Math.abs(a.length() - b.length());
        return abbreviation || distance <= Math.max(2, a.length() / 3);
    }

    private static String fold(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String a, String b) {
        int[] row = IntStream.rangeClosed(0, b.length()).toArray();
        for (int i = 0; i < a.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 0; j < b.length(); j++) {
                int replaced = diagonal + (a.charAt(i) == b.charAt(j) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(replaced, Math.min(row[j], diagonal) + 1);
            }
        }
        return row[b.length()];
    }
}
