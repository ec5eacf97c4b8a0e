package io.moorage.agent.runtime.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import io.moorage.api.DockerOptions;
import io.moorage.api.ImageSettings;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Keeps a container with {@link ImageSettings#internal} from opening connections. The names of services still work,
 * because they lead to the container's loopback interface. Blocks.
 *
 * <p>A container's command starts before the agent can enter its network. The rules are therefore the host's, and recognize
 * the container by the prefix of its MAC address. They are the same for all agents and containers, and are never removed.
 * Frames between containers need a rule of their own, because they pass the IP rules only with {@code br_netfilter}.
 */
final class InternalNetwork {
    private static final String PREFIX = "6e:6f:6f";
    private static final String MARKED = "ether saddr & ff:ff:ff:00:00:00 == %s:00:00:00".formatted(PREFIX);
    private static final int TIMEOUT_SECONDS = 30;

    private static final String RULES =
            """
            add table inet moorage_internal
            delete table inet moorage_internal
            table inet moorage_internal {
                chain input {
                    type filter hook input priority -10
                    %1$s
                }
                chain forward {
                    type filter hook forward priority -10
                    %1$s
                }
            }
            add table bridge moorage_internal
            delete table bridge moorage_internal
            table bridge moorage_internal {
                chain forward {
                    type filter hook forward priority -10
                    %2$s drop
                }
            }
            """.formatted("ct direction original meta iifkind \"bridge\" %s reject".formatted(MARKED), MARKED);

    private InternalNetwork() {}

    /** Call it before the container's network exists. Throws {@link IllegalArgumentException} if the network would be open. */
    static void prepare(DockerEngine engine, ContainerConfig container) {
        if (!isRequested(container)) {
            return;
        }
        var parameters = container.task().container().orElseThrow().parameters();
        if (!ContainerCreation.networkMode(container).equals("bridge")
                || !container.networks().isEmpty()
                || DockerOptions.value(parameters, "mac-address").isPresent()) {
            throw failure("it works only on the bridge, and without 'mac-address'");
        } else if (!engine.local()) {
            throw failure("Docker runs on another host");
        }
        try {
            load();
        } catch (IOException e) {
            throw failure("the agent needs root and the package nftables (%s)".formatted(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("the agent is stopping");
        }
    }

    /** Marks the container that owns the network. */
    static void describe(ContainerConfig container, HostConfig host, CreateContainerCmd create) {
        if (isRequested(container)) {
            var rest = new byte[3];
            ThreadLocalRandom.current().nextBytes(rest);
            create.withMacAddress(PREFIX + ":" + HexFormat.ofDelimiter(":").formatHex(rest));
            // Docker's resolver would forward queries from the host's network if the host's name server is on loopback.
            host.withDns("127.0.0.1");
        }
    }

    /** Takes away raw sockets, with which a container could send from another MAC address. Call it after Docker's parameters. */
    static void restrict(ContainerConfig container, HostConfig host) {
        if (isRequested(container)) {
            host.withCapDrop(Stream.concat(
                            Stream.ofNullable(host.getCapDrop()).flatMap(Stream::of), Stream.of(Capability.NET_RAW))
                    .distinct()
                    .toArray(Capability[]::new));
        }
    }

    private static boolean isRequested(ContainerConfig container) {
        return container.settings().image().internal();
    }

    /** Runs at every launch, because an operator may have flushed the host's rules. */
    private static void load() throws IOException, InterruptedException {
        var process = new ProcessBuilder("nft", RULES).redirectErrorStream(true).start();
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("nft did not finish");
            } else if (process.exitValue() != 0) {
                var output = new String(process.getInputStream().readAllBytes(), UTF_8);
                throw new IOException(
                        "nft failed: " + output.lines().findFirst().orElse("no output"));
            }
        } finally {
            process.destroyForcibly();
        }
    }

    private static IllegalArgumentException failure(String cause) {
        return new IllegalArgumentException("its network cannot be internal, because " + cause);
    }
}
