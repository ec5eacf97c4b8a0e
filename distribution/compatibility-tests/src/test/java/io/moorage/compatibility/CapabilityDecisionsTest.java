package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.moorage.api.ClusterId;
import io.moorage.api.format.Compatible;
import io.moorage.api.format.Requires;
import io.moorage.engine.change.DurableChange;
import io.moorage.link.Capabilities;
import io.moorage.link.RecordGraph;
import io.moorage.link.ToMaster;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.backup.BackupManifest;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The golden records cover every element of a release, so an element that they lack needs a decision. */
class CapabilityDecisionsTest {
    @Test
    void shouldDecideOnEveryAdditionToATransmittedFormat() throws IOException {
        var release = Release.last();
        var golden = GoldenRecord.readAll(release);
        var transmitted = Stream.concat(Formats.gated().stream(), Formats.pluginHost().stream())
                .toList();

        assertThat(undecided(transmitted, golden, release.capabilities()))
                .as("New transmitted elements without @Compatible or a new capability; see docs/operate/upgrades.md")
                .isEmpty();
    }

    @Test
    void shouldRequireCapabilitiesOnlyWhereASenderChecksThem() {
        assertThat(requiring(Formats.all()))
                .as("@Requires is enforced only on the agent link and in the registry")
                .isEqualTo(requiring(Formats.gated()));
    }

    @Test
    void shouldAdvertiseEveryCapabilityThatMastersNeed() {
        var needed = Stream.of(ToMaster.class, DurableChange.class)
                .flatMap(CapabilityDecisionsTest::requiring)
                .map(element -> element.getAnnotation(Requires.class).value());

        assertThat(needed).isSubsetOf(Capabilities.MASTER);
    }

    @Test
    void shouldAdvertiseEveryCapabilityOfThePreviousRelease() throws IOException {
        var advertised = new HashSet<>(PreviousRelease.advertisedByMaster());
        advertised.addAll(PreviousRelease.advertisedByAgent(Capabilities.AGENT));

        assertThat(advertised).containsAll(Release.last().capabilities());
    }

    /** Whatever this version advertises for the sake of the previous release, that release has written into its backups. */
    @Test
    void shouldRestoreABackupThatListsThoseCapabilities() {
        var listed = List.copyOf(PreviousRelease.advertisedByMaster());
        var manifest = new BackupManifest(1, new ClusterId("c"), Instant.EPOCH, listed, List.of(), List.of());

        assertThatNoException().isThrownBy(manifest::checkSupported);
    }

    record Released(int slot) {}

    record Extended(
            int slot,
            @Requires("tty") Optional<String> tty,
            @Requires("exec") Optional<String> shell,
            @Compatible("A hint.") Optional<String> hint,
            Optional<String> secret) {}

    @Test
    void shouldDetectAFieldWithoutADecisionOrWithAReleasedCapability() throws NoSuchFieldException {
        var released = Format.cbor("sample", Released.class);
        var golden = GoldenRecord.of(released, released.encode(new Released(3)));

        assertThat(undecided(
                        List.of(Format.cbor("sample", Extended.class)),
                        Map.of("sample", List.of(golden)),
                        List.of("exec")))
                .containsExactlyInAnyOrder(
                        Extended.class.getDeclaredField("secret"), Extended.class.getDeclaredField("shell"));
    }

    private static Set<AnnotatedElement> undecided(
            List<Format<?>> formats, Map<String, List<GoldenRecord>> records, List<String> advertised) {
        var released = new HashSet<AnnotatedElement>();
        for (var format : formats) {
            for (var golden : records.getOrDefault(format.name(), List.of())) {
                var tree = Optional.of(format.tree(golden.bytes()));
                released.addAll(Contents.of(format.decode(golden.bytes()), tree).elements());
            }
        }
        Predicate<AnnotatedElement> follow = element -> released.contains(element) || !isDecided(element, advertised);
        return formats.stream()
                .flatMap(format -> Contents.possible(format.type(), follow).stream())
                .filter(element -> !released.contains(element))
                .collect(Collectors.toSet());
    }

    /** A capability that the release advertises does not keep an element from it. */
    private static boolean isDecided(AnnotatedElement element, List<String> advertised) {
        var requires = element.getAnnotation(Requires.class);
        return (requires != null && !advertised.contains(requires.value()))
                || element.isAnnotationPresent(Compatible.class);
    }

    private static Set<AnnotatedElement> requiring(List<Format<?>> formats) {
        return formats.stream().flatMap(format -> requiring(format.type())).collect(Collectors.toSet());
    }

    private static Stream<AnnotatedElement> requiring(Class<?> root) {
        return RecordGraph.reachable(root, element -> true).stream()
                .filter(element -> element.isAnnotationPresent(Requires.class));
    }
}
