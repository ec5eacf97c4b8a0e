package io.moorage.service.traffic;

/** A number of requests, and how many of them failed on the server's side. */
public record Counts(long requests, long errors) {
    public static final Counts NONE = new Counts(0, 0);

    public Counts plus(Counts other) {
        return new Counts(requests + other.requests, errors + other.errors);
    }
}
