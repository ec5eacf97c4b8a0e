package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Fault;
import io.moorage.testing.Keepers;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@code moor up} with {@code ~/.moor} on a loop device, and continues from a copy of the device. As after a power loss, the
 * copy lacks what was only in the page cache, so new files that nobody synced are empty.
 */
@Tag("root")
@Tag("gate")
@Tag("faults")
class UpPowerLossTest {
    private static final String MOOR = "~/moorage/moor ";
    /** Without this option, ext4 writes the data of a file that replaces another. Other file systems do not. */
    private static final String MOUNT = "mount -o loop,noauto_da_alloc disk.img .moor";
    /** Prints the agent's ID, and the limits that it cannot enforce. */
    private static final String AGENT =
            MOOR + "agents --output json | grep '\"id\"'; grep ^warnings .moor/data/up.properties";

    private AuthorShell shell;

    @BeforeEach
    void createDisk() throws IOException {
        shell = new AuthorShell("unused");
        shell.linkBuild();
        shell.output("truncate -s 4G disk.img; mkfs.ext4 -q disk.img; mkdir .moor; " + MOUNT);
    }

    @AfterEach
    void removeDisk() throws IOException {
        shell.output(MOOR + "down || true");
        Keepers.endBelow(shell.home().resolve(".moor"));
        shell.output("umount --lazy .moor");
        shell.close();
    }

    static IntStream masterCounts() {
        return Boolean.getBoolean("moorage.test.full") ? IntStream.of(1, 3) : IntStream.of(1);
    }

    @ParameterizedTest
    @MethodSource("masterCounts")
    void shouldStartAgainWithItsPluginsSecretsAndVolumes(int masters) throws IOException {
        // given
        var up = MOOR + "up --detach --http 127.0.0.1:5050 --masters " + masters;
        Files.writeString(shell.home().resolve("db.json"), """
                {"id": "db", "role": "shop", "cpus": 0.1, "mem": 32,
                 "secrets": {"pw": {"source": "password"}}, "env": {"PASSWORD": {"secret": "pw"}},
                 "cmd": "echo $PASSWORD >>data/starts; sync data/starts; echo starts: $(cat data/starts); exec sleep 600",
                 "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}""");
        shell.output(up);
        shell.output("echo sesame | " + MOOR + "secret set password --role shop; " + MOOR + "run db.json");
        shell.await(MOOR + "logs db", "starts: sesame");
        var agent = shell.output(AGENT);

        // when
        cutPower();
        shell.output(up);

        // then
        shell.await(MOOR + "logs db", "starts: sesame sesame");
        assertThat(shell.output(AGENT)).isEqualTo(agent);
        assertThat(shell.output("cat .moor/data/*.log")).doesNotContain(" ERROR ");
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldStartAfterAnInterruptedFirstStartOfSeveralMasters() throws IOException {
        shell.output(MOOR + "cluster init --cluster-secret .moor/data/master/secret");
        shell.output("cd .moor/data; mkdir master-2; touch master-2/secret; ln -s ../master/plugins master-2/plugins");

        shell.output(MOOR + "up --detach --http 127.0.0.1:5050 --masters 3");

        assertThat(shell.output("cat .moor/data/master*/secret").lines().toList())
                .hasSize(3)
                .containsOnly(shell.output("cat .moor/data/master/secret").strip());
    }

    /** Syncing the directory commits the names of all new files, but not their data. */
    private void cutPower() throws IOException {
        shell.output("""
                pids=$(cat .moor/data/up.pid .moor/data/master*/master.pid | sort -u)
                kill -9 $pids
                for pid in $pids; do tail --pid $pid -s 0.05 -f /dev/null; done""");
        Keepers.endBelow(shell.home().resolve(".moor"));
        shell.output(
                "touch .moor/cut; sync .moor; cp disk.img cut.img; umount --lazy .moor; mv cut.img disk.img; " + MOUNT);
        Fault.POWER_LOST.record();
    }
}
