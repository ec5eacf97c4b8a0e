package io.moorage.master.plugins;

import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.master.measurements.UsageTable;
import io.moorage.master.plugins.runtime.PluginWork;
import io.moorage.master.plugins.runtime.ResponseStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** The streams, outbound requests and metrics of a plugin's current incarnation. Guarded by the plugin's monitor. */
final class PluginIo {
    private final HostedPlugin plugin;
    private final PluginHost host;
    private final Map<RequestId, ResponseStream> streams = new HashMap<>();
    private final List<CompletableFuture<IoEvent>> requests = new ArrayList<>();
    private final List<CompletableFuture<IoEvent>> providerCalls = new ArrayList<>();
    private final List<CompletableFuture<IoEvent>> kindCalls = new ArrayList<>();
    private volatile List<Metric> metrics = List.of();

    PluginIo(HostedPlugin plugin, PluginHost host) {
        this.plugin = plugin;
        this.host = host;
    }

    /** Performs a committed call. Runs on the main loop, so it must not block. */
    void perform(Incarnation incarnation, IoCall call) {
        synchronized (plugin) {
            if (!plugin.runs(incarnation)) {
                return;
            }
            switch (call) {
                case IoCall.OpenStream open -> open(incarnation, open);
                case IoCall.WriteStream write -> {
                    var data = write.data().toBytes();
                    write.streams().stream()
                            .map(streams::get)
                            .filter(Objects::nonNull)
                            .forEach(stream -> stream.write(data));
                }
                case IoCall.CloseStream close ->
                    Optional.ofNullable(streams.remove(close.requestId())).ifPresent(ResponseStream::end);
                case IoCall.SendHttp send -> send(incarnation, send);
                case IoCall.CallProvider provider -> callProvider(incarnation, provider);
                case IoCall.CallKind kind -> callForUser(incarnation, kind.id(), () -> host.callKind(kind));
                case IoCall.CallApi api -> callForUser(incarnation, api.id(), () -> host.callApi(api));
                case IoCall.CallChild child ->
                    callChild(
                            incarnation,
                            child.id(),
                            trusted -> host.childAccess().call(plugin.id(), trusted, child));
                case IoCall.RunInChild run ->
                    callChild(
                            incarnation, run.id(), trusted -> host.childAccess().run(plugin.id(), trusted, run));
                case IoCall.ReadUsage read -> deliver(incarnation, new IoEvent.UsageRead(usage(read)));
                case IoCall.AwaitWithdrawal await ->
                    host.awaitWithdrawal(await, event -> {
                        synchronized (plugin) {
                            deliver(incarnation, event);
                        }
                    });
                case IoCall.PublishMetrics publish -> metrics = publish.metrics();
            }
        }
    }

    List<Metric> metrics() {
        return metrics;
    }

    /** Ends everything that the incarnation started, without events. */
    void reset() {
        synchronized (plugin) {
            streams.values().forEach(ResponseStream::abort);
            streams.clear();
            requests.forEach(request -> request.cancel(false));
            requests.clear();
            providerCalls.forEach(call -> call.cancel(false));
            providerCalls.clear();
            kindCalls.forEach(call -> call.cancel(false));
            kindCalls.clear();
            metrics = List.of();
        }
    }

    private void open(Incarnation incarnation, IoCall.OpenStream call) {
        var id = call.requestId();
        if (streams.containsKey(id)) {
            return;
        }
        host.watcher()
                .openStream(plugin.id(), call, streams.size() >= IoCall.OpenStream.STREAMS_MAX, cause -> {
                    synchronized (plugin) {
                        if (streams.remove(id) != null) {
                            deliver(incarnation, new IoEvent.StreamClosed(id, cause));
                        }
                    }
                })
                .ifPresentOrElse(
                        stream -> streams.put(id, stream),
                        () -> deliver(incarnation, new IoEvent.StreamClosed(id, IoEvent.CloseCause.DISCONNECTED)));
    }

    private void send(Incarnation incarnation, IoCall.SendHttp call) {
        if (requests.size() >= IoCall.SendHttp.IN_FLIGHT_MAX) {
            deliver(
                    incarnation,
                    new IoEvent.HttpFailed(
                            call.id(),
                            IoEvent.FailureCause.TOO_MANY,
                            "The plugin already has %d requests in flight.".formatted(requests.size())));
            return;
        }
        await(incarnation, host.outbound().send(plugin.id(), call), requests);
    }

    private void callProvider(Incarnation incarnation, IoCall.CallProvider call) {
        if (!host.isTrusted(plugin.source())) {
            var message = "Plugin '%s' may not call node providers. Install it, and start the masters with --trust %s."
                    .formatted(plugin.id().value(), plugin.id().value());
            deliver(incarnation, new IoEvent.ProviderFailed(call.id(), ProviderException.Kind.REJECTED, message));
        } else if (providerCalls.size() >= IoCall.CallProvider.IN_FLIGHT_MAX) {
            var message = "The plugin already has %d provider calls in flight.".formatted(providerCalls.size());
            deliver(incarnation, new IoEvent.ProviderFailed(call.id(), ProviderException.Kind.THROTTLED, message));
        } else {
            await(incarnation, host.providers().call(incarnation.epoch().clusterId(), call), providerCalls);
        }
    }

    private void callForUser(Incarnation incarnation, String id, Supplier<CompletableFuture<IoEvent>> call) {
        if (!host.isTrusted(plugin.source())) {
            var message = "Plugin '%s' may not submit workloads. Install it, and start the masters with --trust %s."
                    .formatted(plugin.id().value(), plugin.id().value());
            deliver(incarnation, new IoEvent.HttpFailed(id, IoEvent.FailureCause.NOT_ALLOWED, message));
        } else if (kindCalls.size() >= IoCall.SendHttp.IN_FLIGHT_MAX) {
            var message = "The plugin already has %d requests in flight.".formatted(kindCalls.size());
            deliver(incarnation, new IoEvent.HttpFailed(id, IoEvent.FailureCause.TOO_MANY, message));
        } else {
            await(incarnation, call.get(), kindCalls);
        }
    }

    private void callChild(Incarnation incarnation, String id, Function<Boolean, CompletableFuture<Response>> request) {
        if (kindCalls.size() >= IoCall.SendHttp.IN_FLIGHT_MAX) {
            var message = "The plugin already has %d requests in flight.".formatted(kindCalls.size());
            deliver(incarnation, new IoEvent.HttpFailed(id, IoEvent.FailureCause.TOO_MANY, message));
        } else {
            boolean trusted = host.isTrusted(plugin.source());
            await(incarnation, host.callPlugin(id, () -> request.apply(trusted)), kindCalls);
        }
    }

    private void await(
            Incarnation incarnation, CompletableFuture<IoEvent> result, List<CompletableFuture<IoEvent>> inFlight) {
        inFlight.add(result);
        var unused = result.thenAccept(event -> {
            synchronized (plugin) {
                inFlight.removeIf(CompletableFuture::isDone);
                deliver(incarnation, event);
            }
        });
    }

    private List<TaskUsage> usage(IoCall.ReadUsage call) {
        return plugin.frameworkId().stream()
                .flatMap(framework -> call.tasks().stream().map(task -> new TaskKey(framework, task)))
                .flatMap(task -> host.usage().find(task).stream())
                .map(UsageTable.Sample::usage)
                .toList();
    }

    private void deliver(Incarnation incarnation, IoEvent event) {
        plugin.enqueue(new PluginWork.DeliverIo(incarnation, event));
    }
}
