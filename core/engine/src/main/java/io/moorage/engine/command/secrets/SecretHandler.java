package io.moorage.engine.command.secrets;

import io.moorage.api.tenancy.SharedLimit;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.RefusalCode;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Stores and removes encrypted secrets. */
public final class SecretHandler {
    static final int PER_ROLE_MAX = 1_000;
    static final int COUNT_MAX = 20_000;
    static final long BYTES_MAX = 32L << 20;

    private SecretHandler() {}

    public static Result set(View view, Command.SetSecret command) {
        var secret = command.secret();
        var stored = view.decided().secrets();
        if ((command.replaces().isPresent() || command.onlyIfAbsent())
                && !command.replaces().equals(Optional.ofNullable(stored.get(secret.id())))) {
            return new Result.Refusal(
                    RefusalCode.CALLER_STALE, "Cannot replace %s: it has changed.".formatted(secret.id()));
        }
        // A value that was encrypted just before a rotation must not be stored after it.
        if (view.decided()
                .secretKey()
                .filter(key -> !key.id().equals(secret.keyId()))
                .isPresent()) {
            return new Result.Refusal(
                    RefusalCode.CALLER_STALE,
                    "Cannot set %s: the key has just been rotated. Set it again.".formatted(secret.id()));
        }
        if (!fits(stored, secret)) {
            return new Result.Refusal(
                    RefusalCode.CALLER_INVALID,
                    "Cannot set %s: the limit is %d secrets per role, and %d secrets or %d MiB in total. Remove unused secrets."
                            .formatted(secret.id(), PER_ROLE_MAX, COUNT_MAX, BYTES_MAX >> 20));
        }
        return new Result.Draft().change(new DurableChange.SecretSet(secret)).build();
    }

    /** A value that does not grow always fits, so that a key can be rotated at the limit. */
    private static boolean fits(Map<SecretId, StoredSecret> stored, StoredSecret secret) {
        var role = secret.id().role();
        var team = SharedLimit.team(role);
        var ofTeam = stored.values().stream()
                .filter(one -> SharedLimit.team(one.id().role()).equals(team))
                .toList();
        var old = stored.get(secret.id());
        long addedBytes = (long) secret.ciphertext().length()
                - (old == null ? 0 : old.ciphertext().length());
        boolean countFits = old != null
                || (ofTeam.stream().filter(one -> one.id().role().equals(role)).count() < PER_ROLE_MAX
                        && new SharedLimit(COUNT_MAX, "secrets").admits(stored.size(), 1, ofTeam::size));
        return countFits
                && (addedBytes <= 0
                        || new SharedLimit(BYTES_MAX, "bytes")
                                .admits(bytes(stored.values()), addedBytes, () -> bytes(ofTeam)));
    }

    private static long bytes(Collection<StoredSecret> secrets) {
        return secrets.stream().mapToLong(one -> one.ciphertext().length()).sum();
    }

    public static Result rotate(String keyId, Instant now) {
        return new Result.Draft()
                .change(new DurableChange.SecretKeyRotated(new RotatedKey(keyId, now)))
                .build();
    }

    public static Result remove(View view, SecretId id) {
        return view.decided().secrets().containsKey(id)
                ? new Result.Draft().change(new DurableChange.SecretRemoved(id)).build()
                : new Result.Refusal(RefusalCode.CALLER_NOT_FOUND, "There is no %s.".formatted(id));
    }
}
