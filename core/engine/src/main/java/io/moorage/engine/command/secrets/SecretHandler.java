package io.moorage.engine.command.secrets;

import io.moorage.api.tenancy.SharedLimit;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Command.SetSecret.Mode;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.Decided;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores and removes encrypted secrets. */
public final class SecretHandler {
    static final int PER_ROLE_MAX = 1_000;
    static final int COUNT_MAX = 20_000;
    static final int VERSIONS_MAX = 20;

    /** The limit of the newest values, and once more of the earlier ones. */
    static final long BYTES_MAX = 32L << 20;

    private SecretHandler() {}

    public static Result set(View view, Command.SetSecret command) {
        var secret = command.secret();
        var stored = view.decided().secrets();
        var old = Optional.ofNullable(stored.get(secret.id()));
        if ((command.replaces().isPresent() || command.mode() == Mode.IF_ABSENT)
                && !command.replaces().equals(old)) {
            return new Result.Refusal(
                    RefusalCode.CALLER_STALE, "Cannot replace %s: it has changed.".formatted(secret.id()));
        }
        if (command.mode() == Mode.NEXT_VERSION
                && old.map(StoredSecret::ciphertext).equals(Optional.of(secret.ciphertext()))) {
            return new Result.Draft().build();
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
        var next = command.mode() == Mode.OVERWRITE ? secret : nextVersion(view.decided(), secret);
        return new Result.Draft().change(new DurableChange.SecretSet(next)).build();
    }

    /** Deletes the oldest versions at the limits, because a leaked value must always be replaceable. */
    private static StoredSecret nextVersion(Decided decided, StoredSecret secret) {
        var id = secret.id();
        var old = decided.secrets().get(id);
        int last = old == null
                ? decided.removedSecrets().lastVersion(id)
                : old.newest().number();
        var versions = new ArrayList<StoredSecret.Version>();
        versions.add(new StoredSecret.Version(last + 1, secret.keyId(), secret.ciphertext(), secret.updatedAt()));
        if (old != null) {
            long ofAll = earlierBytes(decided.secrets().values());
            long ofTeam = earlierBytes(ofTeam(decided.secrets(), id));
            long added = -earlierBytes(List.of(old));
            for (var version : old.versions()) {
                added += version.ciphertext().length();
                if (versions.size() == VERSIONS_MAX
                        || (added > 0 && !new SharedLimit(BYTES_MAX, "bytes").admits(ofAll, added, () -> ofTeam))) {
                    break;
                }
                versions.add(version);
            }
        }
        return StoredSecret.of(id, versions);
    }

    private static long earlierBytes(Collection<StoredSecret> secrets) {
        return secrets.stream()
                .flatMap(one -> one.earlier().stream())
                .mapToLong(version -> version.ciphertext().length())
                .sum();
    }

    private static List<StoredSecret> ofTeam(Map<SecretId, StoredSecret> stored, SecretId id) {
        var team = SharedLimit.team(id.role());
        return stored.values().stream()
                .filter(one -> SharedLimit.team(one.id().role()).equals(team))
                .toList();
    }

    /** A value that does not grow always fits, so that a key can be rotated at the limit. */
    private static boolean fits(Map<SecretId, StoredSecret> stored, StoredSecret secret) {
        var role = secret.id().role();
        var ofTeam = ofTeam(stored, secret.id());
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
        var stored = view.decided().secrets().get(id);
        if (stored == null) {
            return new Result.Refusal(RefusalCode.CALLER_NOT_FOUND, "There is no %s.".formatted(id));
        }
        var last = Optional.of(stored.newest().number());
        return new Result.Draft()
                .change(new DurableChange.SecretRemoved(id, last))
                .build();
    }
}
