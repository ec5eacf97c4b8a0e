package io.moorage.driver;

import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The loop that finds the leading master, reads its events, and subscribes again when the stream breaks. */
final class Subscriber implements Runnable {
    private static final Logger LOG = Logger.getLogger(Subscriber.class.getName());
    private static final int REDIRECTS_MAX = 5;
    private static final long BACKOFF_MILLIS_MIN = 50;
    private static final long BACKOFF_MILLIS_MAX = 2_000;

    private final Session session;
    private final MasterSource masters;
    private final Function<URI, Subscription> subscriptions;
    private final Map<URI, String> loggedProblems = new HashMap<>();
    private volatile @Nullable Subscription current;
    private long backoffMillis = BACKOFF_MILLIS_MIN;

    Subscriber(Session session, MasterSource masters, Function<URI, Subscription> subscriptions) {
        this.session = session;
        this.masters = masters;
        this.subscriptions = subscriptions;
    }

    @Override
    public void run() {
        try (MasterSource source = masters) {
            source.start(this::leave);
            while (session.isRunning()) {
                tryMasters();
                Thread.sleep(ThreadLocalRandom.current().nextLong(backoffMillis / 2, backoffMillis));
                backoffMillis = Math.min(2 * backoffMillis, BACKOFF_MILLIS_MAX);
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            LOG.log(Level.SEVERE, "The scheduler driver failed.", e);
            session.fail("The scheduler driver failed: " + e);
        }
    }

    private void tryMasters() {
        List<URI> endpoints = masters.endpoints();
        for (URI endpoint : endpoints) {
            // A newly published leader comes before the rest of an outdated list.
            if (endpoints.equals(masters.endpoints())) {
                tryMaster(endpoint);
            }
        }
    }

    /** A replaced leader may hang with its connections open, and missed heartbeats take over a minute to notice. */
    private void leave(URI replaced) {
        Subscription subscription = current;
        if (subscription != null && subscription.endpoint().equals(replaced)) {
            subscription.close();
        }
    }

    private void tryMaster(URI master) {
        try {
            subscribe(master, REDIRECTS_MAX);
        } catch (IOException e) {
            String problem = e.toString();
            if (session.isRunning() && !problem.equals(loggedProblems.put(master, problem))) {
                LOG.warning("No connection to master '" + master + "'; retrying. Cause: " + problem);
            }
        }
        session.disconnected();
    }

    private void subscribe(URI master, int redirectsLeft) throws IOException {
        URI leader;
        try (Subscription subscription = subscriptions.apply(master)) {
            current = subscription;
            Optional<byte[]> call = session.subscribing(subscription);
            if (!call.isPresent()) {
                return;
            }
            Response response = subscription.open(call.get());
            int status = response.status();
            if (status == 200) {
                readEvents(subscription, response);
                return;
            } else if (status == 400 || status == 401 || status == 403) {
                session.fail("Cannot subscribe to master '" + master.getAuthority() + "': " + response.describe()
                        + (status == 401 ? " (check the framework's principal and secret)" : ""));
                return;
            } else if (status != 307 || redirectsLeft == 0) {
                throw new IOException(response.describe());
            }
            leader = MasterAddresses.redirect(master, response.header("Location"));
        }
        subscribe(leader, redirectsLeft - 1);
    }

    private void readEvents(Subscription subscription, Response response) throws IOException {
        backoffMillis = BACKOFF_MILLIS_MIN;
        loggedProblems.clear();
        while (true) {
            byte[] event = response.nextRecord();
            try {
                Events.dispatch(new ProtoFields(event), subscription, session);
            } catch (IOException | IllegalArgumentException e) {
                LOG.warning("Dropping an event that cannot be parsed: " + e);
            }
            session.awaitCallbacks();
        }
    }
}
