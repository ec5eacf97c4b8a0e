package io.moorage.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the relative links, with their anchors, of all Markdown files in a directory tree. */
final class MarkdownLinks {
    private static final Set<String> GENERATED = Set.of(".git", ".build", "target", "node_modules", "legal");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*)$");

    private MarkdownLinks() {}

    /** Returns each link whose target is missing or outside the tree, as {@code page: link}. */
    static List<String> broken(Path root) throws IOException {
        var broken = new ArrayList<String>();
        for (Path page : pages(root)) {
            for (var link : LINK.matcher(prose(page)).results().toList()) {
                Path target = link.group(1).isEmpty()
                        ? page
                        : page.resolveSibling(link.group(1)).normalize();
                String anchor = link.group(2);
                if (!target.startsWith(root)
                        || !Files.exists(target)
                        || (anchor != null && !anchors(target).contains(anchor))) {
                    broken.add(root.relativize(page) + ": " + link.group().substring(1));
                }
            }
        }
        return broken;
    }

    private static List<Path> pages(Path directory) throws IOException {
        var pages = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (name.endsWith(".md")) {
                    pages.add(entry);
                } else if (Files.isDirectory(entry) && !GENERATED.contains(name)) {
                    pages.addAll(pages(entry));
                }
            }
        }
        return pages;
    }

    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }
}
