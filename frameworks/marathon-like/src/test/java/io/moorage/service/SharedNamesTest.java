package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.IdPrefix;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedNamesTest {
    private static final Role BLUE = new Role("blue");

    private final SchedulerHost host = host();

    private static SchedulerHost host() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        host.actAs(blue(new IdPrefix("/billing", BLUE)));
        return host;
    }

    private static Requester blue(IdPrefix reserved) {
        return Requester.of(
                List.of(BLUE),
                new LaunchPolicy(
                        Map.of(), Optional.empty(), false, List.of(reserved), Map.of(), Optional.empty(), List.of()));
    }

    private int put(String id, String fields) {
        return host.request("PUT", "/v2/apps/" + id + "?force=true", "{" + fields + "}")
                .status();
    }

    @ParameterizedTest
    @CsvSource({
        "db, red, 403",
        "shop/db, *, 403",
        "blueprints/db, red, 403",
        "db-blue, red, 403",
        "db, stateful, 403",
        "db, blue/ci, 201",
        "blue, red, 201",
        "blue/db, *, 201",
        "billing/db, red, 201"
    })
    void shouldShowOtherTeamsOnlyAnIdOfTheTeam(String id, String reader, int status) {
        assertThat(put(id, "'cmd':'run','visibleTo':['%s']".formatted(reader))).isEqualTo(status);
    }

    @Test
    void shouldCheckUpdatesGroupsAndPods() {
        assertThat(put("db", "'cmd':'run'")).isEqualTo(201);

        assertThat(
                        List.of(
                                host.request("PUT", "/v2/apps/db?force=true", "{'visibleTo':'*'}"),
                                host.request(
                                        "PUT", "/v2/groups/shop", "{'apps':[{'id':'db','cmd':'run','visibleTo':'*'}]}"),
                                host.request(
                                        "POST",
                                        "/v2/pods",
                                        "{'id':'pod','visibleTo':'*','containers':[{'name':'a','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'run'}}}]}")))
                .allSatisfy(response ->
                        assertThat(response.body().toUtf8()).contains("Use an ID below '/billing' or '/blue'"));
    }

    @Test
    void shouldKeepWhatAnOperatorHasShared() {
        host.actAs(Requester.UNRESTRICTED);
        assertThat(put("db", "'cmd':'run','role':'blue','visibleTo':['red']")).isEqualTo(201);
        host.actAs(Requester.of(List.of(BLUE), LaunchPolicy.NONE));

        assertThat(put("db", "'instances':2")).isEqualTo(200);
        assertThat(put("db", "'visibleTo':['red','green']")).isEqualTo(403);
        assertThat(put("db", "'visibleTo':[]")).isEqualTo(200);
    }

    @Test
    void shouldNotShareAnIdThatWasReservedForAnotherTeamLater() {
        assertThat(put("blue/db", "'cmd':'run'")).isEqualTo(201);
        host.actAs(blue(new IdPrefix("/blue/db", new Role("red"))));

        assertThat(put("blue/db", "'visibleTo':['red']")).isEqualTo(403);
    }
}
