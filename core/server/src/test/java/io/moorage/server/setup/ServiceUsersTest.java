package io.moorage.server.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.server.setup.host.ServiceUsers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("root")
class ServiceUsersTest {
    @Test
    void shouldHandOverWhatRootRestoredIntoTheUsersDirectory(@TempDir Path data) throws Exception {
        assumeTrue(ServiceUsers.isRoot(), "Only root can change owners.");
        ServiceUsers.giveTo("nobody", data);
        var log =
                Files.createFile(Files.createDirectory(data.resolve("registry")).resolve("log"));

        ServiceUsers.giveTo("nobody", data);

        assertThat(Files.getOwner(log).getName()).isEqualTo("nobody");
    }
}
