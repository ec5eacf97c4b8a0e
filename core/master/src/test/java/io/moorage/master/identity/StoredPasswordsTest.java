package io.moorage.master.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.master.identity.PasswordChecks.Attempt;
import io.moorage.master.identity.StoredPasswords.Salt;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StoredPasswordsTest {
    /** The password "right", hashed with Python's hashlib. */
    private static final String ANN = """
            {"salt": "s", "iterations": 2, "pbkdf2": {"ann": "2e17e6420c7f14697763a314775b5309c47d73ac952ad290c789d83029cfd7ba"}}""";

    private final List<String> hashed = new CopyOnWriteArrayList<>();

    private static PasswordHasher newMaster() {
        return new PasswordHasher(Salt::hash);
    }

    /** Records the principals that it hashes. A file's fingerprint has the empty one. */
    private PasswordHasher countingMaster() {
        return new PasswordHasher((salt, principal, digest) -> {
            hashed.add(principal);
            return Credentials.digest(salt + principal + digest);
        });
    }

    private static String users(int count) {
        return IntStream.range(0, count).mapToObj("user%d pw\n"::formatted).collect(Collectors.joining());
    }

    @Test
    void shouldHashOnlyThePasswordsThatDifferFromTheLastFile() {
        var master = countingMaster();
        var before = master.decode(master.encode(Credentials.parse(users(130)), Credentials.NONE), Credentials.NONE);
        assertThat(hashed).hasSize(131);
        hashed.clear();

        var edited = users(130).replace("user7 pw", "user7 new").replace("user8 pw", "ann pw");
        var after = master.decode(master.encode(Credentials.parse(edited), before), before);

        assertThat(hashed).containsExactlyInAnyOrder("", "user7", "ann");
        assertThat(after.principals()).hasSize(130).doesNotContain("user8");
        assertThat(after.check("user0", "pw")).contains(true);
        assertThat(after.check("user7", "new")).contains(true);
        assertThat(after.check("user7", "pw")).isEmpty();
        assertThat(after.check("user8", "pw")).isEmpty();
    }

    @Test
    void shouldNotHashAnUnchangedFileAgainAfterAFailover() {
        var file = Credentials.parse(users(130));
        var encoded = countingMaster().encode(file, Credentials.NONE);
        hashed.clear();

        assertThat(countingMaster().encode(file, StoredPasswords.decode(encoded)))
                .isEqualTo(encoded);
        assertThat(hashed).containsExactly("");
    }

    @Test
    void shouldReuseTheHashesOfARejectedChangeButNotAcceptItsPasswords() {
        var master = countingMaster();
        var stored = master.encode(Credentials.parse("ann old"), Credentials.NONE);
        var rejected = Credentials.parse("ann new\neve pw");
        master.encode(rejected, StoredPasswords.decode(stored));
        hashed.clear();

        var inForce = master.decode(stored, Credentials.NONE);
        master.encode(rejected, inForce);

        assertThat(inForce.check("ann", "new")).isEmpty();
        assertThat(inForce.check("eve", "pw")).isEmpty();
        assertThat(hashed).containsExactly("");
    }

    @Test
    void shouldKnowTheStoredSizeWithoutHashing() {
        var file = Credentials.parse(users(130));

        assertThat(PasswordHasher.placeholder(file))
                .hasSameSizeAs(countingMaster().encode(file, Credentials.NONE));
    }

    @Test
    void shouldKnowAPasswordOnlyAfterItsSlowHash() {
        var passwords = StoredPasswords.decode(ANN);
        assertThat(passwords.check("ann", "right")).isEmpty();

        passwords.verify("ann", "right");
        assertThat(passwords.check("ann", "right")).contains(true);
        assertThat(passwords.check("ann", "wrong")).isEmpty();

        passwords.verify("ann", "wrong");
        passwords.verify("eve", "right");
        assertThat(passwords.check("ann", "wrong")).contains(false);
        assertThat(passwords.check("eve", "right")).contains(false);

        IntStream.range(0, StoredPasswords.REJECTED_MAX).forEach(i -> passwords.verify("ann", "wrong" + i));
        assertThat(passwords.check("ann", "wrong")).isEmpty();
        assertThat(passwords.check("ann", "right")).contains(true);
    }

    @Test
    void shouldKeepOnlyUnchangedPasswordsCheckedThroughAChange() {
        var encoded = newMaster().encode(Credentials.parse("ann pw\nbob pw"), Credentials.NONE);
        var before = newMaster().decode(encoded, Credentials.NONE);
        before.verify("ann", "pw");
        before.verify("bob", "pw");

        var after = newMaster().decode(newMaster().encode(Credentials.parse("ann pw\nbob new"), before), before);

        assertThat(after.check("ann", "pw")).contains(true);
        assertThat(after.check("bob", "pw")).isEmpty();
        var json = new JsonObject(encoded);
        assertThat(json.getInteger("iterations")).isEqualTo(600_000 / StoredPasswords.TEST_DIVISOR);
        assertThat(json.getJsonObject("pbkdf2").getMap().values()).doesNotHaveDuplicates();
        assertThat(encoded).doesNotContain(Credentials.digest("pw"));
    }

    @Test
    void shouldHashAnUnchangedPasswordAgainIfItHasFewerIterations() {
        var old = StoredPasswords.decode(ANN);
        old.verify("ann", "right");

        var encoded = newMaster().encode(Credentials.parse("ann right"), old);

        assertThat(new JsonObject(encoded).getInteger("iterations")).isEqualTo(600_000 / StoredPasswords.TEST_DIVISOR);
        var passwords = newMaster().decode(encoded, old);
        passwords.verify("ann", "right");
        assertThat(passwords.check("ann", "right")).contains(true);
    }

    @Test
    void shouldUseFewerIterationsOnlyForALargeFile() {
        assertThat(IntStream.of(0, 1, 83, 84, 250, 251, 500).map(StoredPasswords::iterationsFor))
                .containsExactly(600_000, 600_000, 600_000, 500_000, 200_000, 100_000, 100_000);
    }

    @Test
    void shouldRejectTooManyPrincipals() {
        var file = Credentials.parse(users(StoredPasswords.PRINCIPALS_MAX + 1));

        assertThatThrownBy(() -> newMaster().encode(file, Credentials.NONE)).hasMessageContaining("limit 500");
        assertThatThrownBy(() -> PasswordHasher.placeholder(file)).hasMessageContaining("limit 500");
    }

    @Test
    void shouldBoundTheWaitingChecksExceptThoseOfOpenStreams() {
        var passwords = StoredPasswords.decode(ANN);
        var queue = new ArrayList<Runnable>();
        var checks = new PasswordChecks(queue::add);
        for (int i = 0; i < PasswordChecks.WAITING_MAX; i++) {
            assertThat(checks.offer(new Attempt(passwords, "ann", "wrong" + i))).isPresent();
        }

        assertThat(checks.offer(new Attempt(passwords, "ann", "wrong0"))).isPresent();
        assertThat(checks.offer(new Attempt(passwords, "ann", "late"))).isEmpty();
        var ofStream = checks.start(new Attempt(passwords, "ann", "right"));

        assertThat(queue).hasSize(PasswordChecks.WAITING_MAX + 1);
        queue.forEach(Runnable::run);
        assertThat(ofStream).isCompleted();
        assertThat(checks.offer(new Attempt(passwords, "ann", "late"))).isPresent();
    }
}
