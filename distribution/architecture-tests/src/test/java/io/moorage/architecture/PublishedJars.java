package io.moorage.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Internal;
import io.moorage.api.TaskInfo;
import io.moorage.workload.operator.Operator;
import io.moorage.workload.spec.TaskSpec;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** The API jars as {@code split-api.sh} publishes them, made from the classes on the class path. */
final class PublishedJars {
    private static final Map<String, Class<?>> MODULES =
            Map.of("api", TaskInfo.class, "workload", TaskSpec.class, "operator", Operator.class);

    private final Path build;
    private final List<String> classPath =
            new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)));

    PublishedJars(Path root, Path build) throws Exception {
        this.build = build;
        var lib = Files.createDirectory(build.resolve("lib"));
        for (var module : MODULES.entrySet()) {
            var classes = Path.of(module.getValue()
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            var jar = file(module.getKey(), "jar");
            Files.createDirectories(jar.getParent());
            pack(classes, lib.resolve(jar.getFileName()));
            classPath.set(classPath.indexOf(classes.toString()), jar.toString());
        }
        var testKit = file("plugin-testkit", "pom");
        Files.createDirectories(testKit.getParent());
        Files.copy(root.resolve("plugins/plugin-testkit/pom.xml"), testKit);

        var script = new ProcessBuilder(
                root.resolve("distribution/launcher/scripts/split-api.sh").toString(), build.toString());
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var process = script.redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static void pack(Path classes, Path jar) throws IOException {
        if (Files.isDirectory(classes)) {
            var tool = ToolProvider.findFirst("jar").orElseThrow();
            assertThat(tool.run(System.out, System.err, "cf", jar.toString(), "-C", classes.toString(), "."))
                    .isZero();
        } else {
            Files.copy(classes, jar);
        }
    }

    /** Returns the class path of this test, with the published jars instead of the complete ones. */
    String classPath() {
        return String.join(File.pathSeparator, classPath);
    }

    String testKitPom() throws IOException {
        return Files.readString(file("plugin-testkit", "pom"));
    }

    List<Class<?>> api() throws Exception {
        var classes = new ArrayList<Class<?>>();
        for (var module : MODULES.keySet()) {
            classes.addAll(classes(module));
        }
        return classes;
    }

    List<Class<?>> classes(String artifact) throws Exception {
        var classes = new ArrayList<Class<?>>();
        try (var jar = new ZipFile(file(artifact, "jar").toFile())) {
            for (var entry : jar.stream()
                    .filter(found -> found.getName().endsWith(".class"))
                    .toList()) {
                var name = entry.getName().replace(".class", "").replace('/', '.');
                classes.add(Class.forName(name, false, getClass().getClassLoader()));
            }
        }
        return classes;
    }

    static boolean isInternal(Class<?> type) {
        return type.getNestHost().isAnnotationPresent(Internal.class);
    }

    /** Returns the supertypes and members that plugins can see, as text with full names. */
    static Stream<String> signatures(Class<?> type) {
        if (!isVisible(type.getModifiers()) || !isVisible(type.getNestHost().getModifiers())) {
            return Stream.empty();
        }
        var supertypes = Stream.<Type>concat(
                        Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .map(supertype -> type.getName() + " extends " + supertype.getTypeName());
        var methods = Stream.<Executable>concat(
                        Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
                .filter(method -> isVisible(method.getModifiers()) && !method.isAnnotationPresent(Internal.class))
                .map(Executable::toGenericString);
        var fields = Stream.of(type.getDeclaredFields())
                .filter(field -> isVisible(field.getModifiers()))
                .map(Field::toGenericString);
        return Stream.of(supertypes, methods, fields).flatMap(Function.identity());
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private Path file(String artifact, String extension) {
        return build.resolve("maven/io/moorage/moorage-%1$s/1/moorage-%1$s-1.%2$s".formatted(artifact, extension));
    }
}
