package io.moorage.engine.explain;

import java.time.Instant;

/**
 * What happened to the offers of a framework. Kept as it came, and made a sentence only when somebody asks.
 *
 * @param count how many offers, or tasks that were refused, it is about
 * @param role whose offers; empty if it is about all
 * @param detail an agent, a reason or a time, as the kind has it
 * @param refuseMillis for how long what was not used of them is kept away
 */
public record Decision(Instant at, Kind kind, int count, String role, String detail, long refuseMillis) {
    public Decision(Instant at, Kind kind, int count, String role, String detail) {
        this(at, kind, count, role, detail, 0);
    }

    /** What happened, and how it is said. */
    public enum Kind {
        OFFERED("%s made to role '%s', starting with agent '%s'"),
        SHARED("%s shared with role '%s' while also held by other frameworks, starting with agent '%s'"),
        DECLINED("%s declined%s, filtered for %s"),
        ACCEPTED("%s accepted%s with %s"),
        RESCINDED("%s rescinded%s: %s"),
        PREEMPTED("%s preempted%s: %s"),
        REFUSED("%s rejected%s: %s"),
        SUPPRESSED("offers suppressed (%s)%s for roles: %s"),
        REVIVED("offers revived (%s)%s for roles: %s");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    public String sentence() {
        var noun = switch (kind) {
            case OFFERED, SHARED, DECLINED, ACCEPTED, RESCINDED -> "offer";
            case PREEMPTED, REFUSED -> "task";
            case SUPPRESSED, REVIVED -> "call";
        };
        return kind.text.formatted(Plural.of(count, noun), role, detail);
    }

    /** Whether it is the answer whose offers are kept away until then; long filters end up to a sixty-fourth later than was asked. */
    boolean keepsAwayUntil(Instant until) {
        var end = at.plusMillis(refuseMillis);
        long later = refuseMillis / 64 + (refuseMillis > 60_000 ? 1_000 : 0);
        return refuseMillis > 0 && !until.isBefore(end) && !until.isAfter(end.plusMillis(later));
    }

    /** Whether another is the same but for its count. */
    boolean repeats(Decision other) {
        return at.equals(other.at)
                && kind == other.kind
                && role.equals(other.role)
                && detail.equals(other.detail)
                && refuseMillis == other.refuseMillis;
    }
}
