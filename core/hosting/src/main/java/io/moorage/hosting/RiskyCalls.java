package io.moorage.hosting;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds calls in a plugin's classes that exit the process, start another or load native code, before any of the code runs. It keeps
 * out mistakes and habits, not malice: reflection is not seen.
 */
final class RiskyCalls {
    private static final Map<String, Set<String>> RISKY = Map.of(
            "java/lang/System", Set.of("exit", "load", "loadLibrary"),
            "java/lang/Runtime", Set.of("exit", "halt", "exec", "load", "loadLibrary"),
            "java/lang/ProcessBuilder", Set.of("start", "startPipeline"));

    private RiskyCalls() {}

    /** Describes the first such call in the classes and jars of an unpacked zip. */
    static Optional<String> in(Path folder) throws IOException, PluginRefusedException {
        var found = new ArrayList<String>();
        ClassScan.visit(folder, ClassScan.JAR_BYTES_MAX, (path, type) -> {
            for (var call : type.references()) {
                var owner = call.owner();
                var method = call.member().name();
                if (found.isEmpty() && RISKY.getOrDefault(owner, Set.of()).contains(method)) {
                    found.add("'%s' calls %s.%s".formatted(path, owner.substring(owner.lastIndexOf('/') + 1), method));
                }
            }
        });
        return found.stream().findFirst();
    }
}
