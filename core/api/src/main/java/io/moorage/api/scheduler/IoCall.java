package io.moorage.api.scheduler;

import io.moorage.api.Blob;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.format.Compatible;
import io.moorage.api.format.TypeName;
import io.moorage.api.machine.ProviderAccount;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.tenancy.Requester;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A call that streams a response, sends an HTTP request or publishes metrics. The master performs these calls in order,
 * after their batch is committed. Streams, requests and metrics end with the incarnation. A scheduler receives the
 * results by implementing {@link IoListener}. Add a call to a batch as a {@link SchedulerCall.Io}.
 */
@Stable
public sealed interface IoCall {
    /** The size limit of one stream write, and of the body of an outbound request or its response. */
    int BODY_BYTES_MAX = 1024 * 1024;

    /** The limit on the {@link #bytes} of all calls in one batch. */
    int BATCH_BYTES_MAX = 8 * 1024 * 1024;

    /** Returns the approximate size of this call. */
    default long bytes() {
        return switch (this) {
            case OpenStream open -> open.headers().toString().length();
            case WriteStream write ->
                write.data().length() + 16L * write.streams().size();
            case CloseStream close -> 0;
            case ReadUsage read -> 128L * read.tasks().size();
            case AwaitWithdrawal await -> await.toString().length();
            case CallProvider call -> call.toString().length();
            case CallKind call ->
                (long) call.request().body().length() + call.request().path().length();
            case CallApi call ->
                (long) call.request().body().length() + call.request().path().length();
            case CallChild call -> call.message().length();
            case RunInChild run -> run.command().toString().length();
            case SendHttp send ->
                (long) send.body().length()
                        + send.url().length()
                        + send.headers().toString().length();
            case PublishMetrics publish -> 256L * publish.metrics().size();
        };
    }

