package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Poller;
import io.moorage.discovery.catalog.Registration;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that tells the masters the load of the queues, and the counted requests. */
final class Reporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Reporter.class);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Poller poller = new Poller("reports of requests");
    private final TrafficReports traffic;
    private volatile TrafficReports.@Nullable Sender sender;

    Reporter(TrafficReports traffic) {
        this.traffic = traffic;
    }

    /** The load goes before each report of a backlog, because a request may be waiting for an instance. */
    void start(RequestQueues queues, Registration registration, MasterApi masters) {
        TrafficReports.Sender own = report -> registration.reportTraffic(masters, report);
        sender = own;
        poller.start(PAUSE, () -> {
            traffic.takeIfDue(System.nanoTime());
            queues.report(registration, masters);
            if (traffic.sendNext(own, System.nanoTime())) {
                poller.wake();
            }
        });
    }

    /** Reports at once. Any thread may call it. */
    void wake() {
        poller.wake();
    }

    /** Sends what is left. */
    @Override
    public void close() {
        poller.close();
        var own = sender;
        traffic.take(System.nanoTime());
        try {
            boolean more = true;
            while (own != null && more) {
                more = traffic.sendNext(own, System.nanoTime());
            }
        } catch (IOException e) {
            LOG.warn("Cannot report the last requests. {}", e.getMessage());
        }
    }
}
