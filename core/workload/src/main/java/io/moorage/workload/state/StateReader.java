package io.moorage.workload.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Internal;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A reader of a scheduler's stored JSON records, each of which has its version in the field {@code v}.
 *
 * <p>A record with a newer version stops the plugin, because reading part of it and writing it back would lose data. An
 * unreadable record is reported and skipped so that the others still load.
 */
@Internal
public final class StateReader {
    public static final String VERSION = "v";

    private final int versionMax;
    private final BiConsumer<String, String> setAside;

    /** A consumer of one stored record. If it throws, the record is reported as unreadable and skipped. */
    @FunctionalInterface
    public interface RecordReader<R> {
        void read(String key, R json);
    }

    /**
     * Creates a reader.
     *
     * @param versionMax the newest supported version
     * @param setAside receives the key and error message of each unreadable record
     */
    public StateReader(int versionMax, BiConsumer<String, String> setAside) {
        this.versionMax = versionMax;
        this.setAside = setAside;
    }

    /**
     * Reads JSON records in the map's iteration order.
     *
     * @throws IllegalStateException if a record has a newer version
     */
    public void readJson(Map<String, Blob> stored, RecordReader<ObjectNode> reader) {
        read(stored, (key, value) -> reader.read(key, parse(key, value)));
    }

    /** Reads records of any format, like {@link #readJson}. The reader must call {@link #refuseNewer} itself. */
    public void read(Map<String, Blob> stored, RecordReader<Blob> reader) {
        stored.forEach((key, value) -> {
            try {
                reader.read(key, value);
            } catch (NewerVersionException e) {
                throw e;
            } catch (RuntimeException e) { // whatever a damaged record makes of the reader
                setAside.accept(key, String.valueOf(e.getMessage()));
            }
        });
    }

    private ObjectNode parse(String key, Blob value) {
        var json = switch (JsonText.parse(value.toUtf8())) {
            case Parsed.Document document when document.node() instanceof ObjectNode object -> object;
            case Parsed.Document document -> JsonText.object();
            case Parsed.Malformed malformed -> throw new IllegalArgumentException(malformed.sentence());
        };
        refuseNewer(key, json.path(VERSION).asInt(), versionMax);
        return json;
    }

    /**
     * Checks that a record's version is supported.
     *
     * @throws IllegalStateException if the version is newer than {@code known}; callers must not catch this
     * @throws IllegalArgumentException if the version is less than 1
     */
    public static void refuseNewer(String key, int version, int known) {
        if (version > known) {
            throw new NewerVersionException(
                    "Record '%s' has version %d, but this plugin reads up to version %d. Reinstall the newer plugin or restore an older state."
                            .formatted(key, version, known));
        }
        if (version < 1) {
            throw new IllegalArgumentException("the record has no valid version");
        }
    }

    /** Not to be set aside. */
    private static final class NewerVersionException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        NewerVersionException(String sentence) {
            super(sentence);
        }
    }
}
