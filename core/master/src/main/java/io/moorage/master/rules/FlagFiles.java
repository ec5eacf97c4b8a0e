package io.moorage.master.rules;

import io.moorage.codec.DiskFiles;
import io.moorage.codec.Sha256;
import io.moorage.codec.text.UserText;
import io.moorage.engine.change.ClusterRules;
import io.moorage.master.identity.RuleContent;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rule files and settings in this master's flags. It remembers their contents across restarts, which tells a file that
 * was edited from one that is only out of date.
 */
public final class FlagFiles {
    private static final Logger LOG = LoggerFactory.getLogger(FlagFiles.class);
    private static final int VERSION = 2;

    private static final String SETTINGS = "settings";

    private final List<Flag> flags;
    private final JsonObject settings;

    /**
     * A flag's content at the start.
     *
     * @param editedAt when it last changed between two starts of this master; the epoch if it never did
     */
    record Flag(RuleContent content, Instant editedAt) {

        /** Returns whether the cluster has no such file, or only the default of a master without the flag. */
        boolean isUnstored(ClusterRules stored) {
            var file = stored.files().get(content.kind().key());
            return !content.isDefault() && (file == null || file.source().equals(DefaultProtection.SOURCE));
        }

        /** Returns whether this edit is newer than the stored file. Blocks. */
        boolean replaces(ClusterRules stored) {
            var file = stored.files().get(content.kind().key());
            return file != null
                    && !content.isDefault()
                    && editedAt.isAfter(file.writtenAt())
                    && !content.matches(file.content().toUtf8());
        }
    }

    private FlagFiles(List<Flag> flags, JsonObject settings) {
        this.settings = settings;
        this.flags = List.copyOf(flags);
    }

    /**
     * Compares the flags with those of the previous start, which are kept in {@code record}, and updates that file.
     *
     * @param newAtFirstStart the settings whose flags count as edits even without a previous start
     */
    public static FlagFiles open(
            Path record,
            List<RuleContent> contents,
            Map<String, String> settings,
            Set<String> newAtFirstStart,
            Instant now)
            throws IOException {
        var previous = read(record);
        // The entry of a flag that is left out stays, so that the flag's return is no edit.
        var next = previous.map(JsonObject::copy).orElseGet(() -> JsonObject.of("v", VERSION));
        var flags = new ArrayList<Flag>();
        for (var content : contents) {
            var key = content.kind().key();
            if (!next.containsKey(key)
                    || !content.matches(next.getJsonObject(key).getString("content"))) {
                var editedAt = previous.isEmpty() ? Instant.EPOCH : modifiedAt(content, now);
                next.put(key, JsonObject.of("content", content.fingerprint(), "editedAt", editedAt.toString()));
            }
            flags.add(new Flag(content, Instant.parse(next.getJsonObject(key).getString("editedAt"))));
        }
        var edits = edits(
                next.getJsonObject(SETTINGS, new JsonObject()),
                settings,
                name -> previous.isEmpty() && !newAtFirstStart.contains(name) ? Instant.EPOCH : now);
        next.put(SETTINGS, edits);
        if (!previous.equals(Optional.of(next))) {
            write(record, next);
        }
        return new FlagFiles(flags, edits);
    }

    /** Returns when a setting's flag, which this master has, was added or changed; the epoch if it had it from the first start. */
    public Instant editedAt(String setting) {
        return Instant.parse(settings.getJsonObject(setting).getString("editedAt"));
    }

    /** Keeps only digests, because a value can be a secret. */
    private static JsonObject edits(JsonObject previous, Map<String, String> settings, Function<String, Instant> time) {
        var edits = new JsonObject();
        settings.forEach((name, value) -> {
            var digest = HexFormat.of().formatHex(Sha256.newDigest().digest(value.getBytes(StandardCharsets.UTF_8)));
            var old = previous.getJsonObject(name, new JsonObject());
            edits.put(
                    name,
                    digest.equals(old.getString("content"))
                            ? old
                            : JsonObject.of(
                                    "content",
                                    digest,
                                    "editedAt",
                                    time.apply(name).toString()));
        });
        return edits;
    }

    List<Flag> atStart() {
        return flags;
    }

    /** Returns a flag's content as it is now. Inline JSON and pipes cannot be read again. Blocks. */
    static RuleContent reread(RuleContent flag) {
        if (flag.file().isEmpty()) {
            return flag;
        }
        var file = flag.file().get();
        try {
            if (Files.size(file) > RuleChanges.TEXT_BYTES_MAX) {
                throw new IllegalArgumentException(RuleChanges.TOO_LARGE);
            }
            var text = UserText.read(file);
            // A master may start with an empty credentials file.
            return flag.credentials().principals().isEmpty()
                    ? RuleContent.parse(flag.kind(), text, flag.file())
                    : RuleContent.parseReplacement(flag.kind(), text, flag.file());
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot read the leader's file '%s': %s.".formatted(file, e), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Cannot load the leader's file '%s'. %s".formatted(file, e.getMessage()), e);
        }
    }

    private static Instant modifiedAt(RuleContent content, Instant now) throws IOException {
        var modified = content.file().isEmpty()
                ? now
                : Files.getLastModifiedTime(content.file().get()).toInstant();
        return modified.isAfter(now) ? now : modified;
    }

    private static Optional<JsonObject> read(Path record) throws IOException {
        try {
            return Files.exists(record)
                    ? Optional.of(new JsonObject(Files.readString(record)))
                            .filter(json -> Objects.equals(json.getValue("v"), VERSION))
                    : Optional.empty();
        } catch (DecodeException e) {
            LOG.warn("Ignoring the damaged file '{}'; edits of the rule files need 'moor rules reload'.", record);
            return Optional.empty();
        }
    }

    private static void write(Path record, JsonObject json) throws IOException {
        var next = record.resolveSibling(record.getFileName() + ".new");
        Files.deleteIfExists(next);
        Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(next, json.encode());
        DiskFiles.replaceWith(next, record);
    }
}
