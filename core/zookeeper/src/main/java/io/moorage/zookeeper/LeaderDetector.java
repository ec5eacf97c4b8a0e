package io.moorage.zookeeper;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Follows the leader that a Moorage cluster publishes. It never reports a Mesos master. Thread-safe. */
public final class LeaderDetector implements AutoCloseable {
    /** The default of Mesos. */
    public static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

    private final ZooKeeperAddress address;
    private final Consumer<PublishedMaster> onLeader;
    private final Consumer<String> onProblem;
    private final PathWatch watch;
    private final CompletableFuture<Void> firstNode = new CompletableFuture<>();
    private volatile Optional<PublishedMaster> last = Optional.empty();
    private volatile String problem;
    private String reported = "";

    /** The callbacks run on the detector's thread, once for each change. */
    public LeaderDetector(
            ZooKeeperAddress address,
            Duration sessionTimeout,
            Consumer<PublishedMaster> onLeader,
            Consumer<String> onProblem) {
        this.address = address;
        this.onLeader = onLeader;
        this.onProblem = onProblem;
        problem = message("no ZooKeeper server responds");
        watch = new PathWatch(address, sessionTimeout, session -> update(session.list()), this::failed);
    }

    /** Connects in the background. */
    public LeaderDetector start() {
        watch.start();
        return this;
    }

    /**
     * Returns the leader that was published last, even if ZooKeeper has been lost since.
     *
     * @throws IOException if none has been published within the timeout, or a Mesos master leads
     */
    public PublishedMaster await(Duration timeout) throws IOException, InterruptedException {
        try {
            firstNode.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException(problem, e);
        }
        return last.orElseThrow(() -> new IOException(problem));
    }

    private void update(List<MasterNode> nodes) {
        if (nodes.isEmpty()) {
            failed("no master is published there, as happens during an election or if the masters lack --zk");
            return;
        }
        MasterNode first = nodes.get(0);
        if (first.master.isPresent()) {
            last = first.master;
            if (isNew(first.master.get().toString())) {
                onLeader.accept(first.master.get());
            }
        } else {
            failed(first.describe() + " holds the path");
        }
        firstNode.complete(null);
    }

    private void failed(String cause) {
        problem = message(cause);
        if (isNew(problem)) {
            onProblem.accept(problem);
        }
    }

    private String message(String cause) {
        return "Cannot find a Moorage master in '" + address + "': " + cause + ".";
    }

    private boolean isNew(String state) {
        boolean changed = !state.equals(reported);
        reported = state;
        return changed;
    }

    @Override
    public void close() {
        watch.close();
    }
}
