package io.moorage.driver;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.mesos.Protos.Credential;

/** The request for a credential's rights. It is public only for Spark's cluster manager, and is not part of libmesos. */
public final class RightsQuery {
    static final String PATH = "/moorage/v1/access/rights";

    private static final long PAUSE_MILLIS = 250;

    private RightsQuery() {}

    /**
     * Returns the JSON response, or nothing if the masters reject the request.
     *
     * @param master the masters' addresses, as for a scheduler driver
     * @throws IOException if no master decides within the timeout
     */
    public static Optional<String> fetch(String master, Credential credential, Duration timeout)
            throws IOException, InterruptedException {
        Map<String, String> environment = System.getenv();
        try (MasterSource masters = MasterAddresses.source(master, true, environment)) {
            masters.start(replaced -> {});
            return fetch(masters, credential, timeout, environment);
        }
    }

    private static Optional<String> fetch(
            MasterSource masters, Credential credential, Duration timeout, Map<String, String> environment)
            throws IOException, InterruptedException {
        Map<String, String> headers = Collections.singletonMap("Authorization", Subscription.authorization(credential));
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            boolean rejected = false;
            List<URI> endpoints = masters.endpoints();
            IOException problem = endpoints.isEmpty() ? new IOException("ZooKeeper names no usable master.") : null;
            for (URI endpoint : endpoints) {
                try (HttpConnection connection = new HttpConnection(endpoint)) {
                    connection.connect(environment);
                    Response response = connection.get(PATH, headers);
                    if (response.status() == 200) {
                        return Optional.of(response.text());
                    } else if (response.status() >= 500 || response.status() == 429) {
                        throw new IOException(response.describe());
                    }
                    // During an upgrade, another master may have the route.
                    // A master that is cut off may not know a new token, so a 401 counts only if all masters respond.
                    rejected |= response.status() != 401;
                } catch (IOException e) {
                    problem = e;
                }
            }
            if (rejected || problem == null) {
                return Optional.empty();
            } else if (System.nanoTime() - deadline >= 0) {
                throw new IOException("No response within " + timeout.toMillis() / 1000 + " s: " + problem, problem);
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }
}
