package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.apache.mesos.Protos.Credential;
import org.jspecify.annotations.Nullable;

/** One event stream and the calls that belong to it. One thread reads, another sends, and any thread may close. */
final class Subscription implements Closeable {
    private static final Logger LOG = Logger.getLogger(Subscription.class.getName());
    private static final int MISSED_HEARTBEATS_MAX = 5;
    private static final long BUSY_PAUSE_MILLIS = 250;

    /** A server may close an idle connection just as a call is sent, and a call cannot safely be repeated. */
    private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final URI endpoint;
    private final Map<String, String> environment;
    private final Map<String, String> headers = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final HttpConnection events;
    private volatile HttpConnection calls;
    private long reusableUntilNanos = System.nanoTime();

    Subscription(URI endpoint, @Nullable Credential credential, Map<String, String> environment) {
        this.endpoint = endpoint;
        this.environment = environment;
        events = new HttpConnection(endpoint);
        calls = new HttpConnection(endpoint);
        if (credential != null) {
            headers.put("Authorization", authorization(credential));
        }
    }

    static String authorization(Credential credential) {
        // The secret's accessor has different types in different Mesos versions.
        String secret = new String(new ProtoFields(credential.toByteArray()).bytes(2), UTF_8);
        byte[] login = (credential.getPrincipal() + ":" + secret).getBytes(UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(login);
    }

    URI endpoint() {
        return endpoint;
    }

    Response open(byte[] subscribe) throws IOException {
        events.connect(environment);
        Response response = events.post(headers, subscribe);
        headers.put("Mesos-Stream-Id", response.header("Mesos-Stream-Id"));
        return response;
    }

    /** Makes reads fail once the master is silent for too long. Zero means that it sends no heartbeats. */
    void expectHeartbeats(double intervalSeconds) throws IOException {
        events.readTimeout((int) (intervalSeconds * 1000 * MISSED_HEARTBEATS_MAX));
    }

    /**
     * Sends a call, repeating it while the master is busy. A broken connection closes the subscription.
     *
     * @param onInvalid receives the master's message if it rejects the call as invalid
     * @return false if the call certainly had no effect
     */
    boolean send(byte[] call, Consumer<String> onInvalid) {
        boolean inFlight = false;
        try {
            for (long pause = 0; !closed.await(pause, TimeUnit.MILLISECONDS); pause = BUSY_PAUSE_MILLIS) {
                connectIfIdle();
                inFlight = true;
                Response response = calls.post(headers, call);
                String description = response.describe();
                boolean reusable = !response.header("Connection").equalsIgnoreCase("close");
                reusableUntilNanos = System.nanoTime() + (reusable ? IDLE_NANOS_MAX : 0);
                int status = response.status();
                // Only a proxy or an internal error leaves the outcome unknown.
                inFlight = status >= 500 && status != 503;
                if (status < 300) {
                    return true;
                } else if (status == 400 || status == 403 || status == 413) {
                    onInvalid.accept(description);
                    return false;
                } else if (status != 503) {
                    throw new IOException(description);
                }
            }
        } catch (IOException | InterruptedException e) {
            // After a TEARDOWN, the stream can close before the response arrives.
            if (closed.getCount() > 0) {
                LOG.warning("Cannot send a call to master '" + endpoint.getAuthority() + "': " + e);
            }
        }
        close();
        return inFlight;
    }

    private void connectIfIdle() throws IOException {
        if (System.nanoTime() - reusableUntilNanos >= 0) {
            calls.close();
            calls = new HttpConnection(endpoint);
            calls.connect(environment);
        }
    }

    @Override
    public void close() {
        closed.countDown();
        events.close();
        calls.close();
    }

    /** Authenticates as an executor. */
    void bearerToken(String token) {
        headers.put("Authorization", "Bearer " + token);
    }
}
