package io.moorage.engine.effect;

/** Names who waits for an answer; chosen by the edge. */
public record Ticket(long number) {
    /** For a command whose response nobody waits for. */
    public static final Ticket NONE = new Ticket(0);
}
