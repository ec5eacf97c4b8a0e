package io.moorage.master.acme;

/** A way to change a zone. Both methods block, and leave the name's other values alone. */
public sealed interface DnsPublisher permits DnsCommand, DnsUpdate {
    void add(TxtRecord record, DnsLookup lookup) throws DnsException, InterruptedException;

    /** May be called again, and for a record that was never added. */
    void remove(TxtRecord record, DnsLookup lookup) throws DnsException, InterruptedException;
}
