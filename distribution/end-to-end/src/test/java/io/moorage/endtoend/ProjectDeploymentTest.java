package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.StockImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Teams deploy project directories on a {@link MultiHostCluster}, from a host without Docker and without a registry. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("buildah")
@Tag("postgres")
class ProjectDeploymentTest {
    private static final String PAGE =
            "curl -sS --cacert cert.pem --resolve shop.localhost:8443:%s https://shop.localhost:8443/"
                    .formatted(GATEWAY);

    private static final String BUSYBOX = """
            FROM scratch
            COPY busybox /bin/
            RUN ["/bin/busybox", "--install", "-s", "/bin"]
            """;

    private static final String SITE = BUSYBOX + """
            RUN echo "installing $((6 * 7))" && mkdir /www && chown 101:101 /www
            USER 101
            EXPOSE 8080
            CMD ["httpd", "-f", "-p", "8080", "-h", "/www"]
            COPY index.html /www/
            """;

    private static final String VISITS = BUSYBOX + """
            COPY client /
            COPY start /
            CMD ["sh", "/start"]
            """;

    private static final String START = """
            psql -h db -U postgres -c 'create table if not exists starts (word text)' -c "insert into starts values ('%s')" || exit
            mkdir -p /www
            psql -h db -U postgres -Atc "select string_agg(word, '+' order by word) from starts" >/www/index.html
            exec httpd -f -p 8080 -h /www
            """;

    private static final String COMPOSE = """
            services:
              web:
                build: ./web
                expose: [8080]
                depends_on:
                  db: {condition: service_healthy}
              db:
                image: postgres:test
                healthcheck: {test: pg_isready -h 127.0.0.1, interval: 1s, retries: 120}
                volumes: [data:/var/lib/postgresql/data]
            volumes:
              data:
            """;

    private static MultiHostCluster cluster;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.addPolicy("protect_services", "{\"ingress_addresses\": [\"%s\"]}".formatted(GATEWAY));
        cluster.addPolicy("image_users", "[\"*\"]");
        cluster.start("--archive " + directory.resolve("store"), "--https " + GATEWAY + ":8443");
        cluster.operator().output("""
                echo '{"read_certificate_keys": [{"principals": {"values": ["proxy"]}, "roles": {"type": "ANY"}}]}' >acls
                moor rules apply --acls acls""");
        cluster.agents()
                .forEach(agent ->
                        agent.output("moor plugin install firewall\n" + StockImages.postgres("postgres:test")));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    void shouldServeADockerfileProjectOverHttpsThenChangeItAndRollItBack() throws IOException {
        var team = cluster.team();
        assertThat(team.run("docker version").exitCode()).isNotZero();
        write(team, "site/Dockerfile", SITE);
        write(team, "site/index.html", "first page");
        team.output("""
                cp "$(command -v busybox)" site
                openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=shop.localhost \\
                  -addext subjectAltName=DNS:shop.localhost
                cat cert.pem key.pem | moor secret set site-tls
                cd site; moor init
                printf '%s\\n' 'instances: 2' 'constraints: [[hostname, GROUP_BY]]' 'stopTimeout: 1s' \\
                  'routes: [shop.localhost]' 'proxy: {certificate: site-tls}' >>moorage.yaml""");

        assertThat(team.output("moor run site/moorage.yaml")).contains("installing 42");
        team.await(PAGE, "first page");
        cluster.agents().forEach(agent -> agent.await("docker ps --format '{{.Command}}'", "httpd"));
        assertThat(team.output("moor run site/moorage.yaml")).doesNotContain("STEP");

        write(team, "site/index.html", "second page");
        assertThat(team.output("moor run site/moorage.yaml")).contains("STEP").doesNotContain("installing 42");
        assertThat(team.output(PAGE)).isEqualTo("second page");

        write(team, "site/Dockerfile", SITE + "RUN echo \"no $((1 + 1))nd compiler\" >&2; exit 3\n");
        var failed = team.run("moor run site/moorage.yaml");
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.output().substring(failed.output().indexOf("Cannot build")))
                .contains("no 2nd compiler", "exit 3");
        assertThat(team.output(PAGE)).isEqualTo("second page");

        team.output("moor rollback site");
        assertThat(team.output(PAGE)).isEqualTo("first page");
    }

    @Test
    void shouldRunAComposeProjectWithABuildAndADatabase() throws IOException {
        var team = cluster.tenant("blue");
        write(team, "visits/compose.yaml", COMPOSE);
        write(team, "visits/web/Dockerfile", VISITS);
        write(team, "visits/web/start", START.formatted("first"));
        team.output("""
                cd visits/web; cp "$(command -v busybox)" .; mkdir -p client/usr/bin
                psql=$(ls /usr/lib/postgresql/*/bin/psql | tail -1); cp $psql client/usr/bin
                cp -L --parents $(ldd $psql | grep -o '[[:space:]]/[^ ]*') client""");
        var page = "moor exec /visits/web -- wget -qO- http://web:8080/";

        team.output("moor run visits/compose.yaml");
        team.await(page, "first");

        write(team, "visits/web/start", START.formatted("second"));
        team.output("moor run visits/compose.yaml");
        team.await(page, "first+second");
        assertThat(team.output("moor volume list")).contains("data");
    }

    private static void write(TestHost host, String file, String text) throws IOException {
        var path = host.home().resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
