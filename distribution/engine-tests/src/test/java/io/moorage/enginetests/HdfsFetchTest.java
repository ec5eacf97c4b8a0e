package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fetches from a real HDFS with the real client. */
@Tag("full")
@Tag("engines")
@Tag("root")
class HdfsFetchTest {
    /** Hadoop's jars come without its scripts. The copy is for users who cannot enter the repository. */
    private static final String INSTALL_CLIENT = """
            client=$HOME/hadoop-client
            mkdir -p $client/bin $client/conf
            echo '<configuration/>' >$client/conf/core-site.xml
            cp -r $(readlink .engine/home)/lib $client/lib
            cat >$client/bin/hadoop <<END
            #!/bin/sh
            shift
            exec $(readlink -f .engine/java)/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '$client/conf:$client/lib/*' \\
              org.apache.hadoop.fs.FsShell "\\$@"
            END
            chmod -R a+rX $client
            chmod a+x $client/bin/hadoop ${client%/*}
            """;

    private static final String UPLOAD = """
            mkdir -p up/dir up/private
            echo packed >tool; tar -czf up/app.tgz tool; echo plain >up/dir/file; echo secret >up/private/file
            bin/hadoop fs -Ddfs.replication=1 -put up /up
            bin/hadoop fs -chmod 700 /up/private
            """;

    @Test
    void shouldFetchWithTheRightsOfARolesUser() throws Exception {
        try (var host = new OfflineHost("hadoop")) {
            // given
            var hadoop = host.run(Example.of("hadoop")
                    .with("{'components': {'nodemanager': {'instances': 0}, 'datanode': {'instances': 1}}}"));
            var install = "HOME=%s\n%s".formatted(host.shell.home(), INSTALL_CLIENT);
            hadoop.client("namenode", UPLOAD + install).expect(0);
            var root = hadoop.endpoint("hdfs") + "/up";

            // when
            var first = run(
                    host, "first", 0, "{'uri': '%1$s/app.tgz', 'cache': true}, {'uri': '%1$s/dir'}".formatted(root));
            var second = run(host, "second", 0, "{'uri': '%s/app.tgz', 'cache': true}".formatted(root));
            var denied = run(host, "denied", 1, "{'uri': '%s/private/file'}".formatted(root));

            // then
            assertThat(first).contains("packed\nplain", "was downloaded into the cache");
            assertThat(second).contains("packed", "was copied from the cache");
            assertThat(denied).contains("Permission denied: user=role1900000001");
        }
    }

    /** Runs a batch job, and returns the output of the CLI and the task. */
    private static String run(OfflineHost host, String id, int exitCode, String fetch) throws Exception {
        var job = """
                {'kind': 'batch', 'id': '%s', 'user': '1900000001:1900000001', 'cpus': 0.1, 'mem': 32, 'array': 1,
                 'command': 'cat tool dir/file || true', 'fetch': [%s]}""".formatted(id, fetch);
        var file = Files.writeString(host.file(id + ".json"), job.replace('\'', '"'));
        host.shell.start("moor run " + file).expect(exitCode);
        return host.shell.run("moor files %1$s stdout; moor files %1$s stderr".formatted(id));
    }
}
