package io.moorage.master.acme;

import io.moorage.master.acme.DnsLookup.Presence;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;

/**
 * The steps of a DNS challenge (RFC 8555, section 8.4). All methods block.
 *
 * @param waitMax how long the zone's name servers may take to get a record
 */
public record DnsChallenge(DnsPublisher publisher, DnsLookup lookup, Duration waitMax) {
    private static final Duration POLL_PAUSE = Duration.ofSeconds(1);
    /** A server that has not responded to this many queries is not waited for. */
    private static final int SILENT_ROUNDS_MAX = 3;

    /** Returns the record that answers the challenge of {@code *.DOMAIN}. */
    public TxtRecord recordFor(String wildcard, String value) throws DnsException {
        return new TxtRecord(lookup.challengeName(wildcard).toString(), value);
    }

    /**
     * Adds the record, and waits until the name servers have it, because the ACME service may ask any of them and asks
     * only once. A master that reaches none of them waits the whole time instead.
     */
    public void publish(TxtRecord record) throws DnsException, InterruptedException {
        var servers = new HashMap<InetAddress, Presence>();
        lookup.nameServers(lookup.zoneOf(Name.fromConstantString(record.name())))
                .forEach(server -> servers.put(server, Presence.UNKNOWN));
        publisher.add(record, lookup);
        long start = System.nanoTime();
        for (int round = 1; ; round++) {
            servers.replaceAll((server, known) -> update(server, known, record));
            boolean late = System.nanoTime() - start >= waitMax.toNanos();
            if (servers.containsValue(Presence.ABSENT)) {
                if (late) {
                    throw missing(record, servers);
                }
            } else if (late
                    || !servers.containsValue(Presence.UNKNOWN)
                    || (round >= SILENT_ROUNDS_MAX && servers.containsValue(Presence.PRESENT))) {
                return;
            }
            Thread.sleep(POLL_PAUSE);
        }
    }

    public void remove(TxtRecord record) throws DnsException, InterruptedException {
        publisher.remove(record, lookup);
    }

    /** Returns the time that an order needs for this challenge. */
    Duration timeMax() {
        return waitMax.plus(DnsCommand.TIMEOUT.multipliedBy(2));
    }

    /** A lost packet changes nothing. */
    private static Presence update(InetAddress server, Presence known, TxtRecord record) {
        var now = known == Presence.PRESENT ? known : DnsLookup.presence(server, record);
        return now == Presence.UNKNOWN ? known : now;
    }

    private DnsException missing(TxtRecord record, Map<InetAddress, Presence> servers) {
        var behind = servers.entrySet().stream()
                .filter(server -> server.getValue() == Presence.ABSENT)
                .map(server -> server.getKey().getHostAddress())
                .sorted()
                .collect(Collectors.joining(", "));
        return new DnsException(
                "the TXT record '%s' did not reach the name servers %.150s within %d s. Check them and 'acme-dns-resolver', or raise 'acme-dns-wait'"
                        .formatted(record.name(), behind, waitMax.toSeconds()));
    }
}
