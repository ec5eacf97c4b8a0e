package io.moorage.cli.workload.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.moorage.api.VolumeMount;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.InvalidTextException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The definitions that a project gets. A dash stands for an absent field. */
class FormatTranslationTest {
    private static final String VOLUMES = """
            volumes:
              data:
              big: {name: shared, x-moorage: {size: 20g}}
              theirs: {external: true}
              bound: {driver_opts: {type: none, o: bind, device: /srv/b}}
              remote: {driver_opts: {type: nfs, o: addr=nas, device: ':/x'}}
            secrets: {key: {content: sesame}, stored: {external: true, name: tls/key}}
            networks: {back: {internal: true}, front: }
            configs: {motd: {content: '{{hello}}'}}
            """;

    private Translation translation;

    @BeforeEach
    void createFiles(@TempDir Path directory) throws IOException {
        translation = new Translation(directory).write("app/main.py", "").write("kept/db/.gitkeep", "");
    }

    @Test
    void shouldKeepTheValuesOfSecretsOutOfTheDefinitions() throws IOException {
        translation.write("pw", "hunter2").write("empty", "").environment.put("TOKEN", "t0ken");

        var services = translation.services("""
                name: p
                services:
                  web: {image: w, secrets: [pw, empty], x-moorage: {role: red}}
                  side: {image: w, secrets: [token, pw], network_mode: "service:web"}
                  init: {image: w, secrets: [pw]}
                  last: {image: w, depends_on: {init: {condition: service_completed_successfully}}}
                secrets: {pw: {file: pw}, empty: {file: empty}, token: {environment: TOKEN}, unused: {file: absent}}
                """);

        assertThat(services.stream().map(Service::json).toList().toString())
                .doesNotContain("hunter2", "t0ken", "upload");
        assertThat(translation.translated.getLast().secrets())
                .containsExactlyInAnyOrder(
                        new ProjectSecrets.Secret(Optional.of("red"), "compose/p/pw", "aHVudGVyMg=="),
                        new ProjectSecrets.Secret(Optional.of("red"), "compose/p/token", "dDBrZW4="),
                        new ProjectSecrets.Secret(Optional.empty(), "compose/p/pw", "aHVudGVyMg=="));
        translation.write("pw", "x".repeat(65_537));
        assertThatThrownBy(() -> translation.web("secrets: [pw]", "secrets: {pw: {file: pw}}"))
                .hasMessageContaining("64 KiB");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            init: false                            | /stopTimeout        | 10s
            init: false                            | /network            | own
            init: false                            | /health             | none
            init: false                            | /labels             | {MOORAGE_RESTART:on-failure,MOORAGE_ADDRESS_VARIABLES:false}
            init: false                            | /image/stopSignal   | true
            init: false                            | /limits             | {cpus:unlimited,mem:unlimited}
            init: false                            | /update             | {keep:0%,surge:0%}
            scale: 2                               | /update             | {keep:50%,surge:0%}
            deploy: {update_config: {order: start-first}} | /update      | -
            x-moorage: {update: {canaries: 1}}     | /update             | {canaries:1}
            x-moorage: {scale: {max: 3, cpus: 70%}} | /instances         | -
            restart: always                        | /labels/MOORAGE_RESTART | -
            restart: always, deploy: {restart_policy: {condition: none}} | /labels/MOORAGE_RESTART | on-failure
            mem_limit: 1.5g                        | /limits/mem         | 1536MiB
            entrypoint: [e, f], command: g         | /command            | [f,g]
            entrypoint: e, pull_policy: always     | /image              | {name:w,pull:always,options:[entrypoint=e,hostname=web],stopSignal:true}
            healthcheck: {test: a}                 | /health             | {command:a,every:30s,timeout:30s,startTimeout:300s,failures:0}
            healthcheck: {interval: 2s}            | /health/fromImage   | true
            healthcheck: {test: a, start_period: 10m} | /update/timeout  | 900s
            network_mode: host, container_name: c, ports: [80] | /ports  | -
            network_mode: none                     | /image/options      | [network=none]
            ports: ['8080:80', 81], expose: [80]   | /ports              | {tcp80:{port:80,publish:8080},tcp81:{port:81,publish:auto}}
            ports: ['127.0.0.1:8080:80']           | /ports/tcp80/proxy  | {allow:[127.0.0.0/8,::1/128]}
            ports: ['10.0.0.1:8080:80']            | /ports              | {tcp80:{port:80}}
            ports: ['54:53/udp', '54:53']          | /ports              | {udp53:{port:53,protocol:udp,publish:54},tcp53:{port:53,publish:54}}
            ports: ['127.0.0.1:53:53/udp']         | /ports/udp53/proxy  | {allow:[127.0.0.0/8,::1/128]}
            networks: [back]                       | /image/internal     | true
            networks: [back], ports: ['80:80']     | /ports              | {tcp80:{port:80}}
            networks: [back, front]                | /image/internal     | -
            image: postgres                        | /ports              | {tcp5432:{port:5432}}
            volumes: ['data:/d/']                  | /volumes            | {/d:{name:p_data,size:1GiB}}
            volumes: ['big:/d:ro']                 | /volumes            | {/d:{name:shared,size:20GiB,readOnly:true}}
            volumes: ['theirs:/d']                 | /volumes            | {/d:{name:theirs}}
            volumes: ['bound:/d']                  | /volumes            | {/d:{host:/srv/b}}
            volumes: ['data:/d:nocopy']            | /image/emptyVolumes | [/d]
            volumes: [/var/db]                     | /volumes            | {/var/db:{name:p_web.var.db,size:1GiB,perInstance:true}}
            volumes: ['./app:/app', /app/lib]      | /volumes            | {/app:{upload:./app},/app/lib:{temporary:image}}
            volumes: ['./app/main.py:/m:ro']       | /volumes            | {/m:{upload:./app/main.py,readOnly:true}}
            volumes: ['./absent:/d']               | /volumes            | {/d:{name:p_dir.absent,size:1GiB}}
            volumes: ['./absent:/d:ro']            | /volumes            | {/d:{temporary:empty,readOnly:true}}
            volumes: ['./kept:/d']                 | /image/createDirectories | [/d/db]
            volumes: ['./kept:/d']                 | /image/emptyVolumes | [/d]
            volumes: ['/srv/a:/a']                 | /constraints        | [[hostname,IS,free]]
            volumes: ['/srv/a:/a'], scale: 2       | /update             | {keep:0%,surge:0%}
            volumes: ['/srv/a:/a']                 | /image/createDirectories | [/a]
            volumes: ['/srv/a:/a'], x-moorage: {constraints: []} | /constraints | []
            volumes: ['/srv/a:/a:ro', '/var/run/docker.sock:/s'] | /constraints | -
            tmpfs: '/run:size=1m'                  | /volumes            | {/run:{temporary:memory,options:size=1m}}
            volumes: [{type: tmpfs, target: /t, tmpfs: {mode: 1023}}] | /volumes/~1t/options | mode=1777
            secrets: [key]                         | /files              | {/run/secrets/key:{secret:compose/p/key}}
            secrets: [key]                         | /secrets            | {compose/p/key:restart}
            secrets: [stored], configs: [motd]     | /files              | {/motd:{text:{{hello}},template:false},/run/secrets/stored:{secret:tls/key}}
            build: app                             | /build              | {context:./app}
            build: app                             | /image/name         | -
            build: absent                          | /image/name         | w
            build: {target: t, args: [A=1, UNSET], secrets: [stored]} | /build | {context:.,target:t,args:{A:1},secrets:{stored:tls/key}}
            """)
    void shouldGiveAService(String settings, String pointer, String expected) {
        translation.web(settings, VOLUMES);

        assertThat(translation.field("web", pointer)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            volumes: ['remote:/d']                 | mount the storage on every agent
            volumes: [{type: bind, source: ./absent, target: /d, bind: {create_host_path: false}}] | does not exist
            volumes_from: [web]                    | forms the cycle
            image: , build: absent                 | as a local directory
            build: {dockerfile_inline: FROM x}     | is not supported
            build: {secrets: [key]}                | moor secret set key
            network_mode: 'service:web'            | its own network
            network_mode: 'container:other'        | not in this project
            networks: [absent]                     | add it to the top-level 'networks'
            ports: ["1-60", "101-160"]             | more than 100 ports
            """)
    void shouldRejectWithTheLineAndTheWayOut(String settings, String message) {
        assertThatThrownBy(() -> translation.web(settings, VOLUMES))
                .isInstanceOf(InvalidTextException.class)
                .hasMessageContainingAll("Line ", message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            Host(`A.org`)                                      ; strip ; [a.org]
            Host(`a.org`) || Host(`b.org`)                     ; ""    ; [a.org,b.org]
            Host(`a.org`, `b.org`)                             ; ""    ; [a.org,b.org]
            (Host(`a.org`) && PathPrefix(`/api`))              ; strip ; [{match:a.org/api,strip:/api}]
            Host(`a.org`)                                      ; login ; -
            Host(`a.org`)                                      ; x@file ; -
            Host(`a.org`) && Method(`GET`)                     ; ""    ; -
            (Host(`a.org`) || Host(`b.org`)) && PathPrefix(`/x`) ; ""  ; -
            Host(``)                                           ; ""    ; -
            """)
    void shouldRouteOnlyWhatTraefikServesToEveryone(String rule, String middleware, String routes) {
        translation.web("""
                labels: {traefik.http.routers.r.rule: '%s', traefik.http.routers.r.middlewares: '%s',
                    traefik.http.services.s.loadbalancer.server.port: 81, traefik.http.middlewares.login.basicauth.users: x,
                    traefik.http.middlewares.strip.stripPrefix.prefixes: /api}""".formatted(rule, middleware));

        assertThat(translation.field("web", "/ports/tcp81/routes")).isEqualTo(routes);
        assertThat(translation.warnings).hasSize(routes.equals("-") ? 1 : 0);
    }

    @Test
    void shouldOrderServicesAndJobsAndWaitForHealthOnlyOnRequest() {
        var services = translation.services("""
                name: p
                services:
                  web:
                    image: w
                    depends_on: {cache: , migrate: {condition: service_completed_successfully}}
                  migrate: {image: m, command: up, volumes: ['d:/d'], depends_on: {db: {condition: service_healthy}}}
                  db: {image: d, volumes: ['d:/d']}
                  cache: {image: c, healthcheck: {test: a}}
                volumes: {d: }
                """);

        assertThat(services).map(Service::name).containsExactly("db", "cache", "migrate", "web");
        assertThat(translation.field("web", "/after")).isEqualTo("[/p/cache,job:p-migrate]");
        assertThat(translation.field("migrate", "/labels/MOORAGE_COMPOSE_RUN")).isEqualTo("1970-01-01T00:00:00Z");
        assertThat(translation.field("web", "/labels/MOORAGE_STARTED_DEPENDENCIES"))
                .isEqualTo("/p/cache");
        assertThat(translation.field("migrate", "/after")).isEqualTo("[service:/p/db]");
        assertThat(translation.field("migrate", "/volumes")).isEqualTo(translation.field("db", "/volumes"));
        assertThat(translation.field("db", "/health/fromImage")).isEqualTo("true");
    }

    @Test
    void shouldJoinServicesThatShareANetwork() {
        var services = translation.services("""
                name: p
                services:
                  app: {image: a, network_mode: 'service:vpn', restart: always, depends_on: [vpn, db], expose: [80]}
                  vpn: {image: v, hostname: h, ports: ['8080:80']}
                  db: {image: d, depends_on: [vpn]}
                """);

        assertThat(services).map(Service::name).containsExactly("vpn", "db");
        assertThat(translation.field("vpn", "/containers/vpn/ports")).isEqualTo("{tcp80:{port:80,publish:8080}}");
        assertThat(translation.field("vpn", "/containers/vpn/image/options")).isEqualTo("[]");
        assertThat(translation.field("vpn", "/containers/app/kind")).isEqualTo("sidecar");
        assertThat(translation.warnings).anyMatch(warning -> warning.contains("start together"));
    }

    @Test
    void shouldGiveTheNamesOfSharedNetworksOnlyAndOfOtherProjectsOnThem() {
        translation.store(translation
                .services("name: q\nservices: {auth: {image: a, networks: [n]}}\nnetworks: {n: {name: edge}}")
                .getFirst());

        translation.web("networks: [edge, front]", """
                  api: {image: a, networks: {front: {aliases: [a]}, back: {aliases: [b]}}}
                  db: {image: d, networks: [back]}
                networks: {edge: {external: true}, front: , back: }
                """);

        assertThat(translation.field("web", "/image/aliases")).isEqualTo("{a:/p/api,api:/p/api,auth:/q/auth}");
    }

    @Test
    void shouldHideTheProjectOnlyFromServicesThatLackANetworkOfAnother() {
        var file = """
                name: p
                services:
                  web: {image: w, networks: [front], depends_on: {migrate: {condition: service_completed_successfully}}}
                  side: {image: s, network_mode: 'service:web'}
                  api: {image: a, networks: [front, back, closed]}
                  db: {image: d, networks: [back]}
                  vault: {image: v, networks: [closed]}
                  migrate: {image: m, networks: [back]}
                  monitor: {image: m, network_mode: host}
                networks: {front: , back: , closed: {internal: true}}
                """;
        var hidden = "/image/hiddenServices";

        translation.services(file);

        assertThat(Stream.of("api", "db", "vault", "migrate", "monitor").map(name -> translation.field(name, hidden)))
                .containsExactly("-", "/p/", "/", "/p/", "-");
        assertThat(Stream.of("web", "side").map(name -> translation.field("web", "/containers/" + name + hidden)))
                .containsOnly("/p/");
    }

    @Test
    void shouldFindAPortInAMountedFile() throws IOException {
        translation.write("conf/site.conf", "proxy_pass http://api:7000;");

        translation.web("volumes: ['./conf:/conf:ro']", "  api: {image: a}");

        assertThat(translation.field("api", "/ports")).isEqualTo("{tcp7000:{port:7000}}");
    }

    @Test
    void shouldLetReplicasWriteOnlyTheProjectsOwnVolumesTogether() {
        var web = translation.web(
                "scale: 2, volumes: ['data:/own', './dir:/dir', 'other:/other', 'log:/log:ro', '/anonymous']",
                "volumes: {data: , log: , other: {name: production}}");

        assertThat(web.json()
                        .path("volumes")
                        .propertyStream()
                        .filter(volume -> volume.getValue().has("writers"))
                        .map(volume -> volume.getKey()))
                .containsExactlyInAnyOrder("/own", "/dir");
    }

    @Test
    void shouldKeepADirectorysVolumeWhenTheDirectoryGetsLocalFiles() throws IOException {
        translation.store(translation.web("volumes: ['./data:/d']"));
        translation.write("data/notes.txt", "");

        translation.web("volumes: ['./data:/d']");

        assertThat(translation.field("web", "/volumes/~1d/name")).isEqualTo("p_dir.data");
    }

    @Test
    void shouldGiveDirectoriesWithSimilarNamesTheirOwnVolumes() {
        var web = translation.web(
                "volumes: ['./a/b:/1', './a.b:/2', './a b:/3', './a_b:/4', './%s:/5']".formatted("x".repeat(200)));

        assertThat(web.json().path("volumes").findValuesAsText("name"))
                .hasSize(5)
                .doesNotHaveDuplicates()
                .allMatch(VolumeMount::isName);
    }

    @Test
    void shouldKeepTheUsersOfAHostDirectoryWithTheServiceThatHasItsData() {
        translation
                .storeApp("{'containerPath': '/d', 'hostPath': '/srv/a'}")
                .putArray("tasks")
                .addObject()
                .put("host", "full");

        translation.web("volumes: ['/srv/a:/d']", "  reader: {image: r, volumes: ['/srv/a/b:/d:ro']}");

        assertThat(Stream.of("web", "reader").map(name -> translation.field(name, "/constraints")))
                .containsOnly("[[hostname,IS,full]]");
    }

    @ParameterizedTest
    @CsvSource({"data, is in the volume 'theirs-0'", "adopted, ''"})
    void shouldRequireTheVolumeThatAServiceHasAdopted(String volume, String expected) {
        translation.definitions.put(
                "/p/web", Json.read("{\"volumes\": {\"/d\": {\"name\": \"theirs\", \"perInstance\": true}}}"));

        var web = translation.web(
                "volumes: ['%s:/d']".formatted(volume), "volumes: {data: , adopted: {name: theirs-0, external: true}}");

        assertThat(rejection(web, "/a", true)).matches(expected.isEmpty() ? "" : ".*" + expected + ".*");
    }

    @Test
    void shouldReplaceOnlyItsOwnServices() {
        translation.store(translation.web("init: false"));
        var web = translation.web("init: true");

        assertThat(rejection(web, "/a", false)).isEmpty();
        assertThat(rejection(web, "/b", false)).contains("It comes from '/a'");
        assertThat(rejection(web, "/b", true)).isEmpty();

        translation.definitions.clear();
        translation.stored.put("/p/web", Json.object().put("cmd", "serve"));
        assertThat(rejection(translation.web("init: true"), "/a", false)).contains("does not come from a Compose file");
    }

    private String rejection(Service service, String origin, boolean takeOver) {
        var failure = catchThrowable(() -> translation
                .project()
                .checkReplacement(service, StoredProject.source(origin), takeOver, source -> source));
        return failure == null ? "" : ((FailedException) failure).why();
    }
}