    private static void requireSize(Blob body) {
        if (body.length() > BODY_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "A body must have at most %d bytes; got %d.".formatted(BODY_BYTES_MAX, body.length()));
        }
    }

    /**
     * Responds with status 200 and keeps the response open. Use it instead of {@link SchedulerCall.Respond}.
     *
     * <p>On a {@code text/event-stream}, the master sends a comment every 15 seconds. Other streams close after 180
     * idle seconds.
     */
    @TypeName("OpenStream")
    record OpenStream(RequestId requestId, Map<String, String> headers) implements IoCall {
        /** The open streams of one plugin. Further clients get status 503. */
        public static final int STREAMS_MAX = 1024;

        /** The unread bytes at which a client is disconnected. */
        public static final int BUFFER_BYTES_MAX = 4 * 1024 * 1024;

        public OpenStream {
            Objects.requireNonNull(requestId);
            headers = Map.copyOf(headers);
        }
    }

    /** Appends the same bytes to each of the streams. Closed streams are skipped. */
    @TypeName("WriteStream")
    record WriteStream(List<RequestId> streams, Blob data) implements IoCall {
        public WriteStream {
            streams = streams.stream().map(Objects::requireNonNull).distinct().toList();
            requireSize(data);
        }
    }

    /** Completes a response after the bytes written so far. */
    @TypeName("CloseStream")
    record CloseStream(RequestId requestId) implements IoCall {
        public CloseStream {
            Objects.requireNonNull(requestId);
        }
    }

    /**
     * Sends a request to a destination that the operator allows. Redirects are not followed. The result is one
     * {@link IoEvent.HttpResponded} or {@link IoEvent.HttpFailed}, unless the incarnation ends first.
     *
     * <p>HTTPS trusts the master's certificate authorities.
     *
     * @param id any text; the result repeats it
     * @param timeout the limit for the whole exchange
     * @param webhook present for a notification, which is a JSON POST whose response has only a status
     */
    @TypeName("SendHttp")
    record SendHttp(
            String id,
            String method,
            String url,
            Map<String, String> headers,
            Blob body,
            Duration timeout,

            @Experimental Optional<WebhookGrant> webhook)
            implements IoCall {

        /** The key of {@link Start#config} whose value lists the plugin's {@code --allow-http} patterns, separated by spaces. */
        public static final String ALLOWED_CONFIG_KEY = "allowed_http";
        /** The unfinished requests of one plugin. */
        public static final int IN_FLIGHT_MAX = 128;

        public static final Duration TIMEOUT_MAX = Duration.ofMinutes(5);
        private static final Duration TIMEOUT = Duration.ofSeconds(30);

        public SendHttp {
            Objects.requireNonNull(id);
            Objects.requireNonNull(method);
            Objects.requireNonNull(url);
            webhook = webhook == null ? Optional.empty() : webhook;
            headers = Map.copyOf(headers);
            requireSize(body);
            if (!timeout.isPositive() || timeout.compareTo(TIMEOUT_MAX) > 0) {
                throw new IllegalArgumentException(
                        "The timeout must be positive and at most %s; got %s.".formatted(TIMEOUT_MAX, timeout));
            }
        }

        /** Creates a request that needs {@code --allow-http}. */
        public SendHttp(
                String id, String method, String url, Map<String, String> headers, Blob body, Duration timeout) {
            this(id, method, url, headers, body, timeout, Optional.empty());
        }

        /** Returns a copy that is sent as a notification. */
        @Experimental
        public SendHttp asWebhook(WebhookGrant grant) {
            return new SendHttp(id, method, url, headers, body, timeout, Optional.of(grant));
        }

        /** Returns a GET request with a timeout of 30 s. */
        public static SendHttp get(String id, String url) {
            return new SendHttp(id, "GET", url, Map.of(), Blob.EMPTY, TIMEOUT);
        }

        /** Returns a POST request with a timeout of 30 s. */
        public static SendHttp postJson(String id, String url, String json) {
            return new SendHttp(id, "POST", url, Map.of("Content-Type", "application/json"), Blob.utf8(json), TIMEOUT);
        }

        /** Omits the URL, headers and body, which may hold credentials. */
        @Override
        public String toString() {
            return "SendHttp[%s %s]".formatted(method, id);
        }
    }

    /**
     * Calls a node provider. The result is one {@link IoEvent.ProviderResponded} or {@link IoEvent.ProviderFailed}, unless the incarnation
     * ends first. The call may still take effect after that. Only bundled plugins and trusted, installed ones may send it.
     *
     * @param id any text; the result repeats it
     */
    @Experimental
    @TypeName("CallProvider")
    record CallProvider(String id, ProviderAccount account, ProviderCall call) implements IoCall {
        /** The unfinished calls of one plugin. Further ones fail as throttled. */
        public static final int IN_FLIGHT_MAX = 64;
    }

    /**
     * Sends a request to a route below {@link SchedulerDescription#WORKLOADS_PATH}, for the request's caller. The master replaces
     * that caller's launch policy with the current one. The result is one {@link IoEvent.HttpResponded} or {@link IoEvent.HttpFailed},
     * unless the incarnation ends first. The request may take effect despite a failure. Only bundled plugins and trusted, installed ones
     * may send it.
     *
     * @param id any text; the result repeats it
     */
    @TypeName("CallKind")
    record CallKind(String id, Request request) implements IoCall {
        /**
         * The header of a request for work that passed the launch policy when the sender stored it. The kind then gets no policy, so a
         * stricter one does not stop the work. The master still checks its launches; see {@link PluginLabels#RUNS_IN}.
         *
         * @since 0.6
         */
        public static final String ADMITTED_HEADER = "x-moor-admitted";

        public CallKind {
            Objects.requireNonNull(id);
            requireSize(request.body());
            if (!request.path().startsWith(SchedulerDescription.WORKLOADS_PATH + "/")) {
                throw new IllegalArgumentException(
                        "The path must be that of a kind; got '%s'.".formatted(request.path()));
            }
        }

        /** Omits the body, which may hold credentials. */
        @Override
        public String toString() {
            return "CallKind[%s %s]".formatted(request.method(), id);
        }
    }

    /**
     * Sends a request to the native API, with the current rights of the request's caller. Operations on the cluster itself, such as
     * those on tokens, agents, quotas and plugins, respond with status 403 unless they only read. A path of a workload kind is served
     * as by {@link CallKind}. The result and the trust that the sender needs are also the same.
     *
     * @param id any text; the result repeats it
     * @since 0.6
     */
    @Experimental(since = "0.6")
    @TypeName("CallApi")
    @Compatible("Only sent by plugins that are built for this call.")
    record CallApi(String id, Request request) implements IoCall {
        /** The prefix of the request's path. */
        public static final String PATH = "/moorage/v1/";

        public CallApi {
            Objects.requireNonNull(id);
            requireSize(request.body());
            var path = request.path();
            if (!path.startsWith(PATH) || (path + "/").contains("/../") || (path + "/").contains("/./")) {
                throw new IllegalArgumentException(
                        "The path must be below '%s', without dot segments; got '%.200s'.".formatted(PATH, path));
            }
        }

        /** Omits the body, which may hold credentials. */
        @Override
        public String toString() {
            return "CallApi[%s %s]".formatted(request.method(), id);
        }
    }

    /**
     * Sends an operator's message about its children to the scheduler of their kind, which serves it only for workloads that the
     * operator owns. Any plugin may send it. The result is as for {@link CallKind}, with status 501 if no plugin serves the kind.
     *
     * @param ownerKind one of the sender's own kinds
     * @param caller the user who submitted the owner
     * @param adds whether it may add to the stored state. Other messages are delivered although that is full.
     * @since 0.6
     */
    @Experimental(since = "0.6")
    @TypeName("CallChild")
    @Compatible("Only sent by plugins that are built for this call.")
    record CallChild(String id, String ownerKind, String kind, Requester caller, Blob message, boolean adds)
            implements IoCall {
        /** The prefix of the path at which the children's scheduler receives it. Their kind and the owner's follow. */
        public static final String PATH = "/moorage/internal/children/";

        public CallChild {
            Objects.requireNonNull(id);
            requireKinds(ownerKind, kind);
            requireSize(message);
        }

        /**
         * Returns the request that the children's scheduler receives.
         *
         * @param trusted whether the sender may take over existing workloads
         */
        public Request toRequest(boolean trusted) {
            var query = Map.of("trusted", List.of(Boolean.toString(trusted)));
            return new Request(adds ? "POST" : "GET", PATH + kind + "/" + ownerKind, query, Map.of(), message, caller);
        }

        /** Omits the message, which may hold credentials. */
        @Override
        public String toString() {
            return "CallChild[%s %s]".formatted(kind, id);
        }
    }

    /**
     * Runs a command in a task of an operator's child, if the caller may use {@code moor exec} there. The result is as for {@link
     * CallChild}. With status 200, its body has the fields {@code exitCode}, {@code output} and {@code error}.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    @TypeName("RunInChild")
    @Compatible("Only sent by plugins that are built for this call.")
    record RunInChild(
            String id,
            String ownerKind,
            String kind,
            Requester caller,
            String child,
            TaskId task,
            List<String> command,
            Duration timeout)
            implements IoCall {
        /** The size limit of the command. Of its error output, this much is kept. */
        public static final int TEXT_BYTES_MAX = 64 * 1024;

        /** Of its standard output, this much is kept. */
        public static final int OUTPUT_BYTES_MAX = 512 * 1024;

        public RunInChild {
            Objects.requireNonNull(id);
            requireKinds(ownerKind, kind);
            command = new ExecRequest(command, new TreeMap<>(), Optional.empty()).argv();
            if (command.toString().length() > TEXT_BYTES_MAX
                    || timeout.toMillis() <= 0
                    || timeout.compareTo(SendHttp.TIMEOUT_MAX) > 0) {
                throw new IllegalArgumentException("A command can have %d characters, and a timeout of up to %s."
                        .formatted(TEXT_BYTES_MAX, SendHttp.TIMEOUT_MAX));
            }
        }

        /** Returns the request to which the child's scheduler responds with status 204 if the operator owns the task. */
        public Request toRequest() {
            var query = Map.of("child", List.of(child), "task", List.of(task.value()));
            return new Request("GET", CallChild.PATH + kind + "/" + ownerKind, query, Map.of(), Blob.EMPTY, caller);
        }

        /** Omits the command, which may hold credentials. */
        @Override
        public String toString() {
            return "RunInChild[%s %s]".formatted(task.value(), id);
        }
    }

    private static void requireKinds(String... kinds) {
        for (var kind : kinds) {
            if (!kind.matches("[a-z][a-z0-9-]{0,62}")) {
                throw new IllegalArgumentException("'%.80s' is not the name of a kind.".formatted(kind));
            }
        }
    }

    /** Replaces all of this plugin's metrics at the master's {@code /metrics}. */
    @TypeName("PublishMetrics")
    record PublishMetrics(List<Metric> metrics) implements IoCall {
        public static final int SERIES_MAX = 20_000;

        public PublishMetrics {
            metrics = List.copyOf(metrics);
            if (metrics.size() > SERIES_MAX) {
                throw new IllegalArgumentException(
                        "Cannot publish %d series (limit %d).".formatted(metrics.size(), SERIES_MAX));
            }
            var series = new HashSet<Map.Entry<String, Map<String, String>>>();
            var types = new HashMap<String, Metric.Type>();
            for (var metric : metrics) {
                if (!series.add(Map.entry(metric.name(), metric.labels()))
                        || types.computeIfAbsent(metric.name(), name -> metric.type()) != metric.type()) {
                    throw new IllegalArgumentException(
                            "The series of metric '%s' must have one type and distinct labels."
                                    .formatted(metric.name()));
                }
            }
        }
    }

    /** Requests the measured usage of some of the scheduler's tasks. The result is one {@link IoEvent.UsageRead}. */
    @TypeName("ReadUsage")
    record ReadUsage(List<TaskId> tasks) implements IoCall {
        public static final int TASKS_MAX = 20_000;

        public ReadUsage {
            tasks = List.copyOf(tasks);
            if (tasks.size() > TASKS_MAX) {
                throw new IllegalArgumentException(
                        "Cannot read the usage of %d tasks at once (limit %d).".formatted(tasks.size(), TASKS_MAX));
            }
        }
    }

    /**
     * Waits until no agent uses the addresses of an instance that a {@link SchedulerCall.PublishAddresses} has withdrawn.
     * The result is one {@link IoEvent.Withdrawn}, after {@link #TIMEOUT} at the latest. Send it only if {@link Start#config}
     * has the key {@link #CONFIG_KEY}, which a master always sets.
     *
     * @param id any text; the result repeats it
     */
    @Experimental
    @TypeName("AwaitWithdrawal")
    record AwaitWithdrawal(String id, String service, List<ServiceAddresses.Address> addresses) implements IoCall {
        public static final String CONFIG_KEY = "awaits_withdrawals";
        public static final Duration TIMEOUT = Duration.ofSeconds(10);

        public AwaitWithdrawal {
            Objects.requireNonNull(id);
            addresses = List.copyOf(addresses);
            if (service.length() > ServiceAddresses.NAME_LENGTH_MAX || addresses.size() > ServiceAddresses.PORTS_MAX) {
                throw new IllegalArgumentException("A withdrawal can have %d addresses, and a name of %d characters."
                        .formatted(ServiceAddresses.PORTS_MAX, ServiceAddresses.NAME_LENGTH_MAX));
            }
        }
    }
}
