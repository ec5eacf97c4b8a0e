package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The parser of a driver's {@code master} argument. */
final class MasterAddresses {
    private static final int PORT_DEFAULT = 5050;
    private static final String TLS_VARIABLE = "LIBPROCESS_SSL_ENABLED";
    private static final String FIX =
            "Write the masters' addresses as HOST:PORT[,HOST:PORT...], with https:// in front for TLS.";

    private MasterAddresses() {}

    /** Parses any form of the argument, and connects to nothing. */
    static MasterSource source(String master, boolean hasCredential, Map<String, String> environment)
            throws IOException {
        String text = resolve(master);
        // Only a zk:// address may load the lookup's classes.
        if (text.startsWith("zk://")) {
            boolean allowsClearText = environment.getOrDefault(TLS_VARIABLE, "").matches("0|false");
            return new ZooKeeperMasters(text, requiresTls(environment), hasCredential && !allowsClearText);
        }
        List<URI> endpoints = parse(text, requiresTls(environment));
        return () -> endpoints;
    }

    /** Returns the scheduler endpoints. One {@code https://} selects TLS for the whole list. */
    static List<URI> parse(String master, boolean tls) throws IOException {
        String list = resolve(master);
        if (list.contains("zk://")) {
            // The address may contain a password, so the message omits it.
            throw new IOException("Cannot use a zk:// address as part of another address. " + FIX);
        }
        if (list.equals("local")) {
            throw new IOException(
                    "Cannot use master 'local': the driver has no embedded cluster. Run 'moor up'. " + FIX);
        }
        List<URI> endpoints = new ArrayList<>();
        for (String address : list.split(",", -1)) {
            endpoints.add(endpoint(address.trim(), tls || list.contains("https://")));
        }
        return endpoints;
    }

    /** Returns the endpoint that a redirect names. A redirect never turns TLS off. */
    static URI redirect(URI from, String location) throws IOException {
        return endpoint(location, isTls(from) || location.startsWith("https://"));
    }

    static boolean requiresTls(Map<String, String> environment) {
        return environment.getOrDefault(TLS_VARIABLE, "").matches("1|true");
    }

    static boolean isTls(URI endpoint) {
        return endpoint.getScheme().equals("https");
    }

    private static String resolve(String master) throws IOException {
        String text = master.trim();
        return text.startsWith("file://") ? read(Paths.get(text.substring("file://".length()))) : text;
    }

    private static String read(Path file) throws IOException {
        try {
            return new String(Files.readAllBytes(file), UTF_8).trim();
        } catch (IOException e) {
            throw new IOException("Cannot read the master address from '" + file + "': " + e, e);
        }
    }

    static URI endpoint(String address, boolean tls) throws IOException {
        String bare = address.replaceFirst("^((https?:)?//)?(.*@)?", "");
        try {
            URI uri = new URI("//" + bare);
            if (uri.getHost() == null || uri.getPort() == 0 || uri.getPort() > 65535 || bare.contains("://")) {
                throw new URISyntaxException(bare, "Invalid host or port");
            }
            int port = uri.getPort() < 0 ? PORT_DEFAULT : uri.getPort();
            return new URI(tls ? "https" : "http", null, uri.getHost(), port, "/api/v1/scheduler", null, null);
        } catch (URISyntaxException e) {
            throw new IOException("Cannot parse master address '" + bare + "'. " + FIX, e);
        }
    }
}
