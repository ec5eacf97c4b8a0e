package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.engine.change.SecretId;
import io.vertx.core.Future;
import java.util.Optional;

/** Lets a user of a secret reject a new value. */
public interface ValueCheck {
    /** Returns an error message that does not quote the value. The future does not fail. */
    Future<Optional<String>> problem(SecretId id, Blob value);
}
