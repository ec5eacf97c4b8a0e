package io.moorage.server.mesos;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.codec.text.UserText;
import io.moorage.endpoints.MesosDuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** How the value of one of Mesos' flags is read, as the value of one of ours. */
public enum MesosValue {
    /** Left as it is. */
    text {
        @Override
        String ours(String said) {
            return said;
        }
    },
    /** Of a file or a folder. */
    path {
        @Override
        String ours(String said) {
            return said;
        }
    },
    /** A time such as {@code 75secs}, in whole seconds, at least one. */
    seconds {
        @Override
        String ours(String said) {
            var time = MesosDuration.parse(said);
            return String.valueOf(Math.max(1, time.plusMillis(999).toSeconds()));
        }
    },
    /** Mesos' bundled allocator has two names. */
    allocator {
        @Override
        String ours(String said) {
            return Set.of("HierarchicalDRF", "hierarchical").contains(said) ? "drf" : said;
        }
    },
    /** Which runtimes there are. */
    containerizers {
        @Override
        String ours(String said) {
            var all = Set.copyOf(Arrays.asList(said.split("\\s*,\\s*", -1)));
            if (!Set.of("mesos", "docker").containsAll(all)) {
                throw new IllegalArgumentException("the supported containerizers are mesos and docker");
            }
            return all.size() == 2 ? "auto" : all.contains("mesos") ? "process" : "docker";
        }
    },
    /** {@code {"fault_domain":{"region":{"name":"r"},"zone":{"name":"z"}}}} as r/z. */
    domain {
        @Override
        String ours(String said) {
            if (!said.strip().startsWith("{")) {
                return said;
            }
            try {
                var fault = new ObjectMapper().readTree(said).path("fault_domain");
                return "%s/%s"
                        .formatted(
                                fault.at("/region/name").asText(),
                                fault.at("/zone/name").asText());
            } catch (JsonProcessingException malformed) {
                throw new IllegalArgumentException("invalid JSON: " + malformed.getOriginalMessage(), malformed);
            }
        }
    };

    private static final String FILE = "file://";
    private static final long BYTES_MAX = 1024 * 1024;

    /** @throws IllegalArgumentException with the end of a sentence if the value cannot be read */
    abstract String ours(String said);

    /** What a value stands for that may name a file: its content, or, where a path is wanted, the path. */
    String resolved(String said) {
        if (!said.toLowerCase(Locale.ROOT).startsWith(FILE)) {
            return said;
        }
        var file = said.substring(FILE.length());
        if (this == path) {
            return file;
        }
        try {
            if (Files.size(Path.of(file)) > BYTES_MAX) {
                throw new IllegalArgumentException("file '%s' is larger than 1 MiB".formatted(file));
            }
            var content = UserText.read(Path.of(file));
            // A bracket can also start an IPv6 address.
            return UserJson.looksLikeJson(content) && content.contains("{")
                    ? UserJson.parseOne(content, new SourceMap()).toString()
                    : UserText.lines(content).stream().map(UserText.Line::text).collect(Collectors.joining("\n"));
        } catch (InvalidTextException invalid) {
            throw new IllegalArgumentException(
                    "cannot read file '%s': %s"
                            .formatted(
                                    file, String.valueOf(invalid.getMessage()).replaceFirst("\\.$", "")),
                    invalid);
        } catch (IOException unreadable) {
            throw new IllegalArgumentException("cannot read file '%s': %s".formatted(file, unreadable), unreadable);
        }
    }
}
