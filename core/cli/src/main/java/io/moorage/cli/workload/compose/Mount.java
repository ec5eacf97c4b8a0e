package io.moorage.cli.workload.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One entry of a service's {@code volumes}.
 *
 * @param source empty for an anonymous volume and for a tmpfs
 */
record Mount(Setting from, Type type, String source, String target, boolean readOnly, boolean noCopy) {
    enum Type {
        VOLUME,
        BIND,
        TMPFS
    }

    static Mount of(Setting entry) {
        var mount = entry.json().isObject() ? longSyntax(entry) : shortSyntax(entry);
        if (!mount.target().startsWith("/")) {
            throw entry.invalid("needs an absolute path in the container, but has '%s'".formatted(mount.target()));
        }
        return mount;
    }

    /** Returns a path of the container without empty, '.' and '..' segments. */
    static String clean(String path) {
        var names = new ArrayList<String>();
        for (var name : path.split("/", -1)) {
            if (name.equals("..") && !names.isEmpty()) {
                names.removeLast();
            } else if (!name.matches("\\.{0,2}")) {
                names.add(name);
            }
        }
        return "/" + String.join("/", names);
    }

    /** Returns the declaration of a volume, config or secret in a top-level section. */
    static Setting declared(Setting root, Setting use, String section, String name) {
        if (!root.get(section).json().has(name)) {
            throw use.invalid(
                    "uses '%s', which is not declared; add it to the top-level '%s'".formatted(name, section));
        }
        return root.get(section).get(name);
    }

    static boolean isExternal(Setting declared) {
        return declared.get("external").json().isObject()
                || declared.get("external").flag(false);
    }

    /** Returns the name that a declaration gives. */
    static Optional<String> givenName(Setting declared) {
        return declared.get("name")
                .optional()
                .or(() -> declared.get("external").option("name").optional());
    }

    Path path() {
        return from.localPath(source);
    }

    /** An absolute path outside the project means the agent's. */
    boolean isOnAgent(LocalFiles project) {
        return type == Type.BIND && source.startsWith("/") && !path().startsWith(project.directory());
    }

    boolean createsSource() {
        return from.option("bind").get("create_host_path").flag(true);
    }

    private static Mount longSyntax(Setting entry) {
        var source = entry.get("source").optional().orElse("");
        entry.get("bind").get("create_host_path").skip();
        return new Mount(
                entry,
                entry.get("type")
                        .matching("volume|bind|tmpfs", "'volume', 'bind' or 'tmpfs'")
                        .map(type -> Type.valueOf(type.toUpperCase(Locale.ROOT)))
                        .filter(type -> type != Type.BIND || !source.isEmpty())
                        .orElse(typeOf(source)),
                source,
                entry.get("target").text(),
                entry.get("read_only").flag(false),
                entry.get("volume").get("nocopy").flag(false));
    }

    private static Mount shortSyntax(Setting entry) {
        var parts = List.of(entry.text().split("(?<!^[A-Za-z]):|:(?![\\\\/].*:/)", -1));
        var options = parts.size() == 3 ? List.of(parts.getLast().split(",", -1)) : List.<String>of();
        if (parts.size() > 3
                || !options.stream()
                        .allMatch(option -> option.matches(
                                "r[ow]|[zZ]|nocopy|cached|delegated|consistent|r?(shared|slave|private)"))) {
            throw entry.invalid("must have the form [SOURCE:]TARGET[:ro], but is '%s'".formatted(entry.text()));
        }
        options.stream()
                .filter(option -> option.matches("[zZ]|r?(shared|slave)"))
                .forEach(option -> entry.warn("has the option '%s', which is ignored".formatted(option)));
        var source = parts.size() == 1 ? "" : parts.getFirst();
        return new Mount(
                entry,
                typeOf(source),
                source,
                parts.get(Math.min(1, parts.size() - 1)),
                options.contains("ro"),
                options.contains("nocopy"));
    }

    private static Type typeOf(String source) {
        return source.matches("[./~].*|.:[\\\\/].*") ? Type.BIND : Type.VOLUME;
    }
}
