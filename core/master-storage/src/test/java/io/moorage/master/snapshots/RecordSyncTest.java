package io.moorage.master.snapshots;

import static io.moorage.master.snapshots.FakeLeader.ID;
import static io.moorage.master.snapshots.FakeLeader.OTHER_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ClusterId;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.codec.DiskFiles;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.command.VolumeChange;
import io.moorage.link.volume.NamedVolume;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordSyncTest {
    private FakeLeader leader;

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        leader = new FakeLeader(home);
        sync();
    }

    @Test
    void shouldConfirmTheHighestGenerationAndVolumesThatOnlyTheStoreKnows() throws Exception {
        var backedUp = leader.volume();
        leader.add(OTHER_ID, "blue");
        for (int i = 0; i < 9; i++) {
            leader.now = leader.now.minusSeconds(1);
            leader.edit(ID, volume -> volume.generation(leader.volume().generation() + 1));
            sync();
        }
        var expected = leader.volumes.values().stream()
                .map(volume -> new VolumeChange.Confirm(volume.id(), Optional.of(volume)))
                .toList();

        restore(backedUp);
        sync();

        assertThat(leader.submitted).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(leader.keys("records")).hasSize(2);
        assertThat(leader.store.objects.values())
                .noneMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains("orders"));
    }

    @Test
    void shouldConfirmNothingFromADamagedRenamedOrUnreachableRecord() throws Exception {
        var key = leader.keys("records").getFirst();
        var original = leader.store.objects.get(key);
        restore(leader.volume());

        for (int i = 0; i < original.length; i++) {
            var damaged = original.clone();
            damaged[i] ^= 4;
            for (var bytes : List.of(damaged, Arrays.copyOf(original, i))) {
                leader.store.objects.put(key, bytes);
                assertThatThrownBy(this::sync, "byte %d", i).hasMessageContaining("is damaged");
            }
        }
        leader.store.objects.put(key, original);
        leader.store.objects.put(key.replace("records/1.", "records/9."), original);
        assertThatThrownBy(this::sync).hasMessageContaining("records/9.");
        leader.store.unreadable = any -> true;
        assertThatThrownBy(this::sync).hasMessageContaining("down");

        assertThat(leader.submitted).isEmpty();
    }

    @Test
    void shouldConfirmAPlaceholderOnlyAfterTheVolumesThatOnlyTheStoreKnows() throws Exception {
        var original = leader.volume();
        restore();
        leader.held = false;
        var placeholder =
                NamedVolume.create(OTHER_ID, original.role(), original.name(), leader.now, 1, original.settings());
        leader.volumes.put(OTHER_ID, placeholder.edit().unconfirmed(true).build());

        sync();
        assertThat(leader.submitted).containsExactly(new VolumeChange.Confirm(ID, Optional.of(original)));
        leader.volumes.put(ID, original);
        sync();
        assertThat(leader.submitted).endsWith(new VolumeChange.Confirm(OTHER_ID, Optional.empty()));
    }

    @Test
    void shouldKeepThePasswordThroughNewKeysAndAnOldBackup() throws Exception {
        var password = leader.toBackUp(ID).password();
        rotate();
        DiskFiles.deleteTree(leader.home.resolve("keys"));
        leader.failOver();
        assertThat(leader.grants.repositories().of(ID).records.newest()).isPresent();

        rotate();
        leader.secret = ClusterSecret.random();
        leader.failOver();

        assertThat(leader.toBackUp(ID).password()).isEqualTo(password);
    }

    @Test
    void shouldNotReplaceAPasswordThatItCannotRead() throws Exception {
        var before = leader.keys("");
        leader.secret = ClusterSecret.random();
        leader.failOver();

        assertThatThrownBy(this::sync).hasMessageContaining("previous cluster secret");
        assertThat(leader.keys("")).isEqualTo(before);
    }

    @Test
    void shouldIgnoreTheVolumesOfAnUnrelatedCluster() throws Exception {
        leader.cluster = new ClusterId(UUID.randomUUID().toString());
        restore();
        sync();

        assertThat(leader.submitted).isEmpty();
    }

    @Test
    void shouldConfirmAndForgetWithoutAStore() {
        leader.edit(ID, volume -> volume.unconfirmed(true));
        leader.add(OTHER_ID, "red");
        leader.edit(OTHER_ID, volume -> volume.destroyedAt(Optional.of(leader.now)));

        RecordSync.runWithoutStore(leader, leader.now.plus(NamedVolume.RETENTION));
        assertThat(leader.submitted).containsExactly(new VolumeChange.Confirm(ID, Optional.empty()));
        RecordSync.runWithoutStore(leader, leader.now.plus(Duration.ofHours(25)));
        assertThat(leader.submitted).contains(new VolumeChange.Forget(OTHER_ID));
    }

    private void rotate() throws IOException {
        leader.rotated = Optional.of(new RotatedKey(
                leader.grants.repositories().store.cipher().keys().generate(), leader.now));
        sync();
    }

    private void restore(NamedVolume... backedUp) throws IOException {
        leader.volumes.clear();
        Stream.of(backedUp)
                .forEach(volume -> leader.volumes.put(
                        volume.id(), volume.edit().unconfirmed(true).build()));
        leader.cluster = ClusterLineage.successor(leader.cluster, leader.now);
        leader.held = true;
        leader.failOver();
    }

    private void sync() throws IOException {
        new RecordSync(leader.grants.repositories()).run();
    }
}
