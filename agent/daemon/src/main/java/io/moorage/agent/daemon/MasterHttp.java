package io.moorage.agent.daemon;

import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.trust.MasterTransport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Moves files to and from the master on connections of their own, so that the link's messages never wait behind them. A ticket or a
 * grant from the link authorizes each request. Thread-safe; blocks.
 */
final class MasterHttp {
    private static final int SILENCE_MILLIS_MAX = 60_000;

    private final Supplier<Optional<AgentSettings.Address>> master;
    private final Optional<AgentIdentity> identity;

    /** The master is overloaded, or cannot use its store. */
    static final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnavailableException() {
            super("the masters cannot read their store");
        }
    }

    MasterHttp(Supplier<Optional<AgentSettings.Address>> master, Optional<AgentIdentity> identity) {
        this.master = master;
        this.identity = identity;
    }

    /** Returns the bytes of a download. */
    InputStream get(ToAgent.InputData.Download download) throws IOException {
        var connection = toMaster("GET", download.path(), download.grant());
        int status = connection.getResponseCode();
        if (status == HttpURLConnection.HTTP_OK) {
            return connection.getInputStream();
        }
        connection.disconnect();
        throw status == HttpURLConnection.HTTP_UNAVAILABLE
                ? new UnavailableException()
                : new IOException("the master responded with status " + status);
    }

    /** Writes a body. */
    interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Sends {@code length} bytes of a file that has {@code size} in all. */
    void put(String ticket, long size, long length, Body body) throws IOException {
        var connection = toMaster("PUT", LinkProtocol.TRANSFER_PATH + "?ticket=" + ticket, "");
        try {
            connection.setRequestProperty("X-Moor-Size", Long.toString(size));
            body.writeTo(MasterTransport.body(connection, "application/octet-stream", length));
            connection.getInputStream().close();
        } catch (IOException e) {
            connection.disconnect();
            throw e;
        }
    }

    /** @param grant empty if the path has a ticket */
    HttpURLConnection toMaster(String method, String path, String grant) throws IOException {
        var address = master.get().orElseThrow(() -> new IOException("no master is connected"));
        var host = address.host().contains(":") && !address.host().startsWith("[")
                ? "[" + address.host() + "]"
                : address.host();
        var url = (identity.isPresent() ? "https://" : "http://") + host + ":" + address.port() + path;
        return new MasterTransport(() -> identity.flatMap(AgentIdentity::sockets), true)
                .open(method, url, Optional.of(grant).filter(given -> !given.isEmpty()), SILENCE_MILLIS_MAX);
    }
}
