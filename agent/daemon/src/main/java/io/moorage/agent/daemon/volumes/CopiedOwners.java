package io.moorage.agent.daemon.volumes;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Gives an environment's user the files of a copied volume that other roles' users own. An image's users keep theirs. */
final class CopiedOwners {
    private CopiedOwners() {}

    /** No task may have access to the tree yet. Blocks. */
    static void replace(Path tree, Role role) throws IOException {
        int own = RoleUser.id(RoleUser.of(role)).orElseThrow();
        try (var files = Files.walk(tree)) {
            for (var each = files.iterator(); each.hasNext(); ) {
                var file = each.next();
                for (var attribute : List.of("unix:uid", "unix:gid")) {
                    int id = (int) Files.getAttribute(file, attribute, NOFOLLOW_LINKS);
                    if (id != own && RoleUser.id(id + ":" + id).isPresent()) {
                        Files.setAttribute(file, attribute, own, NOFOLLOW_LINKS);
                    }
                }
            }
        } catch (UncheckedIOException e) {
            throw new IOException("cannot give the copied files to the environment's user (%s)".formatted(e), e);
        }
    }
}
