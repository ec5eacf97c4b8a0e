package io.moorage.cli.workdir;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.api.StoreApi;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Sends the parts of a role's bundles through the store's gate, and renews its grant as needed. Thread-safe. */
final class PartUploader {
    /** Shorter than a grant's lifetime. It is measured here, because the master's clock may differ. */
    private static final Duration RENEW_AFTER = Duration.ofMinutes(2);

    private final MasterClient master;
    private final String role;
    private Optional<Answer> granted = Optional.empty();
    private long grantedNanos;

    PartUploader(MasterClient master, String role) {
        this.master = master;
        this.role = role;
    }

    /** Returns the master's response to the part, or its refusal of a grant. */
    Answer send(BundleManifest.Part part, Supplier<InputStream> content) {
        var answer = sendOnce(part, content, false);
        // Without a cluster secret, a grant does not survive a failover.
        return answer.forbidden() ? sendOnce(part, content, true) : answer;
    }

    private Answer sendOnce(BundleManifest.Part part, Supplier<InputStream> content, boolean renew) {
        var grant = grant(renew);
        var url = StoreApi.WRITE_STORE_OBJECT.url("parts/" + part.sha256());
        return grant.ok()
                ? master.put(url, Optional.of(grant.json().path("grant").asText()), part.size(), content)
                : grant;
    }

    private synchronized Answer grant(boolean renew) {
        if (renew || granted.isEmpty() || System.nanoTime() - grantedNanos > RENEW_AFTER.toNanos()) {
            var answer = master.send(ApiRequest.of(StoreApi.CREATE_STORE_GRANT)
                    .with(new StoreApi.StoreGrantRequest("bundles", Optional.of(role))));
            grantedNanos = System.nanoTime();
            granted = Optional.of(answer).filter(Answer::ok);
            return answer;
        }
        return granted.get();
    }
}
