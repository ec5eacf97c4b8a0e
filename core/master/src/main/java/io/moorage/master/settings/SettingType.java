package io.moorage.master.settings;

import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.master.identity.OidcConfig;
import io.moorage.master.outbound.OperatorWebhook;
import io.moorage.trust.Pem;
import io.moorage.workload.format.Units;
import java.math.BigDecimal;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values that a setting accepts.
 *
 * @param label the placeholder in help texts
 * @param expected completes the sentence "Expected ..."
 * @param parser returns empty, or throws {@link IllegalArgumentException}, for an invalid text
 */
public record SettingType<T>(String label, String expected, Function<String, Optional<T>> parser) {
    /** The label of a value that flags and the CLI read from a file. */
    public static final String FILE = "FILE";

    private static final String COMMAS = ", separated by commas";

    public static final SettingType<Boolean> SWITCH = new SettingType<>(
            "true|false",
            "true or false",
            text -> Optional.of(text).filter(Set.of("true", "false")::contains).map(Boolean::valueOf));

    /** A URL that is a secret. */
    public static final SettingType<OperatorWebhook> WEBHOOK =
            new SettingType<>("URL", "an http or https URL without a user name or fragment", OperatorWebhook::parse);

    static final SettingType<List<X509Certificate>> CERTIFICATES =
            new SettingType<>(FILE, "PEM certificates", SettingType::certificates);

    public static final SettingType<Long> SIZE = new SettingType<>(
            "SIZE", "a positive size with a unit, such as 512KiB, 100MiB or 2GiB", SettingType::bytes);

    static final SettingType<Long> LARGE_SIZE = new SettingType<>(
            "SIZE", "at least 1MiB, with a unit", text -> bytes(text).filter(bytes -> bytes >= 1 << 20));

    static final SettingType<URI> HTTPS_URL = new SettingType<>(
            "URL",
            "an https:// URL without a user name",
            text -> Optional.of(URI.create(text))
                    .filter(url ->
                            "https".equals(url.getScheme()) && url.getHost() != null && url.getUserInfo() == null));

    static final SettingType<URI> BASE_URL = new SettingType<>(
            "URL",
            "an https URL without user info, query or fragment; http is allowed only on loopback",
            text -> Optional.of(URI.create(text)).filter(OidcConfig::isIssuer));

    static final SettingType<String> EMAIL =
            text("ADDRESS", "one address, such as ops@example.org", "[\\w.+'=-]+@[\\w.-]+");

    /** A domain leaves room for {@code _acme-challenge} in a DNS name. */
    static final SettingType<List<String>> WILDCARDS = list(
            "*.DOMAIN",
            "names such as *.preview.example.org",
            name -> Optional.of(name.toLowerCase(Locale.ROOT))
                    .filter(lower ->
                            lower.length() <= 239 && lower.matches("\\*(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?){2,}")));

    static final SettingType<String> PROGRAM =
            text("PROGRAM", "an absolute path without spaces or arguments", "/[^\\s\\p{Cntrl}]+");

    static final SettingType<DnsAddress> DNS_SERVER =
            new SettingType<>("HOST[:PORT]", "HOST, HOST:PORT or [IPV6]:PORT", DnsAddress::parse);

    static final SettingType<TsigKey> TSIG_KEY = new SettingType<>(
            FILE, "the output of tsig-keygen, or ALGORITHM:NAME:BASE64, with hmac-sha1 to hmac-sha512", TsigKey::parse);

    static final SettingType<List<Role>> ROLES = list("ROLE", "role names", name -> Optional.of(new Role(name)));

    static final SettingType<Duration> SECONDS = seconds(Duration.ofDays(1));

    public static final SettingType<String> LOCATION = text(
            "DIR|s3://BUCKET/PREFIX",
            "an absolute path or a URL such as s3://BUCKET/PREFIX",
            "/\\P{Cntrl}*|[a-z][a-z0-9+.-]*://\\P{Cntrl}+");

    static final SettingType<Map<PluginId, Map<String, String>>> PLUGIN_SETTINGS =
            new SettingType<>(FILE, "one PLUGIN.KEY=VALUE per line", text -> Optional.of(PluginKeys.parse(text)));

    private static final Pattern SIZE_PATTERN = Pattern.compile("(\\d+(?:\\.\\d+)?) ?(B|[KMGT]I?B?)");

    public Optional<T> parse(String text) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    static SettingType<Integer> number(String label, int min, int max) {
        return new SettingType<>(
                label,
                "a number from %d to %d".formatted(min, max),
                text -> Optional.of(Integer.parseInt(text)).filter(number -> number >= min && number <= max));
    }

    /** Returns whether the flag may be repeated. */
    public boolean isList() {
        return expected.endsWith(COMMAS);
    }

    static <T> SettingType<List<T>> list(String label, String plural, Function<String, Optional<T>> element) {
        return new SettingType<>(
                label,
                plural + COMMAS,
                text -> Optional.of(Stream.of(text.split(",", 0))
                        .map(part -> element.apply(part).orElseThrow(IllegalArgumentException::new))
                        .toList()));
    }

    static SettingType<String> text(String label, String expected, String pattern) {
        return new SettingType<>(label, expected, text -> Optional.of(text).filter(given -> given.matches(pattern)));
    }

    static SettingType<String> line(String label) {
        return text(label, "one line of text", ".+");
    }

    /** A time that may also be a bare number of seconds. */
    static SettingType<Duration> seconds(Duration max) {
        var time = time(max);
        return new SettingType<>(
                time.label, time.expected, text -> time.parse(text.matches("\\d+") ? text + "s" : text));
    }

    static SettingType<Duration> time(Duration max) {
        return time(Duration.ofSeconds(1), max);
    }

    static SettingType<Duration> time(Duration min, Duration max) {
        return new SettingType<>(
                "TIME",
                "a time from %s to %s".formatted(Units.text(min), Units.text(max)),
                text -> Units.duration(text).filter(time -> time.compareTo(min) >= 0 && time.compareTo(max) <= 0));
    }

    /** Units are powers of 1024, as in Mesos and Docker. */
    private static Optional<Long> bytes(String text) {
        var size = SIZE_PATTERN.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!size.matches()) {
            return Optional.empty();
        }
        long unit = 1L << (10 * "BKMGT".indexOf(size.group(2).charAt(0)));
        var bytes =
                new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(unit)).toBigInteger();
        return bytes.signum() > 0 && bytes.bitLength() < Long.SIZE ? Optional.of(bytes.longValue()) : Optional.empty();
    }

    private static Optional<List<X509Certificate>> certificates(String text) {
        try {
            return Optional.of(Pem.certificates(text)).filter(found -> !found.isEmpty());
        } catch (CertificateException invalid) {
            return Optional.empty();
        }
    }
}
