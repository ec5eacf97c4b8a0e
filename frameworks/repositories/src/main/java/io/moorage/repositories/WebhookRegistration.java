package io.moorage.repositories;

import io.moorage.repositories.Status.Webhook;
import java.time.Duration;
import java.util.Optional;

/** Adds the webhook to the repository, and replaces it when its secret changes. Gitea cannot change the secret of an existing one. */
record WebhookRegistration(GitClient client, Forge forge, String address, int secretVersion) {
    private static final Duration RETRY = Duration.ofMinutes(10);

    Webhook advance(Webhook state) {
        var key = address + " " + secretVersion;
        var now = client.context().now();
        if (state.key().equals(key)
                && (state.problem().isEmpty() || now.isBefore(state.triedAt().plus(RETRY)))) {
            return state;
        }
        if (state.obsolete().isEmpty()) {
            return client.get(state.triedAt().toEpochMilli(), forge.hookListUrl())
                    .map(list -> list.ok()
                            ? next(state, forge.findHook(list.body(), address).orElse(0L))
                            : new Webhook(key, Optional.empty(), list.cause(), now))
                    .orElse(state);
        }
        if (state.obsolete().get() > 0) {
            return client.delete(forge.hooksUrl() + "/" + state.obsolete().get())
                    .map(any -> next(state, 0))
                    .orElse(state);
        }
        return client.addHook(forge, address)
                .map(added -> new Webhook(key, Optional.empty(), added.ok() ? "" : added.cause(), now))
                .orElse(state);
    }

    private static Webhook next(Webhook state, long obsolete) {
        return new Webhook("", Optional.of(obsolete), "", state.triedAt());
    }
}
