package io.moorage.compatibility;

import io.moorage.api.TaskInfo;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.json.JsonText;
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
import javassist.bytecode.AccessFlag;
import javassist.bytecode.ClassFile;

/** The classes that plugins compile against, without method bodies or private members. */
final class ApiSignatures {
    static final Path RELEASED = Release.FIXTURES.resolve("api-signatures.jar");

    private static final List<Class<?>> ONE_PER_MODULE = List.of(TaskInfo.class, JsonText.class, SchedulerHost.class);
    private static final Set<String> KEPT = Set.of("Signature", "Exceptions", "InnerClasses", "AnnotationDefault");

    private ApiSignatures() {}

    /** The class files of the version on the class path. */
    static SortedMap<String, byte[]> read() throws Exception {
        var classes = new TreeMap<String, byte[]>();
        for (var member : ONE_PER_MODULE) {
            var module = Path.of(
                    member.getProtectionDomain().getCodeSource().getLocation().toURI());
            for (var file : Archives.read(module).entrySet()) {
                if (file.getKey().endsWith(".class")) {
                    classes.put(file.getKey(), edit(file.getValue(), ApiSignatures::strip));
                }
            }
        }
        return classes;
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
