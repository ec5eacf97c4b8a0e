package io.moorage.agent.runtime.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountFilesTest {
    private static final String ROLE = "1900000007:1900000007";
    private static final AccountFiles FILES =
            new AccountFiles("#web:x:1:1\nroot:x:0:0::/:\nbroken\nweb:x:70:80::/:", "staff:x:50:\n");

    @ParameterizedTest
    @CsvSource({
        "'', 0 0",
        "web, 70 80",
        "70, 70 80",
        "71, 71 0",
        "web:staff, 70 50",
        "web:9, 70 9",
        "5:6, 5 6",
        "other, unknown",
        "web:other, unknown",
        "broken, unknown"
    })
    void shouldResolveUsersAsDockerDoes(String user, String expected) {
        assertThat(FILES.resolve(user).map(ids -> ids.uid() + " " + ids.gid()).orElse("unknown"))
                .isEqualTo(expected);
    }

    @Test
    void shouldAddAnAccountOnlyForARolesUserThatHasNone() {
        assertThat(RoleAccount.of("70:80", AccountFiles.NONE)).isEmpty();
        assertThat(RoleAccount.of(ROLE, new AccountFiles("red:x:" + ROLE + "::/:", "")))
                .isEmpty();
        assertThat(RoleAccount.of(ROLE, FILES).orElseThrow().files("/hôme").get(AccountFiles.PASSWD))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(FILES.passwd() + "\nrole1900000007:*:" + ROLE + "::/hôme:/bin/sh\n");
    }

    @Test
    void shouldKeepAnyExistingTextAndAddExactlyOneAccount() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            var existing = new AccountFiles(noise(random), noise(random));

            var files = RoleAccount.of(ROLE, existing).orElseThrow().files(noise(random));

            var passwd = new String(files.get(AccountFiles.PASSWD), StandardCharsets.ISO_8859_1);
            var group = new String(files.get(AccountFiles.GROUP), StandardCharsets.ISO_8859_1);
            assertThat(passwd).as("seed %d", seed).startsWith(existing.passwd());
            assertThat(passwd.substring(existing.passwd().length())).matches("\n?([^:\n]*:){6}/bin/sh\n");
            assertThat(new AccountFiles(passwd, group).resolve("role1900000007:role1900000007"))
                    .as("seed %d", seed)
                    .contains(new UserIds(1_900_000_007, 1_900_000_007));
        }
    }

    private static String noise(Random random) {
        var alphabet = "::\n#a0 ÿ-";
        return random.ints(random.nextInt(30), 0, alphabet.length())
                .mapToObj(index -> alphabet.substring(index, index + 1))
                .collect(Collectors.joining());
    }
}
