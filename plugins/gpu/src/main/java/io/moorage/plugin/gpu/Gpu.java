package io.moorage.plugin.gpu;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A GPU as NVIDIA's kernel driver describes it.
 *
 * @param address the PCI address, which identifies the GPU even while its UUID is unknown
 * @param problem why tasks cannot use the GPU; the UUID and the device are meaningful only without one
 */
record Gpu(String address, String uuid, Path device, Optional<String> problem) {
    /** Lists the GPUs by address. A host without the driver has none. */
    static List<Gpu> scan(Path driver, Path devices) {
        try (var entries = Files.list(driver.resolve("gpus"))) {
            return entries.sorted().map(entry -> read(entry, devices)).toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the GPUs in '%s': %s.".formatted(driver, e), e);
        }
    }

    private static Gpu read(Path entry, Path devices) {
        var address = String.valueOf(entry.getFileName());
        try {
            return parse(address, Files.readString(entry.resolve("information"), StandardCharsets.ISO_8859_1), devices);
        } catch (IOException e) {
            return new Gpu(address, "", devices, Optional.of("cannot read the driver's information: " + e));
        }
    }

    static Gpu parse(String address, String information, Path devices) {
        var uuid = field(information, "GPU UUID", "GPU-[-0-9a-f]+");
        var minor = field(information, "Device Minor", "[0-9]+");
        var device = devices.resolve("nvidia" + minor);
        Optional<String> problem = Optional.empty();
        if (!field(information, "GPU Excluded", "Yes").isEmpty()) {
            problem = Optional.of("excluded by the driver");
        } else if (minor.isEmpty()) {
            problem = Optional.of("the driver reports no device number; upgrade the driver");
        } else if (uuid.isEmpty() || !Files.exists(device)) {
            problem = Optional.of("'%s' is missing or not initialized; start nvidia-persistenced".formatted(device));
        }
        return new Gpu(address, uuid, device, problem);
    }

    private static String field(String information, String name, String value) {
        var line = Pattern.compile("(?m)^" + name + ":\\h*(" + value + ")\\h*$").matcher(information);
        return line.find() ? line.group(1) : "";
    }
}
