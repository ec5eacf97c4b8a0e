package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The store of masters without a flag for one, with real processes. */
@EnabledOnOs(OS.LINUX)
@Tag("gate")
@Tag("restic")
@Timeout(600)
class DefaultStoreTest {
    private static final Path PLUGINS =
            Path.of("../launcher/target/plugins").toAbsolutePath().normalize();

    @TempDir
    private Path home;

    private final Map<String, MoorProcess> processes = new LinkedHashMap<>();
    private final List<String> addresses =
            Stream.generate(Ports::masterAddress).limit(3).toList();
    private InProcessMoor moor;

    @AfterEach
    void stop() throws Exception {
        processes.values().forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
    }

    @Test
    void shouldMoveIntoAnArchiveAndRefuseThatWhileItIsUnmounted() throws Exception {
        // given a snapshot and a backup in the default store
        moor = new InProcessMoor(home, Map.of("MOOR_MASTER", addresses.getFirst()));
        var master = "master --data ~/master --http " + addresses.getFirst();
        start("master", master);
        start(
                "east",
                "agent --data ~/east --hostname east --ip 127.0.0.1 --http 127.0.0.1:0 --runtime process --resources cpus:1;mem:512;disk:1000 --master "
                        + addresses.getFirst());
        await("agents", "east");
        moor.output("volume create orders --size 10 --on east");
        moor.output("volume snapshot orders");
        assertThat(moor.output("backup")).contains(home.resolve("master/store").toString());

        // when the operator names a store, then everything moves there
        var mount = Files.createDirectory(home.resolve("mount"));
        master += " --archive ~/mount/moorage";
        start("master", master);
        await("backup --list", "\n1-");
        moor.output("volume export orders ~/export");

        // when it is unmounted, also across a restart, then nothing is written
        Files.move(mount, home.resolve("unmounted"));
        Files.createDirectory(mount);
        start("master", master);
        await("doctor", "store is missing: it is unmounted");
        await("volume list", "ready");
        assertThat(moor.run("volume snapshot orders").text()).contains("store is missing");
        assertThat(moor.run("backup").text()).contains("store is missing");
        assertThat(moor.run("store accept").text()).contains("1 of the 1 snapshots of volume '*/orders'", "add --yes");
        assertThat(mount).isEmptyDirectory();

        // when the operator accepts the loss, then the cluster continues
        assertThat(moor.output("store accept --yes")).contains("now uses", "volume '*/orders'");
        moor.output("volume snapshot orders");
        assertThat(moor.output("backup")).contains("'1-");
        assertThat(moor.run("store accept").text()).contains("has all recorded snapshots");
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldShareOneStoreAmongMastersAndContinueFromACopy() throws Exception {
        // given three masters, of which one has the store
        moor = new InProcessMoor(
                home,
                Map.of(
                        "MOOR_PLUGINS",
                        PLUGINS.toString(),
                        "MOOR_MASTER",
                        addresses.stream().map("https://"::concat).collect(Collectors.joining(","))));
        moor.output("cluster init --cluster-secret ~/secret");
        IntStream.range(0, 3).forEach(index -> startMaster(index, "master-" + index));
        moor.outputOnceReady("token create operator --admin --save --secret ~/secret");
        await("backup", "Saved backup '1-");
        int owner = ownersOf("store").getFirst();

        // when its path means nothing to the others, as on other hosts, then another leader uses the same store
        processes.get("master-" + owner).killHard();
        Files.move(home.resolve("master-" + owner), home.resolve("elsewhere"));
        await("doctor", "the master that has it is down");
        startMaster(owner, "elsewhere");
        await("backup", "Saved backup '");
        var names = moor.output("backup --list")
                .lines()
                .skip(1)
                .map(line -> line.split(" ", -1)[0])
                .toList();
        assertThat(names).hasSizeGreaterThan(1);
        assertThat(ownersOf("store")).isEmpty();
        await("doctor", "store-copy");
        Files.writeString(home.resolve("key"), moor.output("cluster recovery-key --cluster-secret ~/secret"));
        for (int index = 0; index < 3; index++) {
            var copies = home.resolve("master-" + index + "/store-copy").toFile();
            if (index != owner) {
                Await.until("the master has a copy", () -> copies.exists() && copies.list().length == 1);
                await("restore --list --recovery-key ~/key --from " + copies.listFiles()[0], names.getFirst());
            }
        }

        // when that master is to be removed, running or lost, then the operator must confirm that
        var removal = "masters remove " + addresses.get(owner);
        assertThat(moor.run(removal).text()).contains("no other running master has", "add --yes");
        processes.get("master-" + owner).killHard();
        await(removal, "no other running master has");
        assertThat(moor.output(removal + " --yes")).contains("Removed master");

        // then the leader continues from its copy, and a master without the store can leave
        await("store accept --yes", "Filled the store");
        await("backup --list", names.getFirst());
        moor.output("backup");
        assertThat(ownersOf("store")).hasSize(1);
        int spare = 3 - owner - ownersOf("store").getFirst();
        assertThat(moor.output("masters remove " + addresses.get(spare))).contains("Removed master");
    }

    private List<Integer> ownersOf(String directory) {
        return IntStream.range(0, 3)
                .filter(index -> Files.exists(home.resolve("master-" + index).resolve(directory)))
                .boxed()
                .toList();
    }

    private void startMaster(int index, String data) {
        start(
                "master-" + index,
                "master --cluster-secret ~/secret --data ~/%s --http %s --masters %s"
                        .formatted(data, addresses.get(index), String.join(",", addresses)));
    }

    /** Kills an earlier process of that name. */
    private void start(String name, String command) {
        Optional.ofNullable(processes.get(name)).ifPresent(MoorProcess::killHard);
        try {
            processes.put(
                    name,
                    new MoorProcess(home, PLUGINS, name, moor.words(command).toArray(String[]::new)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void await(String command, String expected) {
        Await.atMost(Await.TIMEOUT)
                .reporting(() ->
                        processes.values().stream().map(MoorProcess::output).collect(Collectors.joining("\n")))
                .until(command, () -> moor.run(command).text(), text -> text.contains(expected));
    }
}
