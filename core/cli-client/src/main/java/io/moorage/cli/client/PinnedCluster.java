package io.moorage.cli.client;

import io.moorage.protocol.api.StatusApi;
import io.moorage.trust.Certificates;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;

/** A cluster that is known only by its masters' addresses and the fingerprint of its CA, as a token or a team's line gives them. */
public record PinnedCluster(List<MasterAddress> masters, String fingerprint) {
    public PinnedCluster {
        masters = masters.stream().map(MasterAddress::withTls).distinct().toList();
    }

    public static PinnedCluster of(List<String> masters, String fingerprint) {
        return new PinnedCluster(MasterAddress.parseAll(String.join(",", masters), "the list of masters"), fingerprint);
    }

    /** Returns a client of the first master that responds. It trusts only this CA, and reads and writes no file. */
    public MasterClient client(Invocation invocation) {
        var trust = Authorities.exactly(fingerprint, invocation);
        var clients = masters.stream()
                .map(address -> new MasterClient(address, "the command line").believing(trust))
                .toList();
        return clients.stream().filter(MasterClient::answers).findFirst().orElse(clients.getFirst());
    }

    /** Downloads the CA's certificate. */
    public X509Certificate authority(Invocation invocation) {
        return Certificates.parse(client(invocation)
                .get(StatusApi.GET_AUTHORITY.url())
                .orFail("Cannot download the cluster's CA certificate.", "Check the master's log.")
                .text());
    }

    /** Returns the value for {@code --master}. */
    public String urls() {
        return masters.stream().map(MasterAddress::url).collect(Collectors.joining(","));
    }
}
