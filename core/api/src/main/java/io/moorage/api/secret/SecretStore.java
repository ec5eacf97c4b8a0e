package io.moorage.api.secret;

import io.moorage.api.Blob;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.io.IOException;
import java.util.Optional;
import org.pf4j.ExtensionPoint;

/**
 * An external source of secrets, such as a vault. The leading master calls it at launch for each secret that is not in
 * the built-in store.
 */
@Experimental
public interface SecretStore extends ExtensionPoint {
    /** The size limit of a value. */
    int VALUE_BYTES_MAX = 64 * 1024;

    /**
     * Returns the value, or empty if the role has no such secret. Calls are concurrent, may block, and are interrupted
     * after 10 seconds. After an empty result or an exception, the task waits and the call is repeated.
     *
     * @param role the task's role; the store must not return the secrets of other roles
     * @param name a relative path without {@code .} or {@code ..} segments
     * @throws IOException with a message for the task's owner, which must not contain a value
     */
    Optional<Blob> read(Role role, String name) throws IOException;
}
