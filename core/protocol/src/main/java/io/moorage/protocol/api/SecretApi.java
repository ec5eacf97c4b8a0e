package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.MANAGE_BACKUPS;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import io.moorage.protocol.Confidential;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Secrets. No operation here returns a value; {@link CertificateApi} returns certificates to proxies. */
public final class SecretApi {
    /** A value has at most 64 KiB, and JSON may need six characters for a byte. */
    private static final int BODY_BYTES_MAX = 7 * 64 * 1024;

    public static final Operation<Empty, SecretList> LIST_SECRETS = Operation.get(
                    "/secrets", READ, "List the secrets, without their values")
            .needs(LEADER)
            .with(Parameter.text("role", ""))
            .returns(200, "The secrets, and the launches that wait for one.", SecretList.class);

    public static final Operation<SecretValue, SecretFollowers> SET_SECRET = Operation.put(
                    "/secrets/{name*}", WRITE, "Create a secret, or add a version if the value differs")
            .with(Parameter.text("role", ""))
            .accepts(SecretValue.class, BODY_BYTES_MAX)
            .commits(SecretFollowers.class);

    public static final Operation<Empty, Empty> REMOVE_SECRET = Operation.delete(
                    "/secrets/{name*}", WRITE, "Remove a secret with all its versions")
            .with(Parameter.text("role", ""))
            .accepts(Empty.class)
            .commits();

    public static final Operation<Empty, Secret> LIST_SECRET_VERSIONS = Operation.get(
                    "/secret-versions/{name*}", READ, "List the kept versions of a secret, without their values")
            .needs(LEADER)
            .with(Parameter.text("role", ""))
            .returns(Secret.class);

    public static final Operation<SecretRollback, SecretFollowers> ROLL_BACK_SECRET = Operation.post(
                    "/secret-versions/{name*}", WRITE, "Add a version with the value of an earlier one")
            .needs(LEADER)
            .with(Parameter.text("role", ""))
            .accepts(SecretRollback.class)
            .or(409, "The version is not kept, or the master lacks its key.")
            .commits(SecretFollowers.class);

    public static final Operation<SecretCopy, SecretFollowers> COPY_SECRET = Operation.post(
                    "/secret-copies/{name*}", WRITE, "Copy a secret from another environment of the same application")
            .needs(LEADER)
            .with(Parameter.text(
                    "role", "The role that receives the value. It gets a new version if the value differs."))
            .accepts(SecretCopy.class)
            .or(409, "The master lacks the secret's key.")
            .commits(SecretFollowers.class);

    public static final Operation<Empty, NewSecretKey> ROTATE_SECRET_KEY = Operation.post(
                    "/secret-key/rotate", MANAGE_BACKUPS, "Encrypt all secrets with a new random key")
            .needs(LEADER)
            .or(409, "No majority of the masters could store the key.")
            .commits(NewSecretKey.class);

    public record SecretList(
            List<Secret> secrets,
            List<SecretWait> waiting,

            @Field("Present after a rotation, for callers who see all roles.")
            Optional<SecretKey> key) {}

    public record SecretKey(
            String id,
            Instant rotatedAt,

            @Field("The secrets that still have an older key.")
            int pending,

            List<String> mastersWithoutKey) {}

    public record NewSecretKey(String id, List<String> mastersWithoutKey) {}

    public record Secret(
            String name,
            String role,
            Instant updatedAt,
            boolean keyAvailable,
            @Field("The newest version.") int version,
            @Field("The kept versions, newest first.") List<SecretVersion> versions) {}

    public record SecretVersion(int version, Instant createdAt, boolean keyAvailable) {}

    public record SecretRollback(
            @Field("The version whose value becomes the newest.")
            int to) {}

    public record SecretCopy(
            @Field("The role whose newest value is copied. The caller must manage the secrets of both roles.")
            String from) {}

    public record SecretFollowers(
            @Field("The tasks that receive a changed value, grouped by name.")
            List<SecretFollower> followers) {}

    public record SecretFollower(
            String name,
            String frameworkId,
            @Field("`nothing`, `restart` or a signal.") String onChange,
            int tasks) {}

    public record SecretWait(String name, String role, String frameworkId, String message, int tasks) {}

    public record SecretValue(
            @Field("Required unless `base64` or `derived` is given.")
            Optional<String> value,

            Optional<String> base64,
            Optional<DerivedSecret> derived)
            implements Confidential {
        public SecretValue(Optional<String> value, Optional<String> base64) {
            this(value, base64, Optional.empty());
        }
    }

    public record DerivedSecret(
            @Field("A secret of the same role, which is the key of an HMAC-SHA256.")
            String from,

            @Field("The message of that HMAC.") String label,

            @Field("The value, in which `{}` stands for the HMAC in hexadecimal.")
            String template) {}

    private SecretApi() {}
}
