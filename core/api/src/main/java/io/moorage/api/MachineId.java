package io.moorage.api;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A machine identified by the hostname of its agents, their IP address or both, as in Mesos' {@code MachineID}. An
 * empty component matches any value.
 *
 * @param hostname the hostname in lower case
 */
@Experimental
public record MachineId(Optional<String> hostname, Optional<String> ip) {
    private static final int CHARACTERS_MAX = 253;
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-f:.]*:[0-9a-f:.]*");

    public MachineId {
        hostname = hostname.map(name -> name.toLowerCase(Locale.ROOT)).filter(name -> !name.isEmpty());
        ip = ip.map(name -> name.toLowerCase(Locale.ROOT)).filter(name -> !name.isEmpty());
        if (hostname.isEmpty() && ip.isEmpty()) {
            throw new IllegalArgumentException("A machine must have a hostname, an IP address or both.");
        }
        if (hostname.filter(name -> name.length() > CHARACTERS_MAX).isPresent()) {
            throw new IllegalArgumentException("A hostname must have at most %d characters; got %d."
                    .formatted(CHARACTERS_MAX, hostname.get().length()));
        }
        if (ip.filter(address -> !ADDRESS.matcher(address).matches()).isPresent()) {
            throw new IllegalArgumentException("'%s' is not an IP address.".formatted(ip.get()));
        }
    }

    /** Returns the ID with exactly this agent's hostname and IP address. */
    public static MachineId of(AgentInfo agent) {
        return new MachineId(Optional.of(agent.hostname()), Optional.of(agent.ip()));
    }

    public static MachineId named(String hostname) {
        return new MachineId(Optional.of(hostname), Optional.empty());
    }

    @Override
    public String toString() {
        return hostname.isPresent() && ip.isPresent()
                ? "%s (%s)".formatted(hostname.get(), ip.get())
                : hostname.or(() -> ip).orElseThrow();
    }
}
