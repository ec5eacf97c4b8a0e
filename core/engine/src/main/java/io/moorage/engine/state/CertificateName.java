package io.moorage.engine.state;

import com.google.re2j.Pattern;
import java.util.Objects;

/**
 * The name in an agent's certificate. A readmission can raise its generation, which is written as {@code BASE.N}. Once
 * the agent has registered with that name, the certificates of earlier generations no longer match its ID.
 */
public record CertificateName(String base, int generation) {
    private static final Pattern NUMBERED = Pattern.compile("(.+)\\.([1-9]\\d{0,8})");

    public static CertificateName parse(String name) {
        var parts = NUMBERED.matcher(name);
        return parts.matches()
                ? new CertificateName(Objects.requireNonNull(parts.group(1)), Integer.parseInt(parts.group(2)))
                : new CertificateName(name, 0);
    }

    /** Returns whether the presented name is the registered one, or a later generation of it. */
    public static boolean matches(String presented, String registered) {
        var own = parse(presented);
        var other = parse(registered);
        return own.base.equals(other.base) && own.generation >= other.generation;
    }

    /** Returns the name of the next generation. */
    public String next() {
        return base + "." + (generation + 1);
    }
}
