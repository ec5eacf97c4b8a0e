package io.moorage.master.settings;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.xbill.DNS.TSIG;

/**
 * The key that signs DNS updates (RFC 8945).
 *
 * @param secret in base64
 */
public record TsigKey(String algorithm, String name, String secret) {
    private static final String ALGORITHM = "(?<algorithm>hmac-sha(?:1|224|256|384|512))";
    private static final String NAME = "(?<name>[\\w.-]{1,253})";
    private static final String SECRET = "(?<secret>[a-z0-9+/]{2,1024}={0,2})";

    /** As for {@code nsupdate -y}. Knot's {@code keymgr -t} prints it as a comment, before its own form. */
    private static final Pattern LINE =
            Pattern.compile("(?is)(?:# )?%s:%s:%s(?:\\R.*)?".formatted(ALGORITHM, NAME, SECRET));

    /** As BIND's {@code tsig-keygen} prints it. */
    private static final Pattern BLOCK =
            Pattern.compile("(?i)key\\s+\"?%s\"?\\s*\\{\\s*algorithm\\s+\"?%s\"?;\\s*secret\\s+\"%s\";\\s*};"
                    .formatted(NAME, ALGORITHM, SECRET));

    public static Optional<TsigKey> parse(String text) {
        return Stream.of(LINE.matcher(text.strip()), BLOCK.matcher(text.strip()))
                .filter(Matcher::matches)
                .map(match -> new TsigKey(
                        match.group("algorithm").toLowerCase(Locale.ROOT), match.group("name"), match.group("secret")))
                .filter(TsigKey::isValid)
                .findFirst();
    }

    public TSIG signer() {
        return new TSIG(algorithm, name, secret);
    }

    private boolean isValid() {
        try {
            var unused = signer();
            return true;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "TsigKey[%s]".formatted(name);
    }
}
