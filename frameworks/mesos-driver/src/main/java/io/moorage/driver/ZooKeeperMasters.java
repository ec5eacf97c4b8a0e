package io.moorage.driver;

import io.moorage.zookeeper.LeaderDetector;
import io.moorage.zookeeper.PublishedMaster;
import io.moorage.zookeeper.ZooKeeperAddress;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Logger;

/** The published leader, followed by earlier ones, which redirect the driver while ZooKeeper is down. */
final class ZooKeeperMasters implements MasterSource {
    private static final Logger LOG = Logger.getLogger(ZooKeeperMasters.class.getName());
    private static final int MASTERS_MAX = 7;

    private final LeaderDetector detector;
    private final boolean protectsCredential;
    private final List<URI> leaders = new ArrayList<>();
    private boolean tls;
    private Consumer<URI> onReplaced = endpoint -> {};

    /** With {@code protectsCredential}, a master without TLS is not used. */
    ZooKeeperMasters(String address, boolean tls, boolean protectsCredential) throws IOException {
        this.tls = tls;
        this.protectsCredential = protectsCredential;
        try {
            detector = new LeaderDetector(
                    ZooKeeperAddress.parse(address), LeaderDetector.SESSION_TIMEOUT, this::detected, LOG::warning);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public synchronized void start(Consumer<URI> listener) {
        onReplaced = listener;
        detector.start();
    }

    @Override
    public synchronized List<URI> endpoints() {
        return new ArrayList<>(leaders);
    }

    private synchronized void detected(PublishedMaster leader) {
        // A later node cannot turn TLS off.
        tls |= leader.tls();
        if (!tls && protectsCredential) {
            LOG.warning(
                    "Cannot use master '" + leader.authority() + "' from ZooKeeper: it has no TLS, so the credential"
                            + " would be sent in clear text. Set LIBPROCESS_SSL_ENABLED=false to allow that.");
            return;
        }
        try {
            URI endpoint = MasterAddresses.endpoint(leader.authority(), tls);
            leaders.remove(endpoint);
            leaders.forEach(onReplaced);
            leaders.removeIf(earlier -> tls && !MasterAddresses.isTls(earlier));
            leaders.add(0, endpoint);
            leaders.subList(Math.min(leaders.size(), MASTERS_MAX), leaders.size())
                    .clear();
        } catch (IOException e) {
            LOG.warning(e.getMessage());
        }
    }

    @Override
    public void close() {
        detector.close();
    }
}
