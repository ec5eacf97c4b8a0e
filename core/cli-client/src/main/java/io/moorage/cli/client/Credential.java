package io.moorage.cli.client;

import io.moorage.codec.DiskFiles;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The token that moor sends to a master: {@code MOOR_TOKEN} or {@code MOOR_TOKEN_FILE}, else one from {@code ~/.moor/tokens}. A line there is
 * {@code HOST:PORT TOKEN} for one address, or {@code cluster:FINGERPRINT TOKEN} for every master that proves that CA. A
 * token that has a cluster's line is never sent to a server without that proof.
 */
public final class Credential {
    public static final String VARIABLE = "MOOR_TOKEN";
    private static final String CLUSTER = "cluster:";
    private static final Set<PosixFilePermission> OWNER_ALONE =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private Credential() {}

    /** Returns the token for a master whose cluster is not known. */
    public static Optional<String> of(MasterAddress master, Invocation invocation) {
        return ofEnvironment(invocation).or(() -> ofAddress(master, lines(invocation)));
    }

    /**
     * Returns the token for the masters of a TLS cluster. The first token that was saved for one address only, by hand or
     * by an older version, becomes the cluster's.
     *
     * @param proved whether the master has just proved to be of the cluster
     */
    static Optional<String> ofCluster(String cluster, MasterAddress master, boolean proved, Invocation invocation) {
        var variable = ofEnvironment(invocation);
        if (variable.isPresent()) {
            return variable;
        }
        var lines = new ArrayList<>(lines(invocation));
        var saved = value(CLUSTER + cluster, lines);
        var own = ofAddress(master, lines).filter(token -> proved);
        if (saved.isEmpty() && own.isPresent() && Files.isWritable(invocation.moorHome())) {
            lines.add(CLUSTER + cluster + " " + own.get());
            write(lines, invocation);
        }
        return own.or(() -> saved);
    }

    private static Optional<String> ofEnvironment(Invocation invocation) {
        return invocation
                .variable(VARIABLE)
                .map(String::strip)
                .or(() -> tokenFile(invocation).map(TokenFile::read));
    }

    /** Returns the file in {@code MOOR_TOKEN_FILE}, unless {@code MOOR_TOKEN} overrides it. */
    static Optional<TokenFile> tokenFile(Invocation invocation) {
        return invocation
                .variable("MOOR_TOKEN_FILE")
                .filter(file -> invocation.variable(VARIABLE).isEmpty())
                .map(TokenFile::new);
    }

    private static Optional<String> ofAddress(MasterAddress master, List<String> lines) {
        return value(master.toString(), lines)
                .filter(token -> lines.stream()
                        .noneMatch(line -> line.startsWith(CLUSTER) && line.split(" ", -1)[1].equals(token)));
    }

    private static Optional<String> value(String key, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(key + " "))
                .map(line -> line.split(" ", -1)[1])
                .findFirst();
    }

    /** Saves the token for the master's cluster or, without TLS, for its address. It replaces earlier ones. */
    public static Path save(MasterClient master, String token, Invocation invocation) {
        // A client that does not know the cluster yet finds the token by the address.
        var keys = new ArrayList<>(List.of(master.address().toString()));
        var lines = new ArrayList<>(lines(invocation));
        master.cluster().ifPresent(cluster -> {
            keys.add(CLUSTER + cluster);
            value(CLUSTER + cluster, lines).ifPresent(old -> lines.removeIf(line -> line.endsWith(" " + old)));
        });
        for (var key : keys) {
            lines.removeIf(line -> line.startsWith(key + " "));
            lines.add(key + " " + token);
        }
        return write(lines, invocation);
    }

    /** Deletes a token from all lines of the file. */
    public static void delete(String token, Invocation invocation) {
        var lines = new ArrayList<>(lines(invocation));
        if (lines.removeIf(line -> (line + " ").contains(" " + token + " "))) {
            write(lines, invocation);
        }
    }

    private static Path write(List<String> lines, Invocation invocation) {
        var file = file(invocation);
        try {
            Files.createDirectories(invocation.moorHome());
            // Never readable by others, not even for a moment. On Windows, it inherits the rights of the user's
            // profile.
            var fresh = DiskFiles.isPosix(file)
                    ? Files.createTempFile(
                            invocation.moorHome(), "tokens", ".new", PosixFilePermissions.asFileAttribute(OWNER_ALONE))
                    : Files.createTempFile(invocation.moorHome(), "tokens", ".new");
            DiskFiles.replaceWith(Files.write(fresh, lines), file);
            return file;
        } catch (IOException broken) {
            throw FailedException.refused(
                    "Cannot save the token to '%s'.".formatted(file),
                    broken.toString(),
                    "Pass the token in %s instead.".formatted(VARIABLE));
        }
    }

    private static Path file(Invocation invocation) {
        return invocation.moorHome().resolve("tokens");
    }

    private static List<String> lines(Invocation invocation) {
        var file = file(invocation);
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            var permissions = DiskFiles.isPosix(file) ? Files.getPosixFilePermissions(file) : OWNER_ALONE;
            if (!OWNER_ALONE.containsAll(permissions)) {
                throw FailedException.refused(
                        "Token file '%s' is accessible to other users (%s)."
                                .formatted(file, PosixFilePermissions.toString(permissions)),
                        "Anyone who can read the file can act as you.",
                        "Run 'chmod 600 %s' and revoke any exposed tokens (see 'moor token list').".formatted(file));
            }
            return UserFile.read(file.toString(), Credential::parse);
        } catch (IOException unreadable) {
            throw FailedException.refused(
                    "Cannot read '%s'.".formatted(file), unreadable.toString(), "Set %s instead.".formatted(VARIABLE));
        }
    }

    /** Returns all lines, including comments, with single spaces between words. */
    private static List<String> parse(String text) {
        for (var line : UserText.lines(text)) {
            if (!line.text().matches("\\H+\\h+\\H+(\\h+#.*)?")) {
                throw new InvalidTextException(line.number(), "expected HOST:PORT and a token separated by whitespace");
            }
        }
        return text.lines()
                .map(line -> UserText.strip(line).replaceAll("\\h+", " "))
                .toList();
    }
}
