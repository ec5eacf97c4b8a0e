package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiSemanticVersionLevel;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the stable API and the drivers with the previous release, using japicmp. */
class BinaryCompatibilityTest {
    private static final String SCHEDULER = "io/moorage/api/scheduler/Scheduler.class";

    @TempDir
    Path directory;

    @Test
    void shouldKeepEveryStableClassAndMethod() throws Exception {
        var released = new TreeMap<>(Archives.read(Release.last().fixture(ApiSignatures.API)));
        // The changelog lists these two. An isolator with that method is refused, and no zip contains tests.
        var isolator = "io/moorage/api/isolation/Isolator.class";
        released.put(
                isolator,
                ApiSignatures.edit(
                        released.get(isolator),
                        file -> file.getMethods()
                                .removeIf(method -> method.getName().equals("prepare")
                                        && method.getDescriptor().contains("Limits"))));
        var kit = "io/moorage/testkit/cluster/";
        released.remove(kit + "Answer.class");
        released.put(
                kit + "SimulatedCluster.class",
                ApiSignatures.edit(
                        released.get(kit + "SimulatedCluster.class"),
                        file -> file.renameClass(kit + "Answer", kit + "SimulatedResponse")));
        // The changelog lists this removal. Compiled plugins have their own copy of a constant.
        var type = "io/moorage/api/ContainerInfo.class";
        released.put(
                type,
                ApiSignatures.edit(
                        released.get(type),
                        file -> file.getFields()
                                .removeIf(field -> field.getName().equals("IMAGE_USERS_CAPABILITY"))));

        // So is this one. A compiled plugin's own method is no longer called.
        var store = "io/moorage/api/store/ObjectStore.class";
        released.put(
                store,
                ApiSignatures.edit(
                        released.get(store),
                        file -> file.getMethods()
                                .removeIf(method -> method.getName().equals("signedUrl"))));

        // This package-private class has moved. It appears only in a package-private constructor, which no plugin can
        // call.
        var table = "io/moorage/workload/state/StateTable.class";
        released.put(
                table,
                ApiSignatures.edit(
                        released.get(table),
                        file -> file.renameClass(
                                "io/moorage/workload/state/RecordMapper", "io/moorage/workload/json/RecordMapper")));

        assertThat(incompatibilities(jar("released", released), jar("current", ApiSignatures.read())))
                .as("Changes that break released plugins; see docs/operate/upgrades.md")
                .isEmpty();
    }

    @Test
    void shouldKeepEveryClassAndMethodOfTheDrivers() throws IOException {
        var current = ApiSignatures.readDrivers(
                Path.of("../../frameworks/mesos-driver/target/classes"),
                Path.of("../../frameworks/spark/target/classes"));

        var released = new TreeMap<>(Archives.read(Release.last().fixture(ApiSignatures.DRIVERS)));
        // It was public only for Spark's cluster manager, whose jar has its own copy of the driver.
        released.remove("io/moorage/driver/RightsQuery.class");

        assertThat(incompatibilities(jar("released", released), jar("current", current)))
                .as("Changes that break released frameworks; see docs/operate/upgrades.md")
                .isEmpty();
    }

    @Test
    void shouldDetectARenamedSpiMethod() throws IOException {
        var released = Objects.requireNonNull(
                Archives.read(Release.last().fixture(ApiSignatures.API)).get(SCHEDULER));
        var renamed = ApiSignatures.edit(
                released, type -> type.getMethods().getFirst().setName("renamed"));

        assertThat(incompatibilities(jar("old", Map.of(SCHEDULER, released)), jar("new", Map.of(SCHEDULER, renamed))))
                .contains("REMOVED METHOD", "renamed(");
    }

    private Path jar(String name, Map<String, byte[]> classes) throws IOException {
        var jar = directory.resolve(name + ".jar");
        Archives.write(jar, new TreeMap<>(classes));
        return jar;
    }

    /** Includes source incompatibilities: a new abstract method links, but fails when it is called on an old plugin. */
    private static String incompatibilities(Path released, Path current) {
        var options = new JarArchiveComparatorOptions();
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(List.of(released.toString()));
        options.setNewClassPath(List.of(current.toString()));
        options.setNoAnnotations(true);
        options.getIgnoreMissingClasses()
                .setIgnoreMissingClassRegularExpression(
                        List.of(Pattern.compile("(org[.]apache|scala|(javax|jakarta)[.]servlet)[.].*")));
        // Compatible by JLS 13.5, like a new default method: every released implementation overrides the method.
        options.addOverrideCompatibilityChange(new JarArchiveComparatorOptions.OverrideCompatibilityChange(
                JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT, true, true, JApiSemanticVersionLevel.MINOR));
        var classes = new JarArchiveComparator(options)
                .compare(
                        new JApiCmpArchive(released.toFile(), "released"),
                        new JApiCmpArchive(current.toFile(), "current"));
        assertThat(classes).isNotEmpty();
        classes.removeIf(type -> type.isBinaryCompatible() && type.isSourceCompatible());
        var report = Options.newDefault();
        report.setOutputOnlyModifications(true);
        return classes.isEmpty() ? "" : new StdoutOutputGenerator(report, classes).generate();
    }
}
