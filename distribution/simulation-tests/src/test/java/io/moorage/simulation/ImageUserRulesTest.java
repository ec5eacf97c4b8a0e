package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.ImageUser;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which user a team's container gets from each framework, and what is rejected at submission. */
class ImageUserRulesTest {
    private static final Role RED = new Role("red");
    private static final String TEAM_USER = RoleUser.of(RED);
    private static final Requester TEAM = team("*", Map.of());

    private SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
    private String route = "service";
    private String header = "'kind':'service',";

    @ParameterizedTest
    @ValueSource(strings = {"service", "batch", "cron"})
    void shouldKeepTheImagesUserInEveryKindAndThroughARestart(String kind) {
        route = kind;
        if (!kind.equals("service")) {
            host = new SchedulerHost(
                    kind.equals("batch") ? new BatchSchedulerFactory() : new CronSchedulerFactory(), 1);
            header = "'kind':'job'," + (kind.equals("cron") ? "'schedule':'* * * * *'," : "");
        }
        var runner = kind.equals("cron") ? BatchRunner.of(host, TEAM.policy()) : host;
        accept(TEAM, "'image':'i'");
        host.restart();
        host.advance(Duration.ofSeconds(61));
        host = runner;

        assertThat(users()).containsExactly("image:");
        assertThat(host.live().getFirst().info().command().user()).contains(TEAM_USER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'image':'i','user':'root'                        | image:root
        'image':'i','user':'70:80'                       | image:70:80
        'image':{'name':'i','options':['user=web']}      | image:web
        'image':'i','volumes':{'/d':{'size':'1MiB'}}     | image:
        'image':'i','user':'granted'                     | granted
        'image':'i','user':'TEAM'                        | TEAM
        'image':'i','network':'host'                     | TEAM
        'image':'i','volumes':{'/d':{'host':'/srv'}}     | TEAM
        'containers':{'a':{'image':'i'}}                 | image:
        'containers':{'a':{'image':'i','user':'70'}}     | image:70
        'containers':{'a':{'image':'i','volumes':{'/d':{'host':'/srv'}}}} | TEAM
        """)
    void shouldConfineOnlyWhatCanBeConfined(String fields, String expected) {
        accept(
                team("red", Map.of("users", List.of("granted"), "host_paths", List.of("/srv"))),
                fields.replace("TEAM", TEAM_USER));

        assertThat(String.join(" ", users())).isEqualTo(expected.replace("TEAM", TEAM_USER));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'image':'i','user':'root','network':'host'                           | image_users | other than 'own'
        'image':'i','user':'0','volumes':{'/d':{'host':'/srv','readOnly':true}} | image_users | /srv
        'image':{'name':'i','options':['network=bridge']},'user':'0'         | image_users | 'network'
        'image':{'name':'i','options':['cap-add=NET_RAW']}                   | docker_parameters | cap-add
        'image':{'name':'i','privileged':true}                               | privileged | container
        'image':'i','user':'root@1900000001'                                 | users | 1900000001
        'containers':{'a':{'image':'i','user':'root@1900000001'}}            | users | 1900000001
        'containers':{'a':{'image':'i','user':'root'}},'network':'host'      | users | root
        'command':'x','user':'root'                                          | users | root
        """)
    void shouldRejectWithTheRule(String fields, String rule, String cause) {
        var response =
                put(team("*", Map.of("host_paths", List.of("/srv"), "docker_parameters", List.of("network"))), fields);

        assertThat(response.body().toUtf8()).contains("rule '" + rule + "'", cause);
        assertThat(response.status()).isEqualTo(403);
        assertThat(users()).isEmpty();
    }

    @Test
    void shouldUseTheTeamsUserWhereThePolicyOrTheAclsDoNotAllowRoot() {
        var unlisted = team("blue", Map.of());
        var withoutRoot =
                new Requester(Optional.empty(), TEAM.roles(), TEAM.policy(), new UserAcl(false, Map.of(), true, false));
        var stored =
                "'image':'i','user':'image@%d'".formatted(RoleUser.id(TEAM_USER).orElseThrow());

        assertThat(put(unlisted, stored).body().toUtf8()).contains("rule 'image_users'");
        assertThat(put(withoutRoot, stored).body().toUtf8()).contains("--no-root-submissions");
        accept(unlisted, "'image':'i'");
        accept(withoutRoot, "'id':'other','image':'i'");
        assertThat(users()).containsExactly(TEAM_USER, TEAM_USER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'image':'i'",
                "'image':'i','ports':{'u':{'port':53,'protocol':'udp'}}",
                "'image':'i','volumes':{'/d':{'size':'1MiB'}}",
                "'containers':{'a':{'image':'i'},'b':{'image':'i'}}"
            })
    void shouldLeadTheNameOfAServiceWithoutTcpPortsToItsContainer(String fields) {
        accept(TEAM, fields);
        assertThat(users()).containsOnly("image:");
        host.restart();
        host.settle(5);

        var entries = host.live().stream()
                .flatMap(task -> task.info().container().orElseThrow().portMappings().stream())
                .filter(mapping -> mapping.protocol().equals("tcp"))
                .map(ContainerInfo.PortMapping::hostPort)
                .toList();
        var port = host.addresses().firstEntry().getValue().ports().getFirst();
        assertThat(port.otherPorts()).isTrue();
        assertThat(port.addresses())
                .extracting(ServiceAddresses.Address::port)
                .hasSize(1)
                .isEqualTo(entries);
        assertThat(host.live().getFirst().info().command().environment())
                .doesNotContainValue(entries.getFirst().toString());
    }

    @Test
    void shouldKeepTheImagesUserInTheOlderSyntaxOnRequest() {
        host = new SchedulerHost(new BatchSchedulerFactory(), 1);
        var job =
                "{'id':'a','command':'x','user':'@image','networks':[{'mode':'container/bridge'}],'container':{'docker':{'image':'i'}}}";
        host.actAs(team("blue", Map.of()));
        assertThat(host.request("POST", "/batch/v1/jobs", job).body().toUtf8()).contains("rule 'image_users'");

        host.actAs(TEAM);
        assertThat(host.request("POST", "/batch/v1/jobs", job).status()).isEqualTo(201);
        host.restart();

        assertThat(users()).containsExactly("image:");
    }

    @Test
    void shouldLeaveTheOlderSyntaxAlone() {
        host.actAs(TEAM);
        host.request(
                "POST",
                "/v2/apps",
                "{'id':'a','networks':[{'mode':'container/bridge'}],'container':{'docker':{'image':'i'}}}");

        assertThat(users()).containsExactly(TEAM_USER);
    }

    @Test
    void shouldStayConfinedAndRunningWhenItsFileIsAppliedAgainByAnyone() {
        accept(TEAM, "'image':'i','user':'root'");
        assertThat(users()).containsExactly("image:root");
        var task = host.live().getFirst().info();

        accept(TEAM, "'image':'i','user':'root'");
        accept(Requester.of(List.of(), TEAM.policy()), "'image':'i','user':'root','role':'red'");
        host.settle(3);

        assertThat(host.live()).extracting(SimTask::info).containsExactly(task);
    }

    @Test
    void shouldReadEveryUserThatItWrites() {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            var name = new StringBuilder();
            random.ints(random.nextInt(14), 0, 6).forEach(index -> name.append("a@:190".charAt(index)));
            var user = new ImageUser(name.toString(), 1_900_000_000 + random.nextInt(200_000_000));

            assertThat(ImageUser.parse(user.text())).contains(user);
            assertThat(ImageUser.parse(name + "@example.org")).isEmpty();
        }
    }

    private static Requester team(String listed, Map<String, List<String>> grants) {
        Map<Role, LaunchRules> roles =
                grants.isEmpty() ? Map.of() : Map.of(RED, new LaunchRules(Optional.empty(), false, true, grants));
        return Requester.of(
                List.of(RED),
                new LaunchPolicy(
                        roles,
                        Optional.empty(),
                        false,
                        List.of(),
                        Map.of(),
                        Optional.empty(),
                        List.of(new Role(listed))));
    }

    private List<String> users() {
        host.addAgent("a", 8);
        host.settle(5);
        return host.live().stream()
                .map(task -> task.info().container().orElseThrow())
                .map(info -> info.imageUser()
                        .map("image:"::concat)
                        .or(() -> DockerOptions.value(info.parameters(), "user"))
                        .orElseThrow())
                .toList();
    }

    private void accept(Requester caller, String fields) {
        var response = put(caller, fields);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
    }

    private Response put(Requester caller, String fields) {
        host.actAs(caller);
        return host.request(
                "PUT",
                "/moorage/v1/workloads/" + route,
                "{'moorage':1,%s%s%s}".formatted(header, fields.startsWith("'id'") ? "" : "'id':'a',", fields));
    }
}
