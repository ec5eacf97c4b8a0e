package io.moorage.flink.store;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps paths to the names in a flat directory. The name of a path starts with the names of its parents. */
final class FileNames {
    static final int LENGTH_MAX = 200;

    private static final Pattern ESCAPE = Pattern.compile("_(?:[_s]|x[0-9a-f]{4})");

    private FileNames() {}

    /** Encodes a path without its first slash. */
    static String encode(String path) {
        var name = new StringBuilder();
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (c == '/' || c == '_') {
                name.append(c == '/' ? "_s" : "__");
            } else if ((c < 128 && Character.isLetterOrDigit(c)) || (i > 0 && (c == '.' || c == '-'))) {
                name.append(c);
            } else {
                name.append("_x").append(HexFormat.of().toHexDigits(c));
            }
        }
        return name.toString();
    }

    static String decode(String name) {
        return ESCAPE.matcher(name)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group()) {
                            case "_s" -> "/";
                            case "__" -> "_";
                            default ->
                                Character.toString((char)
                                        HexFormat.fromHexDigits(escape.group().substring(2)));
                        }));
    }
}
