package io.moorage.master.bundles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ClusterId;
import io.moorage.api.Role;
import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.api.bundle.StoredImage;
import io.moorage.master.server.HttpException;
import io.moorage.master.stores.EncryptedStore;
import io.moorage.master.stores.Grant;
import io.moorage.protocol.api.BundleApi;
import io.moorage.protocol.api.WorkloadApi;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Keyring;
import io.moorage.trust.RecoveryKey;
import io.moorage.workload.json.JsonText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleCatalogTest {
    private static final int MIB = 1 << 20;
    private static final Role TEAM = new Role("team");
    private static final BundleConfig CONFIG = new BundleConfig(2 * MIB, 7 * MIB / 2);

    private final Map<String, byte[]> objects = new HashMap<>();
    private final Set<String> inUse = new HashSet<>();
    private Instant now = Instant.EPOCH;
    private BundleCatalog catalog = newLeader();

    @Test
    void shouldAskOnlyForThePartsThatTheRoleLacks() throws IOException {
        var first = upload(TEAM, 1, 2);
        catalog = newLeader();

        assertThat(catalog.create(account(TEAM), first)).isEmpty();
        assertThat(catalog.create(account(TEAM), manifest(TEAM, 2, 3))).containsExactly(Part.of(content(3)));
        assertThat(catalog.create(account(new Role("other")), manifest(new Role("other"), 1, 2)))
                .hasSize(2);
        assertThat(listed()).containsExactly(first.id());
    }

    @Test
    void shouldAcceptUploadsBesideADamagedEncryptedManifest(@TempDir Path directory) throws IOException {
        var keys = Keyring.ofStore(RecoveryKey.of(ClusterSecret.random()), directory);
        var store = new EncryptedStore(new FakeStore(objects), keys);
        catalog = new BundleCatalog(() -> CONFIG, store, () -> inUse, () -> now);
        var damaged = upload(TEAM, 1);
        objects.replaceAll((key, content) -> key.contains("/manifests/") ? new byte[content.length] : content);

        catalog = new BundleCatalog(() -> CONFIG, store, () -> inUse, () -> now);
        var intact = upload(TEAM, 2);

        assertThat(listed()).containsExactlyInAnyOrder(damaged.id(), intact.id());
    }

    @Test
    void shouldFindTheImageOfABuildOnlyInItsRoleAndWhileItExists() throws IOException {
        var key = "1".repeat(64);
        var other = new Role("other");
        var image = upload(TEAM, 1).id();
        catalog.recordBuilt(TEAM, key, image);
        catalog = newLeader();

        assertThat(catalog.findBuilt(TEAM, key)).contains(image);
        assertThat(catalog.findBuilt(other, key)).isEmpty();
        assertRejected(404, "does not exist", () -> catalog.recordBuilt(other, key, image));

        now = now.plus(BundleCatalog.KEPT).minusSeconds(1);
        catalog.findBuilt(TEAM, key);
        now = now.plusSeconds(2);
        catalog.sweep();
        assertThat(listed()).containsExactly(image);

        catalog.remove(image, false, role -> true);
        assertThat(catalog.findBuilt(TEAM, key)).isEmpty();
    }

    @Test
    void shouldKeepAnEnvironmentsTokenFromRemovingABundleThatIsInUse() throws IOException {
        var staging = new Role("team/env.shop.staging");
        var id = upload(staging, 1).id();
        inUse.add(BundleManifest.digestOf(id));

        assertRejected(409, "refers to the bundle", () -> catalog.remove(id, true, staging::equals));
        catalog.remove(id, true, role -> role.within(TEAM));

        assertThat(listed()).isEmpty();
    }

    @Test
    void shouldChargeTheBundlesOfAnEnvironmentToItsTeam() throws IOException {
        var staging = new Role("team/env.shop.staging");
        upload(TEAM, 1, 2);
        var grant = new Grant("bundles", staging, Optional.of(staging), true);

        assertRejected(
                413,
                "quota",
                () -> catalog.create(
                        new BundleCatalog.Account(staging, grant::sharesQuotaWith), manifest(staging, 3, 4)));
    }

    @Test
    void shouldLimitTheRecordsOfBuildsAndDropThoseOfDeletedImagesFirst() throws IOException {
        var built = new BuildRecords(new FakeStore(objects), TEAM, 2);
        var kept = "a".repeat(64);
        built.put("first", kept, kept::equals);
        built.put("deleted", "b".repeat(64), kept::equals);

        built.put("third", kept, kept::equals);
        assertThat(built.find("first")).contains(kept);
        assertThat(built.find("deleted")).isEmpty();

        built.put("fourth", kept, kept::equals);
        assertThat(objects).hasSize(2);
    }

    @Test
    void shouldRejectALargeBundleAndAFalseDigest() {
        assertRejected(413, "has 3.0 MiB, and the limit is 2.0 MiB", () -> upload(TEAM, 1, 2, 3));
        assertThatThrownBy(() -> catalog.putPart(
                        account(TEAM), new Part("0".repeat(64), MIB), new ByteArrayInputStream(content(1))))
                .hasMessageContaining("SHA-256");
        assertThat(storedParts()).isEmpty();
    }

    @Test
    void shouldLimitAnImageByTheQuotaAndListItsName() throws IOException {
        var parts = Stream.concat(Stream.of(Part.of(StoredImage.marker())), manifest(TEAM, 1, 2, 3).parts().stream())
                .toList();
        var image = new BundleManifest(TEAM, parts);
        for (var content : List.of(StoredImage.marker(), content(1), content(2), content(3))) {
            put(TEAM, content);
        }

        assertThat(catalog.create(account(TEAM), image)).isEmpty();

        assertThat(newLeader().list(role -> true).bundles().getFirst().image()).contains("stored:" + image.id());
        var repeating = new BundleManifest(
                TEAM, Stream.concat(parts.stream(), parts.stream()).toList());
        assertRejected(
                413, "The image has 6.0 MiB, and the limit is 3.5 MiB", () -> catalog.create(account(TEAM), repeating));
        assertRejected(409, "Only directories", () -> catalog.compare(image.id(), image.id(), role -> true));
    }

    @Test
    void shouldShareAQuotaWithChildRolesAndMakeRoomFromUnusedBundles() throws IOException {
        var used = upload(TEAM, 1, 2);
        inUse.add(BundleManifest.digestOf(used.id()));
        upload(new Role("team/a"), 3);
        var other = upload(new Role("other"), 4, 5);
        var child = new Role("team/b");

        assertRejected(413, "quota of 3.5 MiB", () -> upload(child, 6));
        assertRejected(413, "quota", () -> put(child, content(6)));

        now = now.plus(BundleCatalog.KEPT_AT_LEAST).plusSeconds(1);
        assertThat(List.of(used.id(), other.id(), upload(child, 6).id())).containsExactlyInAnyOrderElementsOf(listed());
    }

    @Test
    void shouldCountPartsThatAreArrivingAndReleaseThoseThatFail() throws IOException {
        upload(TEAM, 1, 2);
        var stalled = new InputStream() {
            @Override
            public int read() throws IOException {
                assertRejected(413, "quota", () -> put(TEAM, content(4)));
                throw new IOException("the client has gone");
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return read();
            }
        };

        assertThatThrownBy(() -> catalog.putPart(account(TEAM), Part.of(content(3)), stalled))
                .hasMessage("the client has gone");

        put(TEAM, content(4));
        assertThat(storedParts()).containsExactlyInAnyOrder(1, 2, 4);
    }

    @Test
    void shouldSweepADayAfterTheLastUseAndKeepSharedParts() throws IOException {
        var used = upload(TEAM, 1, 2);
        upload(TEAM, 2, 3);
        inUse.add(BundleManifest.digestOf(used.id()));

        sweepAfter(BundleCatalog.KEPT.plusSeconds(1));
        assertThat(listed()).containsExactly(used.id());
        assertThat(storedParts()).containsExactlyInAnyOrder(1, 2);

        inUse.clear();
        sweepAfter(BundleCatalog.KEPT);
        assertThat(listed()).containsExactly(used.id());
        sweepAfter(Duration.ofSeconds(1));
        assertThat(objects.keySet()).containsExactly(BundleKeys.of(TEAM).marker());
    }

    @Test
    void shouldRemoveOnlyAnUnusedBundleOfTheCaller() throws IOException {
        var used = upload(TEAM, 1, 2).id();
        var unused = upload(TEAM, 2, 3).id();
        inUse.add(BundleManifest.digestOf(used));

        assertRejected(409, "refers to", () -> catalog.remove(used, false, TEAM::equals));
        assertRejected(404, "does not exist", () -> catalog.remove(unused, true, role -> false));
        catalog.remove(unused, false, TEAM::equals);

        assertThat(storedParts()).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void shouldMoveTheBundlesOfASingleMasterIntoASharedStore(@TempDir Path own) throws IOException {
        var bundle = upload(TEAM, 1);
        for (var object : objects.entrySet()) {
            Files.createDirectories(own.resolve(object.getKey()).getParent());
            Files.write(own.resolve(object.getKey()), object.getValue());
        }
        objects.clear();

        var store = new BundleStore(new FakeStore(objects), own, Optional::empty);
        catalog = new BundleCatalog(() -> CONFIG, store.get(), () -> inUse, () -> now);

        assertThat(listed()).containsExactly(bundle.id());
        assertThat(storedParts()).containsExactly(1);
        assertThat(own.resolve(BundleKeys.of(TEAM).parts())).isEmptyDirectory();
    }

    @Test
    void shouldNameTheChangedFilesWithoutReadingSharedParts() throws IOException {
        var shared = files("lib", "same");
        var from = store(files("a", "1", "gone", "", "moved", "x"), shared);
        var to = store(files("a", "2", "b", ""), shared, files("moved", "x"));
        objects.remove(BundleKeys.of(TEAM).part(BundleManifest.digest(shared)));

        assertThat(catalog.compare(from, to, TEAM::equals).files())
                .map(file -> file.path() + " " + file.change())
                .containsExactly("a changed", "b added", "gone removed");
        assertRejected(404, "does not exist", () -> catalog.compare(from, to, role -> false));
        var cut = store(Arrays.copyOf(files("a", "long"), 13));
        assertRejected(409, "inside an entry", () -> catalog.compare(cut, store(), TEAM::equals));
    }

    @Test
    void shouldDescribeAChangedUploadByItsFilesOnlyToACallerWhoMayReadThem() throws IOException {
        var from = store(files("a", "1", "gone", ""));
        var to = store(files("a", "2"));
        for (var field : List.of("workdir", "uri")) {
            var prefix = field.equals("uri") ? "bundle:" : "";
            var comparison = DefinitionComparison.of(new WorkloadApi.Comparison(
                    JsonText.object().put(field, prefix + from),
                    JsonText.object().put(field, prefix + to),
                    Optional.empty(),
                    Optional.empty()));

            var allowed = comparison.describe(comparison.files(catalog, TEAM::equals));
            var denied = comparison.describe(comparison.files(catalog, role -> false));

            assertThat(allowed.lines()).containsExactly("~ workdir:", "    ~ a", "    - gone");
            assertThat(allowed.summary()).isEqualTo("workdir (a, gone)");
            assertThat(allowed.changes().getFirst().filesTotal()).contains(2);
            assertThat(denied.toString()).contains(from, to).doesNotContain("gone");
        }
    }

    @Test
    void shouldReadOnlyTheFirstUploadsOfAComparison() {
        var before = JsonText.object();
        var after = JsonText.object();
        for (int i = 0; i <= DefinitionComparison.DIRECTORIES_MAX; i++) {
            before.put("uri" + i, "bundle:" + BundleManifest.idOf("0".repeat(64)));
            after.put("uri" + i, "bundle:" + BundleManifest.idOf("1".repeat(64)));
        }
        var request = new WorkloadApi.Comparison(before, after, Optional.empty(), Optional.empty());

        assertThat(DefinitionComparison.of(request).uploads()).hasSize(DefinitionComparison.DIRECTORIES_MAX);
    }

    @Test
    void shouldBoundAComparison() throws IOException {
        var names = IntStream.rangeClosed(0, BundleDiff.COMPARED_MAX)
                .boxed()
                .flatMap(number -> Stream.of(number.toString(), ""))
                .toArray(String[]::new);
        var none = store();
        var many = store(files(Arrays.copyOf(names, 2 * BundleDiff.LISTED_MAX + 2)));
        var tooMany = store(files(names));

        var changes = catalog.compare(none, many, TEAM::equals);
        assertThat(changes.files()).hasSize(BundleDiff.LISTED_MAX);
        assertThat(changes.total()).isEqualTo(BundleDiff.LISTED_MAX + 1);
        assertRejected(409, "Too many files", () -> catalog.compare(none, tooMany, TEAM::equals));
    }

    @Test
    void shouldNeverSweepWhatWasInTheStoreBeforeARestoreUnlessItWasUsedSince() throws IOException {
        inUse.add(BundleManifest.digestOf(upload(TEAM, 1).id()));
        var newer = upload(TEAM, 2).id();
        put(TEAM, content(3));
        catalog = restoredLeader(Set.of());
        upload(new Role("other"), 4);
        catalog = restoredLeader(Set.of());
        sweepAfter(Duration.ZERO);
        inUse.clear();
        catalog = restoredLeader(Set.of());
        sweepAfter(Duration.ZERO);

        sweepAfter(Duration.ofDays(400));

        assertRejected(413, "predate a restore", () -> upload(TEAM, 5, 6));
        assertThat(storedParts()).containsExactlyInAnyOrder(2, 3);
        catalog.remove(newer, false, TEAM::equals);
        assertThat(listed()).isEmpty();
    }

    @Test
    void shouldKeepABundleAsLongAsABackupNeedsIt() throws IOException {
        var inBackups = new HashSet<String>();
        catalog = restoredLeader(inBackups);
        var id = upload(TEAM, 1).id();
        inBackups.add(BundleManifest.digestOf(id));

        sweepAfter(Duration.ofDays(400));

        assertRejected(409, "A backup", () -> catalog.remove(id, false, TEAM::equals));
        assertThat(storedParts()).containsExactly(1);
        inBackups.clear();
        sweepAfter(Duration.ZERO);
        assertThat(storedParts()).isEmpty();
    }

    private BundleCatalog restoredLeader(Set<String> inBackups) {
        return new BundleCatalog(
                () -> CONFIG,
                new FakeStore(objects),
                () -> inUse,
                () -> inBackups,
                Optional.of(new ClusterId("restored")),
                () -> now);
    }

    private static byte[] files(String... pathsAndTexts) {
        var out = new ByteArrayOutputStream();
        for (int i = 0; i < pathsAndTexts.length; i += 2) {
            var text = pathsAndTexts[i + 1].getBytes(StandardCharsets.UTF_8);
            out.writeBytes(new BundleEntry(BundleEntry.Type.FILE, pathsAndTexts[i], text.length).encode());
            out.writeBytes(text);
        }
        return out.toByteArray();
    }

    private String store(byte[]... parts) throws IOException {
        for (var part : parts) {
            put(TEAM, part);
        }
        var manifest = new BundleManifest(TEAM, Stream.of(parts).map(Part::of).toList());
        assertThat(catalog.create(account(TEAM), manifest)).isEmpty();
        return manifest.id();
    }

    private void put(Role role, byte[] part) throws IOException {
        catalog.putPart(account(role), Part.of(part), new ByteArrayInputStream(part));
    }

    private BundleCatalog newLeader() {
        return new BundleCatalog(() -> CONFIG, new FakeStore(objects), () -> inUse, () -> now);
    }

    private void sweepAfter(Duration duration) throws IOException {
        now = now.plus(duration);
        catalog.sweep();
    }

    private BundleManifest upload(Role role, int... parts) throws IOException {
        var manifest = manifest(role, parts);
        catalog.create(account(role), manifest);
        for (int part : parts) {
            put(role, content(part));
        }
        assertThat(catalog.create(account(role), manifest)).isEmpty();
        return manifest;
    }

    private List<String> listed() throws IOException {
        return catalog.list(role -> true).bundles().stream()
                .map(BundleApi.Bundle::id)
                .toList();
    }

    private List<Integer> storedParts() {
        return objects.values().stream()
                .filter(content -> content.length == MIB)
                .map(content -> (int) content[0])
                .toList();
    }

    private static BundleCatalog.Account account(Role role) {
        return new BundleCatalog.Account(role, other -> other.within(role.within(TEAM) ? TEAM : role));
    }

    private static BundleManifest manifest(Role role, int... parts) {
        return new BundleManifest(
                role,
                IntStream.of(parts).mapToObj(part -> Part.of(content(part))).toList());
    }

    private static byte[] content(int number) {
        return Arrays.copyOf(new byte[] {(byte) number}, MIB);
    }

    private static void assertRejected(int status, String message, ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOf(HttpException.class)
                .hasFieldOrPropertyWithValue("status", status)
                .hasMessageContaining(message);
    }
}
