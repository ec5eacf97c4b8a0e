package io.moorage.cli.client;

import java.io.IOException;
import java.net.HttpURLConnection;

/** Carries the requests of a {@link MasterClient} that runs in a master, on behalf of that master's caller. */
public interface Relay {
    /** Prepares a request that has the caller's credentials. */
    HttpURLConnection open(String method, String url, int readMillisMax) throws IOException;

    /** Returns the body of the response, whatever its status. */
    String text(HttpURLConnection connection) throws IOException;
}
