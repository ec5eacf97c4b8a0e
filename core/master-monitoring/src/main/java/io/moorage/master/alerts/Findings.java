package io.moorage.master.alerts;

import io.moorage.engine.notice.Subject;
import io.moorage.protocol.api.AlertApi;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The result of one check of the cluster.
 *
 * @param unknown whether the check could not see an alert's subject, so that its absence from {@code problems} means nothing
 */
public record Findings(List<Finding> problems, Predicate<AlertApi.ClusterAlert> unknown) {
    /**
     * A current problem.
     *
     * @param key tells it from other problems of its subject, and does not change while it lasts
     */
    public record Finding(
            String key,
            boolean critical,
            String type,
            Subject subject,
            String title,
            String message,
            Optional<String> team) {
        /** A problem that belongs to no team. */
        public Finding(String key, boolean critical, String type, Subject subject, String title, String message) {
            this(key, critical, type, subject, title, message, Optional.empty());
        }

        String id() {
            var name = String.join("\n", subject.type().label(), subject.scope(), subject.id(), key);
            return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
        }
    }
}
