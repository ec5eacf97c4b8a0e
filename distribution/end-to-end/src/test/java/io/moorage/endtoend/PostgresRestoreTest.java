package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team restores its database to a chosen second, into a preview, and after its removal, on hosts with TLS. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("postgres")
class PostgresRestoreTest {
    /** Prints the status of a request that a member of shop/db sends with its token. */
    private static final String AS_MEMBER = """
            moor exec shop/db/member -- sh -c 'curl -so /dev/null -w %%{http_code} --cacert $MOOR_CA_FILE -X %s \
            -H "Authorization: Bearer $(cat $MOOR_TOKEN_FILE)" $(cut -d, -f1 $MOOR_MASTER_FILE)/moorage/v1/store/checkpoints/%s'""";

    private MultiHostCluster cluster;
    private TestHost team;

    @Test
    void shouldRestoreExactlyTheRowsBeforeASecond(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        cluster = new MultiHostCluster(directory);
        try {
            cluster.startWithOneMaster("--archive " + directory.resolve("store"));
            team = cluster.team();
            write("deploy/db.yaml", "shop/db", "");
            team.output("moor run deploy --source shop");
            sql("shop/db", "create table orders (id int); insert into orders values (1)");
            team.output("moor postgres backup shop/db");
            assertThat(team.output("moor describe postgres:shop/db")).containsPattern("last backup .* ago");

            disableAPasswordThatIsInUse();
            restoreToASecond();
            refuseWhatIsOutOfReach();
            copyIntoPreviews();
            alertWhileTheArchiveStalls();
            restoreAfterRemoval();
        } finally {
            cluster.stop();
        }
    }

