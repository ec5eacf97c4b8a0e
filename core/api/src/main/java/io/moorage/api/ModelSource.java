package io.moorage.api;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a model at one version.
 *
 * @param url {@code hf://ORG/NAME}, {@code s3://BUCKET/PREFIX}, or the HTTP or HTTPS URL of one file
 * @param pin the hub's commit, the SHA-256 of the S3 listing, or the SHA-256 of the file, in hexadecimal
 * @param files the patterns of the files to download; empty for all
 * @param exclude the patterns of the files to leave out
 * @param endpoint the URL of the hub or S3 server; empty for the default
 * @param region the S3 bucket's region
 */
@Experimental
public record ModelSource(
        String url,
        String pin,
        List<String> files,
        List<String> exclude,
        Optional<String> endpoint,
        Optional<String> region) {
    public static final String HUB = "hf://";
    public static final String S3 = "s3://";
    public static final int URL_LENGTH_MAX = 4096;
    public static final int PATTERNS_MAX = 64;
    public static final int PATTERN_LENGTH_MAX = 256;

    private static final String SERVER = "https?://([\\w.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?";
    private static final Pattern URL = Pattern.compile("hf://\\w[\\w.-]{0,95}(/\\w[\\w.-]{0,95})?"
            + "|s3://[a-z0-9][a-z0-9.-]{1,62}(/\\P{Cntrl}*)?"
            + "|" + SERVER + "/([!-~&&[^?#]]*/)?\\w[\\w.+-]{0,199}(\\?[!-~&&[^#]]*)?");
    private static final Pattern ENDPOINT = Pattern.compile(SERVER + "(/[\\w./~-]*)?");
    private static final Pattern REGION = Pattern.compile("[A-Za-z0-9-]{1,64}");
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40}");

    public ModelSource {
        files = List.copyOf(files);
        exclude = List.copyOf(exclude);
    }

    public static boolean isCommit(String revision) {
        return COMMIT.matcher(revision).matches();
    }

    public boolean onHub() {
        return url.startsWith(HUB);
    }

    public boolean onS3() {
        return url.startsWith(S3);
    }

    /** Returns the URL without its query, which may have a signature. */
    public String label() {
        return onS3() ? url : url.split("\\?", 2)[0];
    }

    public boolean isPinned() {
        return onHub() ? isCommit(pin) : pin.matches("[0-9a-f]{64}");
    }

    /** Returns the name under which agents keep these files for a role. It starts with {@link #cachePrefix}. */
    public String cacheId(Role role) {
        // A file is identified by its checksum and name, so a new signature in its URL causes no download.
        var parts = List.of(
                role.value(), label(), pin, String.join("\n", files), String.join("\n", exclude), endpoint.orElse(""));
        return cachePrefix(role) + digest(String.join("\0", parts)).substring(0, 40);
    }

    /** Returns the start of all of a role's {@link #cacheId}s. */
    public static String cachePrefix(Role role) {
        return digest(role.value()).substring(0, 16) + "-";
    }

    private static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the first error in a field other than the pin, as a sentence. It quotes no URL, which may have a password. */
    public Optional<String> problem() {
        if (url.length() > URL_LENGTH_MAX || !URL.matcher(url).matches()) {
            return Optional.of(
                    "The URL must be hf://ORG/NAME, s3://BUCKET/PREFIX or https://HOST/PATH/FILE, without a password. A revision and files have their own fields.");
        }
        if (!endpoint.stream()
                .allMatch(one ->
                        one.length() <= URL_LENGTH_MAX && ENDPOINT.matcher(one).matches())) {
            return Optional.of("The endpoint must be an HTTP or HTTPS URL without a password or query.");
        }
        if (!region.stream().allMatch(one -> onS3() && REGION.matcher(one).matches())) {
            return Optional.of("A region needs an s3:// URL, and a name such as eu-west-1.");
        }
        if (!onHub() && !onS3() && (endpoint.isPresent() || !files.isEmpty() || !exclude.isEmpty())) {
            return Optional.of("The URL names one file, so remove 'files', 'exclude' and 'endpoint'.");
        }
        return Stream.of(files, exclude).allMatch(ModelSource::arePatterns)
                ? Optional.empty()
                : Optional.of("Use at most %d patterns of 1 to %d printable characters."
                        .formatted(PATTERNS_MAX, PATTERN_LENGTH_MAX));
    }

    private static boolean arePatterns(List<String> patterns) {
        return patterns.size() <= PATTERNS_MAX
                && patterns.stream()
                        .allMatch(one -> !one.isEmpty()
                                && one.length() <= PATTERN_LENGTH_MAX
                                && one.chars().noneMatch(Character::isISOControl));
    }
}
