package io.moorage.hosting;

import io.moorage.hosting.ClassFile.Member;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks that the plugin API has every class, method and field that a zip uses. The JVM would notice a missing one only at its first
 * use. Loads no class.
 */
public final class ApiLinkage {
    private static final int REPORTED_MAX = 10;
    private static final Pattern TYPE = Pattern.compile("(\\[*)(?:L[^;]*?([^/;]+);|([A-Z]))");
    private static final Map<String, String> PRIMITIVES = Map.of(
            "B", "byte", "C", "char", "D", "double", "F", "float", "I", "int", "J", "long", "S", "short", "Z",
            "boolean", "V", "void");

    /** The zip's classes that name the API. Its libraries may be large, and are not kept. */
    private final Map<String, ClassFile> own = new TreeMap<>();

    private final Map<String, Optional<ClassFile>> provided = new HashMap<>();
    private final SortedSet<String> problems = new TreeSet<>();

    private ApiLinkage() {}

    /** Rejects a zip that does not link, and names what is missing. */
    public static void check(PluginZip zip) throws IOException, PluginRefusedException {
        SpiVersions.check(zip.requires());
        var problems = ZipUnpacking.inspect(zip.file(), ApiLinkage::problems);
        if (!problems.isEmpty()) {
            throw new PluginRefusedException(
                    "The plugin does not match version %s of the plugin API: %s%s. Rebuild it against this version of Moorage."
                            .formatted(
                                    SpiVersions.CURRENT,
                                    problems.stream().limit(REPORTED_MAX).collect(Collectors.joining("; ")),
                                    problems.size() > REPORTED_MAX
                                            ? "; and %d more".formatted(problems.size() - REPORTED_MAX)
                                            : ""));
        }
    }

    static SortedSet<String> problems(Path folder) throws IOException, PluginRefusedException {
        var linkage = new ApiLinkage();
        ClassScan.visit(folder, ClassScan.JAR_BYTES_MAX, (path, type) -> {
            // The host's copy of an API class hides that of the zip.
            if (!isApi(type.name()) && type.classes().stream().anyMatch(ApiLinkage::isApi)) {
                linkage.own.putIfAbsent(type.name(), type);
            }
        });
        linkage.own.values().forEach(linkage::checkClass);
        return linkage.problems;
    }

    private void checkClass(ClassFile type) {
        for (var name : type.classes()) {
            if (isApi(name) && find(name).isEmpty()) {
                problems.add("class %s is missing".formatted(name.replace('/', '.')));
            }
        }
        type.references().forEach(this::checkReference);
        if (!Modifier.isAbstract(type.access())) {
            checkImplemented(type);
        }
    }

    private void checkReference(ClassFile.Reference reference) {
        var member = reference.member();
        var ancestry = ancestry(reference.owner());
        var api = ancestry.stream().filter(type -> isApi(type.name())).findFirst();
        var candidates = member.name().equals("<init>") ? ancestry.stream().limit(1) : ancestry.stream();
        if (api.isPresent() && candidates.noneMatch(type -> offers(type, member))) {
            problems.add("%s is missing".formatted(describe(api.get(), member)));
        }
    }

    private static boolean offers(ClassFile type, Member member) {
        var access = type.members().get(member);
        return access != null && (!isApi(type.name()) || Modifier.isPublic(access) || Modifier.isProtected(access));
    }

    private void checkImplemented(ClassFile type) {
        var ancestry = ancestry(type.name());
        for (var api : ancestry) {
            for (var member : api.members().keySet()) {
                if (isApi(api.name()) && ancestry.stream().noneMatch(other -> implemented(other, member))) {
                    problems.add(
                            "%s does not implement %s".formatted(type.name().replace('/', '.'), describe(api, member)));
                }
            }
        }
    }

    private static boolean implemented(ClassFile type, Member member) {
        return !Modifier.isAbstract(type.members().getOrDefault(member, Modifier.ABSTRACT));
    }

    /** Returns a class and all its supertypes; nothing if one is unknown, since that one could have any member. */
    private List<ClassFile> ancestry(String name) {
        var found = new LinkedHashMap<String, ClassFile>();
        var open = new ArrayDeque<>(List.of(name));
        while (!open.isEmpty()) {
            var next = open.remove();
            var type = find(next);
            if (type.isEmpty()) {
                return List.of();
            }
            if (found.putIfAbsent(next, type.get()) == null) {
                open.addAll(type.get().supertypes());
            }
        }
        return List.copyOf(found.values());
    }

    private Optional<ClassFile> find(String name) {
        return PluginClasses.shared(name.replace('/', '.'))
                ? provided.computeIfAbsent(name, ApiLinkage::readProvided)
                : Optional.ofNullable(own.get(name));
    }

    private static Optional<ClassFile> readProvided(String name) {
        try (var in = ApiLinkage.class.getResourceAsStream("/" + name + ".class")) {
            return in == null ? Optional.empty() : Optional.of(ClassFile.parse(in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isApi(String name) {
        return name.startsWith("io/moorage/api/") || name.startsWith("io/moorage/workload/");
    }

    /** Returns text such as {@code method String io.moorage.api.TaskId.value()}. */
    private static String describe(ClassFile owner, Member member) {
        var name = owner.name().replace('/', '.');
        var types = TYPE.matcher(member.descriptor())
                .results()
                .map(type -> (type.group(2) != null ? type.group(2) : PRIMITIVES.getOrDefault(type.group(3), "?"))
                        + "[]".repeat(type.group(1).length()))
                .toList();
        var result = types.isEmpty() ? "?" : types.getLast();
        if (!member.isMethod()) {
            return "field %s %s.%s".formatted(result, name, member.name());
        }
        var parameters = String.join(", ", types.subList(0, Math.max(0, types.size() - 1)));
        return member.name().equals("<init>")
                ? "constructor %s(%s)".formatted(name, parameters)
                : "method %s %s.%s(%s)".formatted(result, name, member.name(), parameters);
    }
}
