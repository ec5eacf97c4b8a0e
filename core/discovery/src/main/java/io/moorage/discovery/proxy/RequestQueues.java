package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Poller;
import io.moorage.discovery.catalog.Registration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The queues of all services that follow their requests. Thread-safe. */
final class RequestQueues {
    private static final int SERVICES_PER_REPORT_MAX = 100;

    private final Map<String, RequestQueue> byService = new ConcurrentHashMap<>();
    private final Runnable demandRose;
    private final RequestCounts counts;
    private volatile Runnable waitingBegan = () -> {};

    /** @param demandRose called when the masters should get a report at once */
    RequestQueues(Runnable demandRose, RequestCounts counts) {
        this.demandRose = demandRose;
        this.counts = counts;
    }

    /** @param routesPoller woken when a request waits, so that it can follow the catalog without a pause */
    void start(Poller routesPoller) {
        waitingBegan = routesPoller::wake;
    }

    RequestQueue of(String service) {
        return byService.computeIfAbsent(
                service,
                id -> new RequestQueue(demandRose, cause -> counts.of(id).rejected(cause)));
    }

    /** Call it when routes have changed, and periodically. */
    void review() {
        byService.values().forEach(RequestQueue::review);
    }

    /** Drops the unused queues of services that no longer follow their requests. */
    void retain(Supplier<Set<String>> scaled) {
        var services = byService.isEmpty() ? Set.<String>of() : scaled.get();
        byService
                .entrySet()
                .removeIf(entry -> !services.contains(entry.getKey())
                        && !entry.getValue().hasWaiting()
                        && entry.getValue().inUse().isEmpty());
    }

    /** Returns the keys of the instances that are in use. */
    Set<String> inUse() {
        return byService.values().stream()
                .flatMap(queue -> queue.inUse().stream())
                .collect(Collectors.toSet());
    }

    /** While requests wait, blocks briefly until the catalog changes, and has it polled again at once. */
    void awaitInstances(Catalog catalog) throws IOException {
        if (hasWaiting()) {
            catalog.awaitChange();
            waitingBegan.run();
        }
    }

    private boolean hasWaiting() {
        return byService.values().stream().anyMatch(RequestQueue::hasWaiting);
    }

    void report(Registration registration, MasterApi masters) throws IOException {
        var reports = new ArrayList<ObjectNode>();
        byService.forEach((id, queue) -> queue.report().ifPresent(report -> reports.add(report.put("id", id))));
        int sent = 0;
        try {
            while (sent < reports.size()) {
                List<ObjectNode> part = reports.subList(sent, Math.min(reports.size(), sent + SERVICES_PER_REPORT_MAX));
                registration.reportLoad(masters, part);
                sent += part.size();
            }
        } finally {
            reports.subList(sent, reports.size())
                    .forEach(report -> of(report.path("id").asText()).unreported());
        }
        if (hasWaiting()) {
            waitingBegan.run();
        }
    }
}
