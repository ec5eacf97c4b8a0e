package io.moorage.applications;

import io.moorage.workload.operator.StoredWorkload;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import java.util.Optional;

/** The console's pages of applications. */
final class ApplicationPages {
    private ApplicationPages() {}

    static Optional<KindPage> list() {
        return Optional.empty();
    }

    static Optional<Page> of(StoredWorkload workload) {
        return Optional.empty();
    }
}
