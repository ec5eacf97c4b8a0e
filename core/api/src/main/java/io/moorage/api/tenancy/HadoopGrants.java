package io.moorage.api.tenancy;

import java.util.List;
import java.util.regex.Pattern;

/** The rule {@code hadoop_uris}. It needs a grant because the Hadoop client has the host's network and configuration. */
final class HadoopGrants {
    /** What {@code *} covers. Other schemes, such as {@code har} and {@code viewfs}, can lead to the host's files. */
    private static final Pattern REMOTE = Pattern.compile("(?:hdfs|hftp|s?webhdfs|s3[an]?|gs|abfss?|wasbs?|adl)://");

    /** Excludes patterns, escapes and parent directories, so that the client reads the path that was checked. */
    private static final Pattern PLAIN = Pattern.compile("(?!.*/\\.\\.(?:/|$))[\\w./:+=@,~-]*");

    private HadoopGrants() {}

    static boolean allow(List<String> grants, String uri) {
        return PLAIN.matcher(uri).matches()
                && grants.stream()
                        .anyMatch(grant -> grant.equals("*")
                                ? REMOTE.matcher(uri).lookingAt()
                                : (uri + "/").startsWith(grant.endsWith("/") ? grant : grant + "/"));
    }
}
