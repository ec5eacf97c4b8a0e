package io.moorage.testkit.io;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.Tenancy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the requests of both test hosts, for the current caller. */
public final class TestRequests {
    private final SchedulerFactory factory;
    private Requester caller = Requester.UNRESTRICTED;

    public TestRequests(SchedulerFactory factory) {
        this.factory = factory;
    }

    /** Sets the caller. Fails the test if a master would not let that caller reach the scheduler. */
    public void actAs(Requester requester) {
        if (requester.confined() && !Tenancy.declaredBy(factory.describe().framework())) {
            throw new AssertionError(
                    "The scheduler is closed to confined callers. Declare SchedulerDescription.withTenancy().");
        }
        caller = requester;
    }

    public Request build(String method, String pathAndQuery, Map<String, String> headers, String body) {
        var parts = pathAndQuery.split("[?]", 2);
        var query = new LinkedHashMap<String, List<String>>();
        for (var pair : parts.length == 1 || parts[1].isEmpty() ? new String[0] : parts[1].split("&", -1)) {
            var sides = pair.split("=", 2);
            query.computeIfAbsent(sides[0], name -> new ArrayList<>()).add(sides.length == 1 ? "" : sides[1]);
        }
        return new Request(method, parts[0], query, headers, Blob.utf8(body), caller);
    }
}
