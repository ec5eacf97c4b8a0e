package io.moorage.agent.runtime.account;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/** The passwd(5) and group(5) files of a host or an image, with one character per byte. A missing file is empty. */
public record AccountFiles(String passwd, String group) {
    public static final Path PASSWD = Path.of("/etc/passwd");
    public static final Path GROUP = Path.of("/etc/group");
    public static final AccountFiles NONE = new AccountFiles("", "");

    private static final int ID = 2;
    private static final int PRIMARY_GROUP = 3;

    public static AccountFiles ofHost() throws IOException {
        return new AccountFiles(read(PASSWD), read(GROUP));
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }

    /** Returns whether {@link #resolve} gives the same result for all files. */
    public static boolean isNumeric(String user) {
        return user.matches("[0-9]+:[0-9]+");
    }

    /** Resolves {@code USER[:GROUP]} as Docker does. Each part is a name or a number. Empty for an unknown name. */
    public Optional<UserIds> resolve(String text) {
        var parts = text.split(":", 2);
        var user = parts[0].isEmpty() ? "0" : parts[0];
        var account = find(passwd, user);
        var uid = number(user).or(() -> account.flatMap(fields -> number(fields[ID])));
        var gid = parts.length == 2 && !parts[1].isEmpty()
                ? number(parts[1]).or(() -> find(group, parts[1]).flatMap(fields -> number(fields[ID])))
                : account.filter(fields -> fields.length > PRIMARY_GROUP)
                        .flatMap(fields -> number(fields[PRIMARY_GROUP]))
                        .or(() -> Optional.of(0));
        return uid.flatMap(one -> gid.map(other -> new UserIds(one, other)));
    }

    boolean hasUser(int uid) {
        return find(passwd, Integer.toString(uid)).isPresent();
    }

    boolean hasGroup(int gid) {
        return find(group, Integer.toString(gid)).isPresent();
    }

    private static Optional<String[]> find(String file, String nameOrId) {
        var id = number(nameOrId);
        var name = raw(nameOrId);
        Predicate<String[]> matches =
                id.isPresent() ? fields -> number(fields[ID]).equals(id) : fields -> fields[0].equals(name);
        return file.lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(":", -1))
                .filter(fields -> fields.length > ID)
                .filter(matches)
                .findFirst();
    }

    /** Returns the UTF-8 form of a text, with one character per byte. */
    static String raw(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static Optional<Integer> number(String text) {
        try {
            return Optional.of(Integer.parseUnsignedInt(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
