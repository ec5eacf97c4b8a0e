package io.moorage.hosting;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides each time zone of the Java runtime a second time, as {@code Host/NAME}, with the rules of the host's tzdata.
 * The runtime's own rules date from its build and cannot be replaced. They apply where the host has no usable file.
 */
public final class HostTimeZones extends ZoneRulesProvider {
    private static final Logger LOG = LoggerFactory.getLogger(HostTimeZones.class);
    private static final String PREFIX = "Host/";
    private static final long RECHECK_NANOS = 10_000_000_000L;

    private final Path directory;
    private final LongSupplier nanos;
    private final Map<String, Loaded> loaded = new ConcurrentHashMap<>();

    private record Loaded(ZoneRules rules, String fileVersion, long checkedNanos) {}

    HostTimeZones(Path directory, LongSupplier nanos) {
        this.directory = directory;
        this.nanos = nanos;
    }

    /** Call once, before a plugin starts. */
    public static void install() {
        registerProvider(new HostTimeZones(
                Path.of(System.getenv().getOrDefault("TZDIR", "/usr/share/zoneinfo")), System::nanoTime));
    }

    @Override
    protected Set<String> provideZoneIds() {
        return getAvailableZoneIds().stream().map(name -> PREFIX + name).collect(Collectors.toSet());
    }

    /** Declines caching, so that a running process follows an update of tzdata. */
    @Override
    protected @Nullable ZoneRules provideRules(String zoneId, boolean forCaching) {
        return forCaching ? null : rules(zoneId.substring(PREFIX.length()));
    }

    @Override
    protected NavigableMap<String, ZoneRules> provideVersions(String zoneId) {
        return new TreeMap<>(Map.of("host", rules(zoneId.substring(PREFIX.length()))));
    }

    ZoneRules rules(String name) {
        var known = loaded.get(name);
        long now = nanos.getAsLong();
        if (known != null && now - known.checkedNanos() < RECHECK_NANOS) {
            return known.rules();
        }
        var file = directory.resolve(name).toFile();
        var version = file.lastModified() + " " + file.length();
        var rules = known != null && known.fileVersion().equals(version) ? known.rules() : read(name);
        loaded.put(name, new Loaded(rules, version, now));
        return rules;
    }

    private ZoneRules read(String name) {
        var file = directory.resolve(name);
        try {
            if (Files.isRegularFile(file)) {
                return ZoneFile.parse(Files.readAllBytes(file));
            }
        } catch (IOException e) {
            LOG.warn("Cannot read time zone '{}': {}. Using the rules of the Java runtime.", file, e.getMessage());
        }
        return ZoneId.of(name).getRules();
    }
}
