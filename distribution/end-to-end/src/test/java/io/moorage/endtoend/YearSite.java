package io.moorage.endtoend;

import io.moorage.testing.Installations;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What exists before Moorage is set up: empty hosts, Docker on small disks, a registry, an ACME service and a webhook. */
final class YearSite {
    static final int DISK_MB = 300;
    static final String REGISTRY = CabledHosts.MASTER + ":5000";
    static final String WEBHOOK = "http://" + CabledHosts.MASTER + ":9000/";
    private static final List<String> NAMES =
            List.of("master1", "master2", "master3", "node1", "node2", "edge1", "edge2");

    final Path directory;
    final SteppedClock clock;
    final List<TestHost> masters;
    final List<TestHost> agents;
    final List<TestHost> ingresses;
    final TestHost laptop;

    /** The host of everything that is not Moorage. It has the real clock. */
    final TestHost outside;

    private final CabledHosts namespaces;
    private final List<HostDocker> engines = new ArrayList<>();
    private Pebble pebble;
    private MoorProcess webhook;

    YearSite(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Installations.link(directory.resolve("moorage"));
        clock = new SteppedClock(directory.resolve("clock"));
        namespaces = new CabledHosts(NAMES.toArray(String[]::new));
        new FaultNetwork(namespaces.namespacePrefix(), NAMES).heal();
        var hosts = new ArrayList<TestHost>();
        for (var name : NAMES) {
            hosts.add(host(name, name, CabledHosts.address(hosts.size())));
        }
        masters = hosts.subList(0, 3);
        agents = hosts.subList(3, 5);
        ingresses = hosts.subList(5, 7);
        laptop = host("laptop", FaultNetwork.ROUTER, CabledHosts.MASTER);
        outside = host("outside", FaultNetwork.ROUTER, CabledHosts.MASTER).with("LD_PRELOAD", "");
    }

    private TestHost host(String name, String namespace, String address) throws IOException {
        var host = namespaces
                .shell(name, namespace, address, directory)
                .with("MOOR_WATCH", "0s")
                .with(
                        "FILES",
                        Path.of("src/test/resources/year").toAbsolutePath().toString());
        for (var variable : clock.environment().entrySet()) {
            host = host.with(variable.getKey(), variable.getValue());
        }
        Files.writeString(
                directory.resolve(name + ".sh"),
                "exec '%s' - \"$@\"%n".formatted(String.join("' '", host.command("exec \"$@\""))));
        return host;
    }

    void start(Duration acmeLifetime) throws IOException {
        for (var agent : agents) {
            agent.output("""
        truncate -s %dM disk.img; mkfs.ext4 -q -m 0 -b 4096 disk.img
        mkdir root; mount -o loop disk.img root; mkdir root/docker; ln -s root/docker docker
        """.formatted(DISK_MB));
            engines.add(new HostDocker(
                    agent.with("LD_PRELOAD", ""),
                    "{\"storage-driver\": \"overlay2\", \"insecure-registries\": [\"%s\"]}".formatted(REGISTRY)));
        }
        Files.writeString(
                outside.home().resolve("registry.yml"),
                "{version: 0.1, storage: {filesystem: {rootdirectory: images}}, http: {addr: '%s'}}"
                        .formatted(REGISTRY));
        outside.start("registry", "docker-registry serve registry.yml");
        webhook = outside.start("webhook", "python3 $FILES/webhook.py %s 9000".formatted(outside.address()));
        pebble = new Pebble(
                List.of("nsenter", "--net=" + outside.namespace()),
                directory.resolve("pebble"),
                outside.address(),
                new InetSocketAddress(ingresses.getFirst().address(), 80),
                acmeLifetime);
        engines.forEach(HostDocker::awaitReady);
    }

    Pebble pebble() {
        return pebble;
    }

    Path store() {
        return directory.resolve("store");
    }

    /** Returns {@code EVENT TYPE TITLE - MESSAGE}, a tab and the ID for each alert that the webhook has received. */
    List<String> alerts() {
        return webhook.output().lines().toList();
    }

    /** Stops every process and task, also after a failed start. The logs stay. */
    void stop() throws IOException, InterruptedException {
        Keepers.endBelow(directory);
        for (var engine : engines) {
            engine.stop();
        }
        namespaces.close();
        clock.close();
        for (var agent : agents) {
            CabledHosts.run("sh", "-c", "! mountpoint -q $0 || umount -l $0", agent.home() + "/root");
        }
    }
}
