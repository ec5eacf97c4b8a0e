package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.secret.SecretStore;
import java.io.IOException;
import java.util.Optional;

/** A store whose behavior depends on the name of the secret. */
public final class FakeStore implements SecretStore {
    @Override
    public Optional<Blob> read(Role role, String name) throws IOException {
        return switch (name) {
            case "db" -> Optional.of(Blob.utf8("of " + role.value()));
            case "large" -> Optional.of(Blob.of(new byte[VALUE_BYTES_MAX + 1]));
            case "sealed" -> throw new IOException("the vault is sealed");
            case "bug" -> throw new IllegalStateException("hunter2");
            default -> Optional.empty();
        };
    }
}
