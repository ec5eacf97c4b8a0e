package io.moorage.server.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.master.Master;
import io.moorage.master.MasterConfig;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.server.HttpConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code moor token} against a real master that asks everybody who they are. */
class TokenVerbTest {
    private static final InstantSource REAL = InstantSource.system();

    @TempDir
    private Path home;

    private Master master;
    private String address;
    private Path secret;

    @BeforeEach
    void start() throws IOException {
        master = Master.start(MasterConfig.in(home.resolve("data"))
                .listeningOn(HttpConfig.on("127.0.0.1", 0))
                .withGridPort(0)
                .asking(IdentityConfig.asking(Credentials.NONE, Acls.NONE)));
        master.ready().orTimeout(60, TimeUnit.SECONDS).join();
        address = "127.0.0.1:" + master.port();
        secret = home.resolve("data/secret");
    }

    @AfterEach
    void end() {
        master.close();
    }

    private Terminal.Result run(Map<String, String> environment, String... args) {
        return new Terminal(home, environment).run(REAL, args);
    }

    private Terminal.Result run(String... args) {
        return run(Map.of("MOOR_MASTER", address), args);
    }

    @Test
    void shouldLetInWhoHasATokenUntilItIsRevoked() throws IOException {
        // given
        var refused = run("weight");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.errors()).contains("moor token create NAME", "MOOR_TOKEN");
        assertThat(run("ps").errors())
                .contains("Cannot authenticate", "MOOR_TOKEN")
                .doesNotContain("plugin");

        // when
        var saved = run("token", "create", "ann", "--admin", "--ttl", "30m", "--save", "--secret", secret.toString());

        // then
        assertThat(saved.errors()).isEmpty();
        assertThat(saved.output()).contains("ann").doesNotContain("moor1.");
        var file = home.resolve(".moor/tokens");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(run("weight").exitCode()).isZero();
        assertThat(run("token", "list").output()).containsPattern("ann +all +admin");

        // when
        assertThat(run("token", "revoke", "ann").exitCode()).isZero();

        // then
        assertThat(run("weight").exitCode()).isEqualTo(1);
    }

    @Test
    void shouldPrintATokenForOthersAndTakeItFromTheEnvironment() {
        // when
        var printed = run("token", "create", "bob", "--read-only", "--secret", secret.toString())
                .output()
                .strip();

        // then
        var bob = Map.of("MOOR_MASTER", address, "MOOR_TOKEN", printed);
        assertThat(run(bob, "weight").exitCode()).isZero();
        assertThat(run(bob, "weight", "set", "eng", "2").exitCode()).isEqualTo(1);
        assertThat(run(bob, "weight", "set", "eng", "2").errors()).doesNotContain(printed);
    }

    @Test
    void shouldUseNoFileOfTokensThatOthersMayRead() throws IOException {
        // given
        run("token", "create", "ann", "--admin", "--save", "--secret", secret.toString());
        Files.setPosixFilePermissions(home.resolve(".moor/tokens"), PosixFilePermissions.fromString("rw-r--r--"));

        // when / then
        assertThat(run("weight").errors()).contains("chmod 600");
    }
}