    @Test
    void shouldRestoreAcrossAFailoverAndKeepWhatTheRetentionNeeds(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory, 1);
        try {
            cluster.startWithOneMaster("--archive " + directory.resolve("store"));
            var spare = cluster.spareHosts().getFirst();
            cluster.join(spare, "--resources 'cpus:4;mem:4096;disk:8192'");
            team = cluster.team();
            write("db.yaml", "shop/db", "backups: {keep: 1s}");
            team.output("sed -i s/instances:.1/instances:\\ 3/ db.yaml; moor run db.yaml");
            team.output("moor postgres backup shop/db");
            var first = team.output("date -u +%FT%TZ");
            sql("shop/db", "create table orders (id int); insert into orders values (1)");
            team.output("moor postgres backup shop/db; moor postgres backup shop/db");
            assertThat(team.output("! moor postgres restore shop/db --as shop/x --time " + first.strip()))
                    .contains("backups reach from");
            sql("shop/db", "insert into orders values (2)");
            var primary = team.output("moor describe postgres:shop/db | grep '^ *m[0-9] .* primary'");

            cluster.destroy(Stream.concat(cluster.agents().stream(), Stream.of(spare))
                    .filter(host -> primary.contains(host.name()) || primary.contains(host.address()))
                    .findFirst()
                    .orElseThrow());
            team.await(psql("shop/db", "insert into orders values (3) returning $$inserted$$"), "inserted");

            var copy = "restore: {from: shop/db, time: \"%s\"}"
                    .formatted(team.output("sleep 1; date -u +%FT%TZ").strip());
            sql("shop/db", "insert into orders values (4)");
            write("copy.yaml", "shop/copy", copy);
            team.output("moor run copy.yaml");
            awaitRows("shop/copy", "{1,2,3}");
        } finally {
            cluster.stop();
        }
    }

    private void disableAPasswordThatIsInUse() throws IOException {
        Files.writeString(team.home().resolve("client.yaml"), """
            moorage: 1
            kind: service
            id: shop/client
            command: psql "$URL" -c 'select pg_sleep(600)'; sleep 600
            env: {URL: {secret: postgres/shop/db/primary-url}}
            """);
        var sessions =
                psql("shop/db", "select $$sessions $$ || count(*) from pg_stat_activity where usename ~ $$app_$$");
        team.output("moor run client.yaml");
        team.await(sessions, "sessions 1");
        team.output("moor postgres rotate shop/db");

        assertThat(team.output("! moor postgres rotate shop/db --finish")).contains("still use the previous password");
        team.output("moor postgres rotate shop/db --disconnect");

        team.await(sessions, "sessions 0");
        team.output("moor rm service:shop/client");
    }

    /** Rows arrive every 100 ms around the second, and have a time from just before and just after their commit. */
    private void restoreToASecond() {
        sql(
                "shop/db",
                "create table ticks (id serial, before timestamptz default clock_timestamp(), after timestamptz)");
        sql("shop/db", """
                do $$ begin for i in 1..40 loop insert into ticks default values; commit;
                update ticks set after = clock_timestamp() where id = i; commit; perform pg_sleep(0.1); end loop; end $$""");
        var time = sql("shop/db", """
                select replace(date_trunc($$second$$, before at time zone $$UTC$$)::text, $$ $$, $$T$$) || $$Z$$ from ticks where id = 25""");
        int committed =
                Integer.parseInt(sql("shop/db", "select count(*) from ticks where after < $$%s$$".formatted(time)));
        int begun =
                Integer.parseInt(sql("shop/db", "select count(*) from ticks where before < $$%s$$".formatted(time)));
        sql("shop/db", "insert into orders values (2)");

        team.output("moor postgres restore shop/db --time %s --as shop/then".formatted(time));
        team.output("moor postgres restore shop/db --as shop/now");

        awaitRows("shop/then", "{1}");
        assertThat(Integer.parseInt(sql("shop/then", "select count(*) from ticks")))
                .isBetween(committed, begun);
        awaitRows("shop/now", "{1,2}");
        sql("shop/then", "insert into orders values (3)");
        team.output("moor postgres backup shop/then; moor rm postgres:shop/now; moor rm postgres:shop/then");
    }

    private void refuseWhatIsOutOfReach() throws IOException {
        var restore = "! moor postgres restore shop/db ";
        assertThat(team.output(restore + "--as shop/db")).contains("overwrites nothing");
        assertThat(team.output(restore + "--as shop/x --time 2001-01-01T00:00:00Z"))
                .contains("backups reach from");
        assertThat(team.output(restore + "--as shop/x --time 2999-01-01T00:00:00Z"))
                .contains("backups reach from");
        assertThat(team.output(restore + "--as shop/x --time yesterday")).contains("is invalid");
        assertThat(team.output(AS_MEMBER.formatted("GET", "postgres.shop.db"))).isEqualTo("200");
        assertThat(team.output(AS_MEMBER.formatted("GET", "postgres.shop.then")))
                .isEqualTo("403");
        assertThat(team.output(AS_MEMBER.formatted("DELETE", "postgres.shop.db")))
                .isEqualTo("403");
        assertThat(cluster.tenant("other").output("moor store")).doesNotContain("postgres.shop.db");
    }

    private void copyIntoPreviews() throws IOException {
        write("pull/db.yaml", "shop/db", "restore: {from: shop/db}");
        team.output("moor run pull --source shop --env pr-1 --detach");
        team.await("moor describe postgres:shop/db-pr-1", "this role has no such backups");
        team.output("moor application expire shop/pr-1 --yes");

        team.output("moor run deploy --source shop --env pr-2 --volumes-from shop");

        awaitRows("shop/db-pr-2", "{1,2}");
        team.await("moor store", "postgres.shop.db-pr-2");
        team.output("moor application expire shop/pr-2 --yes");
        team.await("moor store | grep -q db-pr || echo deleted", "deleted");
    }

    private void alertWhileTheArchiveStalls() {
        cluster.operator().output("moor settings set checkpoint-quota=1MiB");
        sql("shop/db", "insert into orders values (4)");
        // The oldest waiting segment gets the age at which the archive counts as stalled.
        team.await("""
                moor exec shop/db/member -- sh -c '. ./member.sh; touch -c -d -5min $PGDATA/pg_wal/archive_status/*.ready'
                moor describe postgres:shop/db""", "The archive has stalled", "checkpoint-quota");
        team.await(
                "curl -s -H \"Authorization: Bearer $MOOR_TOKEN\" $MOOR_MASTER/moorage/v1/lists/problems",
                "The archive has stalled");

        // Half of the volume holds 32 segments.
        sql(
                "shop/db",
                "do $$ begin for i in 1..40 loop insert into ticks default values; perform pg_switch_wal(); end loop; end $$");
        team.await(
                psql(
                        "shop/db",
                        "select $$waiting $$ || count(*) from pg_ls_archive_statusdir() where name ~ $$ready$$"),
                "waiting 32");

        cluster.operator().output("moor settings set checkpoint-quota=10GiB");

        team.await("moor describe postgres:shop/db | grep -q stalled || echo resumed", "resumed");
        team.output("moor postgres backup shop/db; moor postgres restore shop/db --as shop/resumed");
        awaitRows("shop/resumed", "{1,2,4}");
        team.output("moor rm postgres:shop/resumed");
    }

    private void restoreAfterRemoval() throws IOException {
        write("back.yaml", "shop/back", "restore: {from: shop/then}");
        team.output("moor run back.yaml");
        awaitRows("shop/back", "{1,3}");

        assertThat(team.output("! moor store delete postgres.shop.then")).contains("--yes");
        team.output("moor store delete postgres.shop.then --yes");
        assertThat(team.output("moor store")).contains("postgres.shop.db").doesNotContain("postgres.shop.then");
    }

    private void write(String file, String id, String more) throws IOException {
        var path = team.home().resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, """
            moorage: 1
            kind: postgres
            id: %s
            instances: 1
            size: 1GiB
            mem: 512MiB
            %s
            """.formatted(id, more));
    }

    private static String psql(String id, String statement) {
        return """
                task=$(moor describe postgres:%s --output json | jq -r '.status.members[] | select(.role == "primary").task')
                moor exec "$task" -- sh member.sh sql -d app -qAt -c '%s'""".formatted(id, statement);
    }

    private String sql(String id, String statement) {
        return team.output(psql(id, statement)).strip();
    }

    private void awaitRows(String id, String rows) {
        var found = team.await(
                psql(id, "select $$rows $$ || array_agg(distinct id order by id)::text from orders"), "rows {");
        assertThat(found).contains(rows);
    }
}
