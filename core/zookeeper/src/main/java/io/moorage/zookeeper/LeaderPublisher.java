package io.moorage.zookeeper;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a master's node in ZooKeeper for as long as the master leads. Thread-safe; only {@link #close} waits. */
public final class LeaderPublisher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderPublisher.class);

    /** Creates the JSON of a {@code MasterInfo} whose ID is a {@link PublishedMaster#id}. It may block. */
    public interface Content {
        String json() throws IOException;
    }

    private final ZooKeeperAddress address;
    private final PathWatch watch;
    private volatile Optional<Content> content = Optional.empty();
    private volatile Optional<String> problem = Optional.empty();
    private boolean published;

    public LeaderPublisher(ZooKeeperAddress address, Duration sessionTimeout) {
        this.address = address;
        watch = new PathWatch(address, sessionTimeout, this::update, this::failed);
    }

    /** Connects in the background. A standby also stays connected, so that it can publish at once. */
    public LeaderPublisher start() {
        watch.start();
        return this;
    }

    public void publish(Content leader) {
        content = Optional.of(leader);
        watch.wake();
    }

    public void withdraw() {
        content = Optional.empty();
        watch.wake();
    }

    /** Returns why clients cannot find this master now, or will not find the next leader. */
    public Optional<String> problem() {
        return problem;
    }

    private void update(ZooKeeperSession session) throws IOException, InterruptedException {
        Optional<Content> wanted = content;
        String json = wanted.isPresent() ? wanted.get().json() : "";
        Optional<PublishedMaster> leader = PublishedMaster.parse(json);
        if (wanted.isPresent() && !leader.isPresent()) {
            throw new IOException("the master's hostname is not valid");
        }
        PublicationPlan plan = new PublicationPlan(session.list(), leader);
        // Each write triggers the watch, so another update checks the result.
        if (plan.create) {
            session.create(json);
        }
        for (MasterNode node : plan.delete) {
            session.delete(node);
        }
        if (plan.published != published) {
            published = plan.published;
            LOG.info(
                    "This master is {} in '{}'.",
                    published ? "published as the leader" : "no longer published",
                    address);
        }
        report(plan.foreign.map(this::conflict));
    }

    private String conflict(MasterNode node) {
        return published
                ? "Clients of '" + address + "' will move to " + node.describe()
                        + " at the next failover. Stop that master, or give it another path."
                : "Cannot publish the leader in '" + address + "': " + node.describe()
                        + " holds the path. Stop all masters of that cluster; the leader is then published.";
    }

    private void failed(String cause) {
        published = false;
        report(Optional.of("Cannot publish the leader in '" + address + "': " + cause
                + ". Check --zk and ZooKeeper. Only clients that look up the leader there are affected."));
    }

    private void report(Optional<String> current) {
        if (!current.equals(problem)) {
            current.ifPresent(message -> LOG.warn("{}", message));
            problem = current;
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
