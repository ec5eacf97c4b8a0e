package io.moorage.master.acme;

import io.moorage.master.settings.DnsAddress;
import io.moorage.master.settings.TsigKey;
import java.io.IOException;
import java.util.function.BiConsumer;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

/** Changes a zone by signed updates to its primary server (RFC 2136). */
public record DnsUpdate(DnsAddress server, TsigKey key) implements DnsPublisher {
    private static final int TTL_SECONDS = 60;

    @Override
    public void add(TxtRecord record, DnsLookup lookup) throws DnsException {
        send(record, lookup, Update::add);
    }

    @Override
    public void remove(TxtRecord record, DnsLookup lookup) throws DnsException {
        send(record, lookup, Update::delete);
    }

    private void send(TxtRecord record, DnsLookup lookup, BiConsumer<Update, TXTRecord> change) throws DnsException {
        var name = Name.fromConstantString(record.name());
        var zone = lookup.zoneOf(name);
        var update = new Update(zone);
        change.accept(update, new TXTRecord(name, DClass.IN, TTL_SECONDS, record.value()));
        var client = DnsLookup.client(server);
        client.setTCP(true);
        client.setTSIGKey(key.signer());
        Message response;
        try {
            response = client.send(update);
        } catch (IOException e) {
            throw new DnsException(
                    "the DNS server %s did not respond over TCP (%s). Check 'acme-dns-server'".formatted(server, e), e);
        }
        if (response.getRcode() != Rcode.NOERROR || !response.isVerified()) {
            throw new DnsException("the DNS server %s did not accept the update of '%s' in zone '%s' (%s)"
                            .formatted(server, name, zone, cause(response))
                    + ". Check 'acme-dns-key', the key's rights to that name, and the clocks");
        }
    }

    private static String cause(Message response) {
        var signature = response.getTSIG();
        if (signature != null && signature.getError() != Rcode.NOERROR) {
            return Rcode.TSIGstring(signature.getError());
        }
        return response.getRcode() == Rcode.NOERROR ? "no valid signature" : Rcode.string(response.getRcode());
    }
}
