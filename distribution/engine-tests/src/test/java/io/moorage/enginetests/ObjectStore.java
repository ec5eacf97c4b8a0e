package io.moorage.enginetests;

import java.nio.file.Files;
import java.nio.file.Path;

/** Moto's imitation of S3 on an offline host, with one bucket. */
record ObjectStore(OfflineHost host, Shell.Job server, Path plugin) {
    private static final String MOTO_VERSION = "5.2.5";
    private static final String PORT = "9000";
    private static final String ENDPOINT = "http://127.0.0.1:" + PORT;
    private static final String CURL = "curl -fsS -m 60 --noproxy '*' " + ENDPOINT + "/state";

    /** Starts the server, and stores the credentials as secrets. Downloads moto and Flink's plugin at the first use. */
    static ObjectStore start(OfflineHost host) throws Exception {
        var flink = Example.of("flink").json().path("version").asText();
        var home = Shell.CACHE.resolve("s3-%s-%s".formatted(MOTO_VERSION, flink));
        if (!Files.exists(home.resolve(".installed"))) {
            Shell.create(host.shell.home())
                    .run("""
                    export HOME=%4$s
                    python3 -m venv %1$s
                    cd %1$s
                    bin/pip install --no-compile 'moto[s3]==%2$s' flask flask-cors
                    mvn --batch-mode --quiet org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy \\
                      -Dartifact=org.apache.flink:flink-s3-fs-presto:%3$s -Dmdep.stripVersion -DoutputDirectory=.
                    touch .installed""".formatted(home, MOTO_VERSION, flink, System.getProperty("user.home")));
        }
        var server = host.shell.start("exec %s/bin/moto_server -H 127.0.0.1 -p %s".formatted(home, PORT));
        server.await(
                "the bucket",
                () -> host.shell.run(CURL + " -X PUT && echo created || true").contains("created"));
        host.shell.run("echo test-id | moor secret set s3/id; echo test-key | moor secret set s3/key");
        return new ObjectStore(host, server, home.resolve("flink-s3-fs-presto.jar"));
    }

    /** Adds the manual's fields for checkpoints in S3. The secrets are Flink's only source of credentials. */
    Example configure(Example flink) throws Exception {
        return flink.with("""
                {'fetch': [{'url': '%s', 'path': 'plugins/s3/s3.jar'}],
                 'env': {'AWS_ACCESS_KEY_ID': {'secret': 's3/id'}, 'AWS_SECRET_ACCESS_KEY': {'secret': 's3/key'},
                         'AWS_EC2_METADATA_DISABLED': 'true'},
                 'config': {'conf/config.yaml': {'execution.checkpointing.dir': 's3://state/flink',
                                                 's3.endpoint': '%s', 's3.path.style.access': true}}}""".formatted(plugin.toUri(), ENDPOINT));
    }

    /** Returns the bucket's listing in XML. */
    String list() throws Exception {
        return host.shell.run(CURL);
    }

    void stop() throws InterruptedException {
        server.process().destroyForcibly().waitFor();
    }
}
