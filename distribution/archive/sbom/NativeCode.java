import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Checks that a release's programs and JNI libraries are for the CPU of its Java runtime. */
final class NativeCode {
    private static final int HEADER_BYTES = 20;
    private static final Map<Integer, String> CPUS = Map.of(62, "x86-64", 183, "ARM64");
    private static final Pattern OTHER_SYSTEM = Pattern.compile("(?i)android|musl|bsd|sunos|solaris|aix");

    /** The CPUs that each program or library supports. A library can have one jar for each CPU. */
    private final Map<String, Set<String>> cpusByOwner = new TreeMap<>();

    void addFile(Path file, String location) throws IOException {
        cpuOf(file).ifPresent(cpu -> supportedBy(location).add(cpu));
    }

    void addEntry(Path entry, String jar) throws IOException {
        var name = entry.toString();
        if (name.endsWith(".so") && !OTHER_SYSTEM.matcher(name).find()) {
            addFile(entry, jar.replaceFirst("-linux-\\w+\\.jar$", ".jar"));
        }
    }

    /** A release without a runtime has no CPU, and always passes. */
    void check() {
        for (var target : cpusByOwner.getOrDefault("runtime/bin/java", Set.of())) {
            cpusByOwner.forEach((owner, cpus) -> {
                if (!cpus.contains(target)) {
                    throw new IllegalStateException(
                            "Cannot ship '%s' for %s: its native code is only for %s. Add its build for %s."
                                    .formatted(owner, target, String.join(", ", cpus), target));
                }
            });
        }
    }

    private Set<String> supportedBy(String owner) {
        return cpusByOwner.computeIfAbsent(owner, any -> new TreeSet<>());
    }

    /** Reads the field e_machine of an ELF header. */
    private static Optional<String> cpuOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            var header = in.readNBytes(HEADER_BYTES);
            if (header.length < HEADER_BYTES || header[0] != 0x7f || header[1] != 'E' || header[2] != 'L' || header[3] != 'F') {
                return Optional.empty();
            }
            int machine = Byte.toUnsignedInt(header[18]) | Byte.toUnsignedInt(header[19]) << 8;
            return Optional.of(CPUS.getOrDefault(machine, "ELF machine " + machine));
        }
    }
}
