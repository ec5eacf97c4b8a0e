package io.moorage.agent.runtime.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VirtualAddressesTest {
    @TempDir
    Path directory;

    @Test
    void shouldKeepAnAddressThroughDeletionAndRestart() throws IOException {
        var file = directory.resolve("addresses");
        var first = VirtualAddresses.load(file).assign(Set.of("db"));

        var other = VirtualAddresses.load(file).assign(Set.of("web"));

        assertThat(other.get("web")).isNotEqualTo(first.get("db"));
        assertThat(VirtualAddresses.load(file).assign(Set.of("db"))).isEqualTo(first);
    }

    @Test
    void shouldReuseAnAddressOnlyWhenNoneIsLeft() throws IOException {
        var addresses = VirtualAddresses.load(directory.resolve("addresses"));
        var names = new HashSet<String>();
        for (int n = 0; n < VirtualAddresses.COUNT; n++) {
            names.add("s" + n);
        }
        var all = addresses.assign(names);
        assertThat(new HashSet<>(all.values()).size()).isEqualTo(VirtualAddresses.COUNT);

        names.add("new");
        assertThat(addresses.assign(names).get("new")).isNull();
        names.remove("s7");
        assertThat(addresses.assign(names).get("new")).isEqualTo(all.get("s7"));
    }

    @Test
    void shouldReserveAnAddressThatJavaCanBindForEveryRandomStart() throws IOException {
        for (int lastByte = 0; lastByte <= 255; lastByte++) {
            var file = Files.writeString(
                    directory.resolve("addresses"),
                    "moorage-virtual-addresses 1\n%d\n1\n1 db\n".formatted(0x7fc8_0400 + lastByte));
            var addresses = VirtualAddresses.load(file);

            assertThat(addresses.assign(Set.of("db")))
                    .containsEntry("db", lastByte == 255 ? "127.200.5.0" : "127.200.4." + (lastByte + 1))
                    .doesNotContainValue(addresses.reserved());
            // Only an IPv4 socket, which the forwarder uses, rejects some addresses.
            try (var socket = ServerSocketChannel.open(StandardProtocolFamily.INET)) {
                socket.bind(new InetSocketAddress(addresses.reserved(), 0));
            }
        }
    }

    @Test
    void shouldStartAgainWithADamagedFile() throws IOException {
        var file = Files.writeString(directory.resolve("addresses"), "moorage-virtual-addresses 1\n12\n");

        assertThat(VirtualAddresses.load(file).assign(Set.of("db")).get("db")).matches("127\\.[12]\\d\\d\\..*");
    }
}
