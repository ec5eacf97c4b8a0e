package io.moorage.applications;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The releases of an application. Only the newest can be in progress.
 *
 * @param submission the number of the last request that the operator has seen
 * @param current the release whose services run, or 0
 * @param releases newest first
 * @param pins the results of builds and locks, by their inputs
 */
public record Status(
        long submission,
        int current,
        Optional<Instant> expiresAt,
        String origin,
        List<Release> releases,
        Map<String, String> pins) {
    static final Status FIRST = new Status(0, 0, Optional.empty(), "", List.of(), Map.of());

    Optional<Release> newest() {
        return releases.stream().findFirst();
    }

    Optional<Release> active() {
        return newest().filter(release -> !release.phase().ended());
    }

    Optional<Release> release(int number) {
        return releases.stream().filter(release -> release.number() == number).findFirst();
    }

    /** Returns a copy with a new release, or with the next state of the newest. */
    Status with(Release release) {
        var all = Stream.concat(
                Stream.of(release), releases.stream().filter(other -> other.number() != release.number()));
        return withReleases(all.toList());
    }

    Status withReleases(List<Release> changed) {
        return new Status(submission, current, expiresAt, origin, changed, pins);
    }

    Status withCurrent(int number) {
        return new Status(submission, number, expiresAt, origin, releases, pins);
    }

    Status expiringAt(Instant at) {
        return new Status(submission, current, Optional.of(at), origin, releases, pins);
    }

    Status withPins(Map<String, String> changed) {
        return new Status(submission, current, expiresAt, origin, releases, changed);
    }
}
