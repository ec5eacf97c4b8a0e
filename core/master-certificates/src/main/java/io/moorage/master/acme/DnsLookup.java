package io.moorage.master.acme;

import io.moorage.master.settings.DnsAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedResolver;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * The DNS queries of a challenge. All methods block.
 *
 * @param resolver empty for those of the host
 */
public record DnsLookup(Optional<DnsAddress> resolver) {
    static final int ALIASES_MAX = 8;

    private static final int NAME_SERVERS_MAX = 13;
    private static final int ADDRESSES_MAX = 32;
    private static final Duration NAME_SERVER_TIMEOUT = Duration.ofSeconds(2);

    /** What one name server knows about a record. */
    enum Presence {
        PRESENT,
        ABSENT,
        /** The server did not respond, or does not have the zone. */
        UNKNOWN
    }

    /** Returns where the ACME service will look for the record of {@code *.DOMAIN}. */
    Name challengeName(String wildcard) throws DnsException {
        var name = Name.fromConstantString("_acme-challenge" + wildcard.substring(1) + ".");
        var alias = alias(name);
        // A CNAME for the wildcard itself also matches this name, but only until the name has a record of its own.
        if (alias.isPresent() && alias.equals(alias(Name.fromConstantString(wildcard + ".")))) {
            return name;
        }
        for (int count = 0; alias.isPresent(); count++) {
            if (count == ALIASES_MAX) {
                throw new DnsException("the CNAME records at '%s' form a loop, or a chain of more than %d"
                        .formatted(name, ALIASES_MAX));
            }
            name = alias.get();
            alias = alias(name);
        }
        return name;
    }

    Name zoneOf(Name name) throws DnsException {
        for (var zone = name; zone.labels() > 1; zone = new Name(zone, 1)) {
            var owner = zone;
            if (resolve(zone, Type.SOA, SOARecord.class).stream()
                    .anyMatch(soa -> soa.getName().equals(owner))) {
                return zone;
            }
        }
        throw new DnsException("no DNS zone has '%s'. Check the name and 'acme-dns-resolver'".formatted(name));
    }

    /** Returns the addresses of the zone's authoritative servers. */
    List<InetAddress> nameServers(Name zone) throws DnsException {
        var addresses = new LinkedHashSet<InetAddress>();
        var failure = new DnsException("the zone '%s' has no name server with an address".formatted(zone));
        var servers = resolve(zone, Type.NS, NSRecord.class);
        for (var server : servers.subList(0, Math.min(servers.size(), NAME_SERVERS_MAX))) {
            try {
                resolve(server.getTarget(), Type.A, ARecord.class).forEach(one -> addresses.add(one.getAddress()));
                resolve(server.getTarget(), Type.AAAA, AAAARecord.class)
                        .forEach(one -> addresses.add(one.getAddress()));
            } catch (DnsException e) {
                failure = e; // The ACME service needs only one of the servers too.
            }
        }
        if (addresses.isEmpty()) {
            throw failure;
        }
        return addresses.stream().limit(ADDRESSES_MAX).toList();
    }

    /** Asks a name server itself, because a resolver would cache that the record is absent. */
    static Presence presence(InetAddress server, TxtRecord record) {
        var client = new SimpleResolver(server);
        client.setTimeout(NAME_SERVER_TIMEOUT);
        var query = query(Name.fromConstantString(record.name()), Type.TXT);
        query.getHeader().unsetFlag(Flags.RD);
        try {
            var response = client.send(query);
            if (!response.getHeader().getFlag(Flags.AA)) {
                return Presence.UNKNOWN;
            }
            return answers(response, TXTRecord.class).stream()
                            .anyMatch(txt -> String.join("", txt.getStrings()).equals(record.value()))
                    ? Presence.PRESENT
                    : Presence.ABSENT;
        } catch (IOException e) {
            return Presence.UNKNOWN;
        }
    }

    private Optional<Name> alias(Name name) throws DnsException {
        return resolve(name, Type.CNAME, CNAMERecord.class).stream()
                .filter(alias -> alias.getName().equals(name))
                .map(CNAMERecord::getTarget)
                .findFirst();
    }

    private <T> List<T> resolve(Name name, int type, Class<T> kind) throws DnsException {
        var client = resolver.isPresent()
                ? new ExtendedResolver(new Resolver[] {client(resolver.get())})
                : new ExtendedResolver();
        var problem = "the DNS query for the %s record of '%s' failed (%s). Check 'acme-dns-resolver'";
        try {
            var response = client.send(query(name, type));
            if (response.getRcode() != Rcode.NOERROR && response.getRcode() != Rcode.NXDOMAIN) {
                throw new DnsException(problem.formatted(Type.string(type), name, Rcode.string(response.getRcode())));
            }
            return answers(response, kind);
        } catch (IOException e) {
            throw new DnsException(problem.formatted(Type.string(type), name, e), e);
        }
    }

    private static Message query(Name name, int type) {
        return Message.newQuery(org.xbill.DNS.Record.newRecord(name, type, DClass.IN));
    }

    private static <T> List<T> answers(Message response, Class<T> kind) {
        return response.getSection(Section.ANSWER).stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Looks the host up each time, because its address may change between renewals. */
    static SimpleResolver client(DnsAddress server) throws DnsException {
        var address = new InetSocketAddress(server.host(), server.port());
        if (address.isUnresolved()) {
            throw new DnsException("the DNS server '%s' has no address".formatted(server.host()));
        }
        return new SimpleResolver(address);
    }
}
