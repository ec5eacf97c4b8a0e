package io.moorage.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Internal;
import io.moorage.api.TaskInfo;
import io.moorage.server.plugins.PluginProject;
import io.moorage.workload.operator.Operator;
import io.moorage.workload.spec.SpecReader;
import io.moorage.workload.spec.TaskSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The published jars lack the internal types. Examples use only the stable API, and that API needs nothing else. */
class StableApiTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern TUTORIAL_CLASS = Pattern.compile("(?s)(\\w+)\\.java`:\\s+```java\n(.*?)```");
    private static final List<String> MODULES =
            List.of("core/api", "core/workload", "core/operator", "plugins/plugin-testkit", "core/replay");

    private static final Map<String, String> SCAFFOLDS = new HashMap<>();
    private static PublishedJars published;
    private static ApiModel examplesModel;
    private static ApiModel complete;

    @BeforeAll
    static void analyzeScaffoldsAndExamples(@TempDir Path directory, @TempDir Path build) throws Exception {
        published = new PublishedJars(ROOT, build);
        for (var kind : PluginProject.KINDS) {
            new PluginProject(kind, directory.resolve(kind).resolve("hello")).write();
        }
        SCAFFOLDS.putAll(sources(directory, ".*"));
        var examples = sources(ROOT.resolve("plugins"), "example-[^/]+/src/main/.*");
        assertThat(examples).containsKeys("CrewScheduler", "EverywhereScheduler");
        examples.putAll(SCAFFOLDS);
        sources(ROOT.resolve("examples"), ".*").forEach((name, text) -> {
            if (text.contains("import io.moorage.")) {
                examples.put(name, text);
            }
        });
        examplesModel = new ApiModel(examples, published.classPath());
        complete = new ApiModel(Map.of("Empty", "class Empty {}"));
    }

    @Test
    void shouldUseOnlyTheStableApiInScaffoldsAndExamples() {
        assertUsesOnlyTheStableApi(examplesModel);
    }

    @Test
    void shouldUseOnlyTheStableApiInTutorials() throws IOException {
        var sources = new HashMap<>(Map.of("HelloSchedulerFactory", SCAFFOLDS.get("HelloSchedulerFactory")));
        sources.put("CrewSchedulerFactory", sources.get("HelloSchedulerFactory").replace("Hello", "Crew"));
        for (var tutorial : files(ROOT.resolve("docs/extend"), "your-first-.*")) {
            var text = Files.readString(tutorial);
            var classes = TUTORIAL_CLASS.matcher(text).results().toList();
            assertThat(classes).as("%s", tutorial).isNotEmpty().hasSize(text.split("```java\n", -1).length - 1);
            classes.forEach(found -> sources.put(found.group(1), found.group(2)));
        }

        assertThat(sources).containsEntry("HelloScheduler", SCAFFOLDS.get("HelloScheduler"));
        assertUsesOnlyTheStableApi(new ApiModel(sources, published.classPath()));
    }

    private static void assertUsesOnlyTheStableApi(ApiModel model) {
        assertThat(model.errors()).isEmpty();
        assertThat(model.unstableUses())
                .as("Authors copy this code. What to do: use a stable alternative, or make the type @Stable")
                .isEmpty();
    }

    @Test
    void shouldExposeOnlyStableTypesInStableSignatures() throws IOException {
        var stable = stableElements();

        assertThat(stable).map(Object::toString).contains("io.moorage.workload.kind.KindScheduler");
        assertThat(stable.stream().flatMap(complete::leaks))
                .as("What to do: mark the member @Experimental, or make the exposed type @Stable")
                .isEmpty();
    }

    @Test
    void shouldNotMakeAuthorsImplementAnExperimentalMethod() throws IOException {
        assertThat(stableElements().stream()
                        .filter(TypeElement.class::isInstance)
                        .<Element>flatMap(type -> type.getEnclosedElements().stream())
                        .filter(member -> member instanceof ExecutableElement
                                && member.getModifiers().contains(Modifier.ABSTRACT)
                                && !ApiModel.isStable(member)))
                .as("What to do: give the method a default")
                .isEmpty();
    }

    @Test
    void shouldDeprecateNothing() throws IOException {
        for (var module : MODULES) {
            sources(ROOT.resolve(module + "/src/main/java"), ".*")
                    .forEach((name, text) -> assertThat(text.contains("@Deprecated"))
                            .as(
                                    "%s is deprecated. What to do: delete it, or mark it @Internal if only Moorage needs it",
                                    name)
                            .isFalse());
        }
    }

    @Test
    void shouldPublishEveryTypeButTheInternalOnes() throws Exception {
        assertThat(published.classes("internal")).contains(SpecReader.class).allMatch(PublishedJars::isInternal);
        assertThat(published.api())
                .contains(TaskInfo.class, TaskSpec.class, Operator.class)
                .noneMatch(PublishedJars::isInternal);
        assertThat(published.testKitPom()).containsOnlyOnce("<artifactId>moorage-internal</artifactId>");
    }

    @Test
    void shouldNotCompileAPluginAgainstAnInternalType() throws IOException {
        var sources = Map.of("Bad", "class Bad { io.moorage.workload.spec.SpecReader reader; }");

        assertThat(new ApiModel(sources).errors()).isEmpty();
        assertThat(new ApiModel(sources, published.classPath()).errors())
                .singleElement()
                .asString()
                .contains("cannot find symbol");
    }

    @Test
    void shouldExposeNoInternalTypeInPublishedSignatures() throws Exception {
        var internal = Pattern.compile(published.classes("internal").stream()
                .map(type -> Pattern.quote(type.getName()) + "\\b")
                .collect(Collectors.joining("|")));

        assertThat(published.api().stream().flatMap(PublishedJars::signatures).filter(internal.asPredicate()))
                .as("What to do: mark the method @Internal, or make the exposed type @Experimental")
                .isEmpty();
    }

    @Test
    void shouldNotUseInternalTypesInShippedPlugins() throws IOException {
        var sources = sources(ROOT.resolve("plugins"), "(?!plugin-testkit)[^/]+/src/main/.*");

        assertThat(complete.typesNamedIn(String.join("\n", sources.values())))
                .isNotEmpty()
                .filteredOn(type -> type.getAnnotation(Internal.class) != null)
                .isEmpty();
    }

    @Test
    void shouldOpenTheJavadocWithStableTypesForEachKindOfPlugin() throws IOException {
        var overview = Files.readString(ROOT.resolve("core/api/src/main/javadoc/overview.html"));

        assertThat(PluginProject.KINDS).allMatch(kind -> overview.contains("<code>%s</code>".formatted(kind)));
        assertThat(complete.typesNamedIn(overview).filter(type -> !ApiModel.isStable(type)))
                .map(Object::toString)
                .containsExactly("io.moorage.api.Stable", "io.moorage.api.Experimental");
    }

    @Test
    void shouldDetectUnstableUsesAndSignatures() throws IOException {
        var model = new ApiModel(Map.of("Bad", """
                package demo;
                import io.moorage.api.*;
                import io.moorage.workload.spec.*;
                @Stable
                public class Bad {
                    int constant = SpecLimits.ENV_MAX;
                    Object member(TaskSpec spec) { return spec.options(); }
                    public java.util.List<? extends HealthCheck> leaks() { return null; }
                    @Experimental public HealthCheck marked() { return null; }
                    public record Part(@Experimental HealthCheck check, Role role) {}
                }
                """));

        assertThat(model.errors()).isEmpty();
        assertThat(model.unstableUses())
                .contains(
                        "/Bad.java uses io.moorage.api.HealthCheck",
                        "/Bad.java uses io.moorage.workload.spec.SpecLimits#ENV_MAX",
                        "/Bad.java uses io.moorage.workload.spec.TaskSpec#options()");
        assertThat(model.stableIn("demo").stream().flatMap(model::leaks))
                .containsExactly("demo.Bad#leaks() exposes io.moorage.api.HealthCheck");
    }

    private static List<Element> stableElements() throws IOException {
        var stable = new ArrayList<Element>();
        for (var module : MODULES) {
            var root = ROOT.resolve(module + "/src/main/java");
            for (var info : files(root, ".*/package-info.java")) {
                stable.addAll(complete.stableIn(
                        root.relativize(info.getParent()).toString().replace('/', '.')));
            }
        }
        return stable;
    }

    /** Returns the text of Java files by the name of their class. Equal names are joined. */
    private static Map<String, String> sources(Path directory, String pathPattern) throws IOException {
        var sources = new HashMap<String, String>();
        for (var file : files(directory, pathPattern + "(?<!package-info)\\.java")) {
            sources.merge(file.getFileName().toString().replace(".java", ""), Files.readString(file), String::concat);
        }
        return sources;
    }

    private static List<Path> files(Path directory, String pathPattern) throws IOException {
        var pattern = Pattern.compile(pathPattern).asMatchPredicate();
        try (var paths = Files.walk(directory)) {
            return paths.filter(path -> pattern.test(directory.relativize(path).toString()))
                    .toList();
        }
    }
}
