package io.moorage.repositories;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The progress of reading the server's branches and pull requests. Each step is one command.
 *
 * @param round makes the commands of each scan differ, so that none uses an earlier result
 * @param position the page of pull requests, or the index of the API that is tried
 * @param open the pull requests that this scan has found open
 * @param dueAt when the next scan begins
 * @param readAt when the last complete scan of this definition ended
 * @param failures the number of scans that have failed in a row
 * @param problem the cause of the last failure
 */
public record Scan(
        long round,
        Step step,
        int position,
        int pageSize,
        List<Integer> open,
        Instant dueAt,
        Optional<Instant> readAt,
        int failures,
        String problem) {
    /** GitHub describes a pull request in about 20 KB. */
    static final int PAGE_SIZE = 10;

    static final Scan FIRST = new Scan(0, Step.IDLE, 0, PAGE_SIZE, List.of(), Instant.EPOCH, Optional.empty(), 0, "");

    /** The steps in their order. */
    public enum Step {
        IDLE,
        BRANCHES,
        FIND_API,
        PULLS,
        /** A list can miss a request while others change, so each that it lacks is read by itself. */
        MISSING_PULLS
    }

    Scan begin(Instant nextAt) {
        return new Scan(round + 1, Step.BRANCHES, 0, PAGE_SIZE, List.of(), nextAt, readAt, failures, problem);
    }

    Scan at(Step next, int newPosition) {
        return new Scan(round, next, newPosition, pageSize, open, dueAt, readAt, failures, problem);
    }

    Scan withSinglePages() {
        return new Scan(round, step, 1, 1, open, dueAt, readAt, failures, problem);
    }

    Scan withOpen(List<Integer> numbers) {
        return new Scan(round, step, position, pageSize, numbers, dueAt, readAt, failures, problem);
    }

    /** Returns a copy whose next scan begins at this time at the latest. */
    Scan dueBy(Instant at) {
        return new Scan(
                round, step, position, pageSize, open, at.isBefore(dueAt) ? at : dueAt, readAt, failures, problem);
    }

    Scan succeeded(Instant now) {
        return new Scan(round, Step.IDLE, 0, pageSize, List.of(), dueAt, Optional.of(now), 0, "");
    }

    Scan failed(String cause) {
        return new Scan(round, Step.IDLE, 0, pageSize, List.of(), dueAt, readAt, failures + 1, cause);
    }

    /** Returns the state for a new definition. */
    Scan reset() {
        return new Scan(round, Step.IDLE, 0, pageSize, List.of(), Instant.EPOCH, Optional.empty(), 0, "");
    }
}
