package io.moorage.cli.client;

import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The token that moor sends to a master: {@code MOOR_TOKEN}, else what {@code ~/.moor/tokens} has for its address, one
 * {@code HOST:PORT TOKEN} a line. A token is never sent to a master that it was not saved for.
 */
public final class Credential {
    private static final String VARIABLE = "MOOR_TOKEN";
    private static final Set<PosixFilePermission> OWNER_ALONE =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private Credential() {}

    public static Optional<String> of(MasterAddress master, Surroundings surroundings) {
        var said = surroundings.variable(VARIABLE).map(String::strip);
        return said.isPresent()
                ? said
                : lines(surroundings).stream()
                        .filter(line -> line.startsWith(master + " "))
                        .map(line -> line.split(" ", -1)[1])
                        .findFirst();
    }

    /** Remembers it for that master in place of the one before. */
    public static Path save(MasterAddress master, String token, Surroundings surroundings) {
        var lines = new ArrayList<>(lines(surroundings));
        lines.removeIf(line -> line.startsWith(master + " "));
        lines.add(master + " " + token);
        var file = file(surroundings);
        try {
            Files.createDirectories(surroundings.moorHome());
            // Never readable by others, not even for a moment.
            var fresh = Files.createTempFile(
                    surroundings.moorHome(), "tokens", ".new", PosixFilePermissions.asFileAttribute(OWNER_ALONE));
            Files.write(fresh, lines);
            return Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException broken) {
            throw FailedException.refused(
                    "Cannot save the token to '%s'.".formatted(file),
                    broken.toString(),
                    "Pass the token in %s instead.".formatted(VARIABLE));
        }
    }

    private static Path file(Surroundings surroundings) {
        return surroundings.moorHome().resolve("tokens");
    }

    private static List<String> lines(Surroundings surroundings) {
        var file = file(surroundings);
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            var permissions = Files.getPosixFilePermissions(file);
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
