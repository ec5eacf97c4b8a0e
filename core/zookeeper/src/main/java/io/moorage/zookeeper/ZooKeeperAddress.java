package io.moorage.zookeeper;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An address of the form {@code zk://[USER:PASSWORD@]HOST[:PORT][,HOST[:PORT]...]/PATH}. Its text omits the credentials. */
public final class ZooKeeperAddress {
    public static final String SCHEME = "zk://";

    private static final Pattern SERVER = Pattern.compile("(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?");
    private static final int PORT_MAX = 65_535;

    private final Optional<String> credentials;
    private final String servers;
    private final String path;

    private ZooKeeperAddress(Optional<String> credentials, String servers, String path) {
        this.credentials = credentials;
        this.servers = servers;
        this.path = path;
    }

    public static boolean matches(String text) {
        return text.trim().startsWith(SCHEME);
    }

    /** Parses an address, or throws IllegalArgumentException. The message never quotes the text, which may hold a password. */
    public static ZooKeeperAddress parse(String text) {
        if (!matches(text)) {
            throw invalid("it does not start with " + SCHEME);
        }
        String rest = text.trim().substring(SCHEME.length());
        int slash = rest.indexOf('/');
        String path = slash < 0 ? "" : rest.substring(slash).replaceFirst("/$", "");
        if (path.isEmpty()) {
            throw invalid("it has no path");
        } else if (path.contains("@")) {
            throw invalid("the password contains '/', or the path contains '@'");
        } else if ((path + "/").matches("(?s).*(/\\.{0,2}/|[^!-~]).*")) {
            throw invalid("the path has an empty or relative part, or a character other than printable ASCII");
        }
        int at = rest.lastIndexOf('@');
        Optional<String> credentials = at < 0 ? Optional.empty() : Optional.of(rest.substring(0, at));
        if (credentials.isPresent() && credentials.get().indexOf(':') < 1) {
            throw invalid("the text before '@' is not USER:PASSWORD");
        }
        String servers = rest.substring(at + 1, slash);
        for (String server : servers.split(",", -1)) {
            if (!isServer(server)) {
                throw invalid("a server is not HOST:PORT with a port from 1 to " + PORT_MAX);
            }
        }
        return new ZooKeeperAddress(credentials, servers, path);
    }

    /** Removes the credentials of all addresses in a message, even of malformed ones. */
    public static String redact(String message) {
        return message.replaceAll("(?i)zk:/+(\\S*@|[^/\\n']*@)", SCHEME);
    }

    private static boolean isServer(String text) {
        Matcher server = SERVER.matcher(text);
        if (!server.matches()) {
            return false;
        }
        String port = server.group(1);
        return port == null || (Integer.parseInt(port) > 0 && Integer.parseInt(port) <= PORT_MAX);
    }

    private static IllegalArgumentException invalid(String cause) {
        return new IllegalArgumentException("Cannot parse the ZooKeeper address: " + cause
                + ". Use zk://HOST:PORT[,HOST:PORT...]/PATH, with USER:PASSWORD@ before the hosts if needed.");
    }

    Optional<String> credentials() {
        return credentials;
    }

    public String servers() {
        return servers;
    }

    String path() {
        return path;
    }

    @Override
    public String toString() {
        return SCHEME + servers + path;
    }
}
