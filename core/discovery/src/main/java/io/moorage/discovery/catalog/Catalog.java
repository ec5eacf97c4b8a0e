package io.moorage.discovery.catalog;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The services as of the last successful poll. Not thread-safe. */
public final class Catalog {
    public static final String PATH = "/v2/discovery";

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private final MasterApi masters;
    private final String view;
    private final Predicate<Service> kept;
    private SortedMap<String, Service> services = new TreeMap<>();
    private volatile String cursor = "";
    private boolean registered;
    private boolean needsDescription;

    record Page(String cursor, boolean more, boolean registered, List<JsonNode> services) {}

    /** @param view the query parameters that select the ports */
    public Catalog(MasterApi masters, String view) {
        this(masters, view, service -> true);
    }

    private Catalog(MasterApi masters, String view, Predicate<Service> kept) {
        this.masters = masters;
        this.view = view;
        this.kept = kept;
    }

    /** Returns the catalog of a proxy with these groups. It gets no instances of the services that the proxy does not serve. */
    public static Catalog ofProxy(MasterApi masters, String view, Set<String> groups) {
        // The master's selection only saves traffic, so names that would need escaping can do without it.
        boolean selects = !groups.isEmpty() && groups.stream().allMatch(group -> group.matches("[\\w.-]+"));
        return new Catalog(
                masters,
                view + "&tasks=false" + (selects ? "&groups=" + String.join(",", new TreeSet<>(groups)) : ""),
                service -> Stream.concat(service.ports().stream(), service.udpPorts().stream())
                        .anyMatch(port -> port.isInGroups(groups)));
    }

    /**
     * Fetches all changes since the last poll, or none of them if it throws. Returns whether there were any.
     *
     * @param report further query parameters, with which a proxy confirms that it applied the last poll
     */
    public boolean poll(String report) throws IOException {
        var json = masters.send("GET", PATH + "?cursor=" + cursor + view + report);
        var page = read(json, Page.class);
        registered = page.registered();
        needsDescription = json.path("needsDescription").asBoolean();
        if (page.cursor().equals(cursor)) {
            return false;
        }
        var next = new TreeMap<>(services);
        boolean changed = apply(page, json.path("ids"), next) || cursor.isEmpty();
        while (page.more()) {
            json = masters.send("GET", PATH + "?cursor=" + page.cursor() + view);
            page = read(json, Page.class);
            changed |= apply(page, json.path("ids"), next);
        }
        services = next;
        cursor = page.cursor();
        return changed;
    }

    /** Returns when there is a change to poll, or after a fraction of a second. */
    public void awaitChange() throws IOException {
        masters.send("GET", PATH + "?await=" + cursor);
    }

    /** Returns the services, sorted by ID. */
    public List<Service> services() {
        return List.copyOf(services.values());
    }

    /** Returns whether the master knew the proxy that the last poll named. */
    boolean registered() {
        return registered;
    }

    boolean needsDescription() {
        return needsDescription;
    }

    private boolean apply(Page page, JsonNode ids, Map<String, Service> next) throws IOException {
        boolean changed = false;
        for (var json : page.services()) {
            var service = read(json, Service.class);
            if (kept.test(service)) {
                next.put(service.id(), service);
                changed = true;
            } else {
                changed |= next.remove(service.id()) != null;
            }
        }
        if (ids.isArray()) {
            changed |= next.keySet()
                    .retainAll(ids.valueStream().map(JsonNode::asText).collect(Collectors.toSet()));
        }
        return changed;
    }

    public static <R> R read(JsonNode json, Class<R> type) throws IOException {
        if (!json.isObject()) {
            throw new IOException("The response is not a JSON object.");
        }
        return JSON.treeToValue(json, type);
    }
}
