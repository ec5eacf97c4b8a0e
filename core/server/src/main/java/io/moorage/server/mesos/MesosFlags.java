package io.moorage.server.mesos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table of Mesos' flags, of {@code moor master} or of {@code moor agent}. */
public final class MesosFlags {
    private static final String TABLE = "flags.txt";

    private final Map<String, MesosFlag> byName = new LinkedHashMap<>();

    private MesosFlags(List<MesosFlag> flags) {
        for (var flag : flags) {
            for (var name : flag.names()) {
                if (byName.put(name, flag) != null) {
                    throw new IllegalStateException("The Mesos flag table lists '%s' twice.".formatted(name));
                }
            }
        }
    }

    /** Those that a verb takes. */
    static MesosFlags of(String verb) {
        return new MesosFlags(rows().stream().filter(flag -> flag.of(verb)).toList());
    }

    /** Returns the whole table, in the order of its file. */
    public static List<MesosFlag> rows() {
        try (var in = MesosFlags.class.getResourceAsStream(TABLE)) {
            if (in == null) {
                throw new IllegalStateException("Resource '%s' is missing from the classpath.".formatted(TABLE));
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(MesosFlag::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Optional<MesosFlag> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    List<MesosFlag> all() {
        return byName.values().stream().distinct().toList();
    }
}
