package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.master.usage.UsageKey;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.Listing;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** The name of a row in a report. Fields that its grouping does not have are empty. */
record RowName(String role, String kind, String workload, String part) {
    static final RowName NONE = new RowName("", "", "", "");
    static final Comparator<RowName> ORDER = Comparator.comparing(RowName::workload)
            .thenComparing(RowName::part)
            .thenComparing(RowName::kind)
            .thenComparing(RowName::role);

    static RowName ofRole(UsageKey key) {
        return new RowName(key.owner().role(), "", "", "");
    }

    static RowName ofWorkload(UsageKey key) {
        return new RowName(key.owner().role(), key.kind(), key.workload(), "");
    }

    static RowName ofPart(UsageKey key) {
        return new RowName(key.owner().role(), key.kind(), key.workload(), key.part());
    }

    /** Starts a list that is searched and sorted by names. */
    static <T> Listing<T> listing(String defaultSort, Function<T, RowName> name) {
        return new Listing<T>(defaultSort, Comparator.comparing(name, ORDER))
                .search(name.andThen(row -> List.of(row.role, row.kind, row.workload, row.part)))
                .sort("role", row -> name.apply(row).role)
                .sort("kind", row -> name.apply(row).kind)
                .sort("workload", row -> name.apply(row).workload);
    }

    ObjectNode json() {
        return JsonText.object().put("role", role).put("kind", kind).put("workload", workload);
    }
}
