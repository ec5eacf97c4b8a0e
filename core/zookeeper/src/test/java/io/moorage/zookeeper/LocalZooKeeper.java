package io.moorage.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.testing.Ports;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/** A real ZooKeeper server on loopback. */
public final class LocalZooKeeper implements AutoCloseable {
    /** In the form that a Mesos 1.11 master writes. */
    public static final String MESOS_NODE = """
            {"address":{"hostname":"127.0.0.1","ip":"127.0.0.1","port":1},"capabilities":[{"type":"AGENT_UPDATE"}],\
            "hostname":"127.0.0.1","id":"6f0c1f0e-3f0b-4b53-9a55-0d5f4f6a8c11","ip":16777343,\
            "pid":"master@127.0.0.1:1","port":1,"version":"1.11.0"}""";

    private static final String PATH = "/site/mesos";
    private static final int TICK_MILLIS = 100;

    private final int port = Ports.free();
    private final Path parent;
    private Path data;
    private ZooKeeperServer server;
    private ServerCnxnFactory connections;

    public LocalZooKeeper(Path directory) throws Exception {
        System.setProperty("zookeeper.forceSync", "no");
        System.setProperty("zookeeper.preAllocSize", "64");
        parent = directory;
        deleteData();
        start();
    }

    /** Returns the content of a Moorage master's node. */
    public static String node(String cluster, long term, boolean tls, int port) {
        return "{\"id\":\"%s\",\"hostname\":\"127.0.0.1\",\"port\":%d}"
                .formatted(PublishedMaster.id(cluster, term, tls), port);
    }

    public String address() {
        return "zk://127.0.0.1:" + port + PATH;
    }

    public String address(String credentials) {
        return address().replace("//", "//" + credentials + "@");
    }

    public void start() throws Exception {
        server = new ZooKeeperServer(data.toFile(), data.toFile(), TICK_MILLIS);
        server.setMaxSessionTimeout(60_000);
        connections = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        connections.startup(server);
    }

    /** Makes the next start an empty one. */
    public void deleteData() throws Exception {
        data = Files.createTempDirectory(parent, "zookeeper");
    }

    /** Creates a node as a master does. It remains until the result is closed. */
    public AutoCloseable contend(String content) throws Exception {
        var session = new ZooKeeperSession(ZooKeeperAddress.parse(address()), Duration.ofMinutes(1), () -> {});
        session.list();
        session.create(content);
        return session;
    }

    public List<String> names() {
        try {
            return server.getZKDatabase().getChildren(PATH, null, null).stream()
                    .sorted()
                    .toList();
        } catch (KeeperException.NoNodeException e) {
            return List.of();
        }
    }

    /** Returns the contents of the nodes, lowest sequence number first. */
    public List<String> contents() {
        return names().stream()
                .map(name -> server.getZKDatabase().getNode(PATH + "/" + name))
                .filter(node -> node != null)
                .map(node -> new String(node.getData(), UTF_8))
                .toList();
    }

    List<ACL> acl(String suffix) throws Exception {
        return server.getZKDatabase().getACL(PATH + suffix, new Stat());
    }

    void expireSessions() {
        List.copyOf(server.getZKDatabase().getSessions()).forEach(server::expire);
    }

    public void stop() throws Exception {
        connections.shutdown();
        server.getZKDatabase().close();
    }

    @Override
    public void close() throws Exception {
        stop();
    }
}
