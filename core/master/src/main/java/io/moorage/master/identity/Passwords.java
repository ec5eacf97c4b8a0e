package io.moorage.master.identity;

import java.util.Optional;
import java.util.Set;

/** The principals and passwords in force, from a flag or from the registry. Thread-safe. */
public sealed interface Passwords permits Credentials, StoredPasswords {

    Set<String> principals();

    /** Returns whether the password is right, or nothing if that takes a slow hash first. Does not block. */
    Optional<Boolean> check(String principal, String secret);
}
