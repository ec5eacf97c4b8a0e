package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.TaskInfo;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Operator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AnnotationsAttribute;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ClassFile;
import javassist.bytecode.ParameterAnnotationsAttribute;
import javassist.bytecode.annotation.Annotation;

/** The classes that plugins and frameworks compile against, without method bodies or private members. */
final class ApiSignatures {
    static final String API = "api-signatures.jar";
    static final String DRIVERS = "driver-signatures.jar";

    private static final List<Class<?>> ONE_PER_MODULE =
            List.of(TaskInfo.class, JsonText.class, Operator.class, SchedulerHost.class);
    private static final Set<String> KEPT = Set.of("Signature", "Exceptions", "InnerClasses", "AnnotationDefault");

    private ApiSignatures() {}

    /** The {@code @Stable} classes of the version on the class path, without their {@code @Experimental} members. */
    static SortedMap<String, byte[]> read() throws Exception {
        return read(module -> true);
    }

    /** The same for a release. The class path also has this checkout's modules that the release lacks, and these are left out. */
    static SortedMap<String, byte[]> readInstalled(Path installation) throws Exception {
        var directory = installation.toRealPath();
        return read(module -> module.startsWith(directory));
    }

    private static SortedMap<String, byte[]> read(Predicate<Path> wanted) throws Exception {
        var classes = new TreeMap<String, byte[]>();
        for (var member : ONE_PER_MODULE) {
            var module = Path.of(
                    member.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (!wanted.test(module)) {
                continue;
            }
            for (var file : classFiles(module, "").entrySet()) {
                var name = file.getKey().replace(".class", "").replace('/', '.');
                if (isStable(Class.forName(name, false, member.getClassLoader()))) {
                    classes.put(file.getKey(), edit(file.getValue(), ApiSignatures::stripStable));
                }
            }
        }
        return classes;
    }

    private static boolean isStable(Class<?> type) {
        var outer = type.getDeclaringClass();
        return !type.isAnnotationPresent(Experimental.class)
                && (outer == null ? type.isAnnotationPresent(Stable.class) : isStable(outer));
    }

    private static void stripStable(ClassFile type) {
        type.getFields().removeIf(field -> isExperimental(field.getAttributes()));
        type.getMethods().removeIf(method -> isExperimental(method.getAttributes()));
        strip(type);
    }

    /** The mark of a record component reaches the parameter of the canonical constructor. */
    private static boolean isExperimental(List<AttributeInfo> attributes) {
        return attributes.stream()
                .flatMap(attribute -> switch (attribute) {
                    case AnnotationsAttribute marks -> Stream.of(marks.getAnnotations());
                    case ParameterAnnotationsAttribute marks ->
                        Stream.of(marks.getAnnotations()).flatMap(Stream::of);
                    default -> Stream.<Annotation>empty();
                })
                .anyMatch(mark -> mark.getTypeName().equals(Experimental.class.getName()));
    }

    /** The class files of the two drivers. The Spark jar also contains Mesos' messages, which are left out. */
    static SortedMap<String, byte[]> readDrivers(Path mesos, Path spark) throws IOException {
        var classes = read(mesos, "");
        // The driver's private copies of its libraries are no API.
        classes.keySet().removeIf(name -> name.startsWith("moorage/shaded/"));
        classes.putAll(read(spark, "io/moorage/spark/"));
        return classes;
    }

    private static SortedMap<String, byte[]> read(Path module, String prefix) throws IOException {
        var classes = new TreeMap<String, byte[]>();
        for (var file : classFiles(module, prefix).entrySet()) {
            classes.put(file.getKey(), edit(file.getValue(), ApiSignatures::strip));
        }
        return classes;
    }

    private static SortedMap<String, byte[]> classFiles(Path module, String prefix) throws IOException {
        var files = new TreeMap<>(Archives.read(module));
        files.keySet().removeIf(name -> !name.startsWith(prefix) || !name.endsWith(".class"));
        assertThat(files).as("The classes in %s", module).isNotEmpty();
        return files;
    }

    static byte[] edit(byte[] bytes, Consumer<ClassFile> change) throws IOException {
        var type = new ClassFile(new DataInputStream(new ByteArrayInputStream(bytes)));
        change.accept(type);
        var out = new ByteArrayOutputStream();
        type.write(new DataOutputStream(out));
        return out.toByteArray();
    }

    private static void strip(ClassFile type) {
        type.getFields().removeIf(field -> AccessFlag.isPrivate(field.getAccessFlags()));
        type.getMethods().removeIf(method -> AccessFlag.isPrivate(method.getAccessFlags()));
        type.getMethods()
                .forEach(method -> method.getAttributes().removeIf(attribute -> !KEPT.contains(attribute.getName())));
        type.getAttributes().removeIf(attribute -> !KEPT.contains(attribute.getName()));
        type.compact();
    }
}
