package io.moorage.plugin.licenses;

import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.resource.HostFacts;
import io.moorage.api.resource.ResourceType;
import io.moorage.api.resource.ResourceUnit;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.pf4j.Extension;

/** A resource whose units are the license seats in a file, one per line. The agent rereads the file periodically. */
@Extension
public final class Licenses implements ResourceType, Configurable {
    private static final Setting<Path> FILE = Setting.path("file", "the file with one seat name per line");

    private Path file = Path.of("");

    @Override
    public String name() {
        return "licenses";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(FILE);
    }

    @Override
    public void configure(Settings settings) {
        file = settings.get(FILE);
    }

    @Override
    public List<ResourceUnit> units(HostFacts host) {
        try {
            return Files.readAllLines(file).stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .distinct()
                    .map(ResourceUnit::healthy)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read license file '%s': %s.".formatted(file, e), e);
        }
    }

    @Override
    public Preparation bind(Launch launch, List<String> seats) {
        return launch.unchanged().withVariable("LICENSES", String.join(",", seats));
    }
}
