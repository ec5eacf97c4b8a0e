package io.moorage.testkit.cluster;

import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds scheduler plugins on the class path, through the index that {@code @Extension} writes. */
final class ClassPathPlugins {
    private ClassPathPlugins() {}

    /** Returns the plugins that serve the kinds, with their default settings. */
    static List<SchedulerFactory> serving(List<String> kinds, ClassLoader loader) {
        var factories = loader.resources("META-INF/extensions.idx")
                .flatMap(ClassPathPlugins::classNames)
                .distinct()
                .flatMap(name -> ReflectionSupport.tryToLoadClass(name, loader).toOptional().stream())
                .filter(SchedulerFactory.class::isAssignableFrom)
                .map(type -> (SchedulerFactory) ReflectionSupport.newInstance(type))
                .toList();
        var serving = kinds.stream()
                .map(kind -> factories.stream()
                        .filter(factory -> factory.describe().kinds().contains(kind))
                        .findFirst()
                        .orElseThrow(() -> new ExtensionConfigurationException(
                                "No plugin on the class path serves the kind '%s'. Add its artifact with the scope 'test'."
                                        .formatted(kind))))
                .distinct()
                .toList();
        Settings.apply(serving, Map.of());
        return serving;
    }

    private static Stream<String> classNames(URL index) {
        try (var in = index.openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
