package io.moorage.master.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Scheduler;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class RemoteFactoryTest {
    /** The master would silently skip, for a plugin in its own process, an interface that the proxy lacks. */
    @Test
    void shouldImplementEveryInterfaceOfAScheduler() throws Exception {
        var api = Path.of(URI.create(Scheduler.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        var interfaces = new ArrayList<Class<?>>();
        try (var jar = Files.isDirectory(api) ? null : FileSystems.newFileSystem(api);
                var files = Files.newDirectoryStream(
                        (jar == null ? api : jar.getPath("/")).resolve("io/moorage/api/scheduler"), "*.class")) {
            for (var file : files) {
                var name = file.getFileName().toString().replace(".class", "");
                var type = Class.forName(Scheduler.class.getPackageName() + "." + name);
                if (type.isInterface() && Scheduler.class.isAssignableFrom(type)) {
                    interfaces.add(type);
                }
            }
        }

        assertThat(interfaces)
                .hasSizeGreaterThanOrEqualTo(3)
                .allMatch(type -> type.isAssignableFrom(RemoteFactory.RemoteScheduler.class));
    }
}
