package io.moorage.agent.runtime.account;

import io.moorage.api.tenancy.RoleUser;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The account that a role's user has inside one task.
 *
 * @param id the UID, which is also the GID
 * @param existing the accounts of the host or image
 */
public record RoleAccount(int id, AccountFiles existing) {
    /** Returns the account to add, or empty if the user is not a role's or has an account already. */
    public static Optional<RoleAccount> of(String user, AccountFiles existing) {
        return RoleUser.id(user).filter(id -> !existing.hasUser(id)).map(id -> new RoleAccount(id, existing));
    }

    /** Returns whether a passwd(5) line can hold the path. */
    public static boolean isValidHome(String path) {
        return !path.contains(":") && !path.contains("\n");
    }

    /** Programs store the name, as PostgreSQL does for its superuser, so it must never change. */
    public String name() {
        return "role" + id;
    }

    /** Returns the variables of a login. They are defaults. */
    public Map<String, String> variables(String home) {
        return Map.of("HOME", home, "USER", name(), "LOGNAME", name());
    }

    /** Returns the content of the files that the task sees instead of the existing ones, by path. */
    public Map<Path, byte[]> files(String home) {
        var files = new TreeMap<Path, byte[]>();
        files.put(
                AccountFiles.PASSWD,
                append(
                        existing.passwd(),
                        "%s:*:%d:%d::%s:/bin/sh".formatted(name(), id, id, isValidHome(home) ? home : "/nonexistent")));
        if (!existing.hasGroup(id)) {
            files.put(AccountFiles.GROUP, append(existing.group(), "%s:*:%d:".formatted(name(), id)));
        }
        return files;
    }

    private static byte[] append(String file, String line) {
        var separator = file.isEmpty() || file.endsWith("\n") ? "" : "\n";
        return (file + separator + AccountFiles.raw(line) + "\n").getBytes(StandardCharsets.ISO_8859_1);
    }
}
