package io.moorage.discovery.dns;

import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Address;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** Turns a DNS query into its response. */
final class DnsResponder {
    private static final Name DOMAIN = Name.fromConstantString("mesos.");
    private static final long TTL_SECONDS = 5;
    private static final int UDP_BYTES = 512;
    private static final int EDNS_BYTES_MAX = 1_232;
    private static final int PORT_MAX = 65_535;
    /** Keeps an SRV response with long names within the 64 KiB of a TCP message. */
    static final int RECORDS_MAX = 500;

    private static final SOARecord SOA = new SOARecord(
            DOMAIN,
            DClass.IN,
            TTL_SECONDS,
            Name.fromConstantString("ns1.mesos."),
            Name.fromConstantString("root.ns1.mesos."),
            1,
            60,
            600,
            86_400,
            1);

    private DnsResponder() {}

    /** Returns nothing for a packet that is not a query. Without a zone, queries fail with SERVFAIL. */
    static Optional<Buffer> respond(Optional<Zone> zone, byte[] packet, boolean tcp) {
        Message query;
        try {
            query = new Message(packet);
        } catch (IOException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
        if (query.getHeader().getFlag(Flags.QR)) {
            return Optional.empty();
        }
        var response = new Message(query.getHeader().getID());
        var header = response.getHeader();
        header.setFlag(Flags.QR);
        header.setOpcode(query.getHeader().getOpcode());
        if (query.getHeader().getFlag(Flags.RD)) {
            header.setFlag(Flags.RD);
        }
        header.setRcode(answer(zone, query, response));
        int udpBytes = UDP_BYTES;
        if (query.getOPT() != null) {
            udpBytes = Math.clamp(query.getOPT().getPayloadSize(), UDP_BYTES, EDNS_BYTES_MAX);
            response.addRecord(new OPTRecord(EDNS_BYTES_MAX, 0, 0), Section.ADDITIONAL);
        }
        return Optional.of(Buffer.buffer(response.toWire(tcp ? Message.MAXLENGTH : udpBytes)));
    }

    private static int answer(Optional<Zone> loaded, Message query, Message response) {
        if (query.getHeader().getOpcode() != Opcode.QUERY) {
            return Rcode.NOTIMP;
        }
        if (query.getSection(Section.QUESTION).size() != 1) {
            return Rcode.FORMERR;
        }
        var question = query.getQuestion();
        response.addRecord(question, Section.QUESTION);
        var name = question.getName();
        int type = question.getType();
        if (!name.subdomain(DOMAIN) || question.getDClass() != DClass.IN || type == Type.AXFR || type == Type.IXFR) {
            return Rcode.REFUSED;
        }
        if (loaded.isEmpty()) {
            return Rcode.SERVFAIL;
        }
        var zone = loaded.get();
        response.getHeader().setFlag(Flags.AA);
        var key = name.equals(DOMAIN) ? "" : name.relativize(DOMAIN).toString().toLowerCase(Locale.ROOT);
        addAddresses(response, Section.ANSWER, name, zone.addresses(key), type);
        if (type == Type.SRV || type == Type.ANY) {
            addTargets(response, name, zone.targets(key), zone);
        }
        if (response.getSection(Section.ANSWER).isEmpty()) {
            response.addRecord(SOA, key.isEmpty() && type == Type.SOA ? Section.ANSWER : Section.AUTHORITY);
        }
        return zone.exists(key) ? Rcode.NOERROR : Rcode.NXDOMAIN;
    }

    private static void addTargets(Message response, Name name, Set<Zone.Target> targets, Zone zone) {
        var described = new HashSet<String>();
        for (var target : sample(targets)) {
            absolute(target.name())
                    .filter(host -> target.port() > 0 && target.port() <= PORT_MAX)
                    .ifPresent(host -> {
                        response.addRecord(
                                new SRVRecord(name, DClass.IN, TTL_SECONDS, 0, 1, target.port(), host), Section.ANSWER);
                        if (described.add(target.name())) {
                            addAddresses(response, Section.ADDITIONAL, host, zone.addresses(target.name()), Type.ANY);
                        }
                    });
        }
    }

    private static void addAddresses(Message response, int section, Name name, Set<String> addresses, int type) {
        for (var address : sample(addresses)) {
            var v4 = Address.toByteArray(address, Address.IPv4);
            var v6 = Address.toByteArray(address, Address.IPv6);
            if (v4 != null && (type == Type.A || type == Type.ANY)) {
                response.addRecord(new ARecord(name, DClass.IN, TTL_SECONDS, v4), section);
            } else if (v6 != null && (type == Type.AAAA || type == Type.ANY)) {
                response.addRecord(new AAAARecord(name, DClass.IN, TTL_SECONDS, v6), section);
            }
        }
    }

    private static Optional<Name> absolute(String name) {
        try {
            return Optional.of(Name.fromString(name, DOMAIN));
        } catch (TextParseException tooLong) {
            return Optional.empty();
        }
    }

    private static <T> List<T> sample(Set<T> records) {
        var shuffled = new ArrayList<>(records);
        Collections.shuffle(shuffled);
        return shuffled.subList(0, Math.min(RECORDS_MAX, shuffled.size()));
    }
}
