package io.moorage.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedVolumeCommandsTest {
    private static final String SNAPSHOT = "{'id':'0123456789','at':'2026-11-22T09:00:00Z'}";
    private static final String FAILURE = "'events':[{'number':1,'kind':'%s','message':'The disk is full.'}]";
    private static final String RESTIC_ERROR = "{'number':1,'kind':'RESTORE_FAILED','message':'pack 12 not found'}";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
        List.of("snapshot", "move", "recover", "create", "destroy")
                .forEach(action -> answer("POST", "named-volumes/db/" + action, "{}"));
        answer("GET", "agents", "{'agents':[{'id':'c-A0','hostname':'one'}]}");
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @ParameterizedTest
    @CsvSource({"snapshot,SNAPSHOT_FAILED", "move,MOVE_FAILED", "recover,RESTORE_FAILED"})
    void shouldFailIfTheAcceptedWorkFails(String action, String event) {
        states("'events':[]", FAILURE.formatted(event));

        assertFails(1, "The disk is full.", "volume", action, "db");
    }

    @Test
    void shouldWaitWhileARecoveryGoesOnToTheNextSnapshot() {
        var next = "{'number':2,'kind':'RECOVERED','message':'Snapshot ab is damaged. It recovers from cd.'}";
        states("'events':[]");
        restoring(RESTIC_ERROR, RESTIC_ERROR, RESTIC_ERROR + "," + next);
        states("'events':[%s,%s]".formatted(RESTIC_ERROR, next));

        var result = terminal.run("volume", "recover", "db");

        assertThat(result.output())
                .containsOnlyOnce("If the snapshot is damaged, the next one is used.")
                .containsOnlyOnce("Snapshot ab is damaged. It recovers from cd.\n")
                .contains("Recovered volume 'db'");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void shouldPrintWhyARecoveryWaits() {
        var failure = "{'number':1,'kind':'RESTORE_FAILED','message':'The store is missing.'}";
        states("'events':[]");
        restoring(failure, failure);
        states("'events':[%s]".formatted(failure));

        assertThat(terminal.run("volume", "recover", "db").output()).containsOnlyOnce("The store is missing.");
    }

    @Test
    void shouldFailARecoveryWhenNoSnapshotIsLeft() {
        states("'events':[]");
        restoring(RESTIC_ERROR, RESTIC_ERROR + ",{'number':2,'kind':'LOST','message':'All are damaged.'}");

        assertFails(1, "All are damaged.", "volume", "recover", "db");
    }

    @Test
    void shouldFailARecoveryFromANamedSnapshotThatCannotBeRestored() {
        states("'events':[]");
        restoring(RESTIC_ERROR);

        assertFails(1, "pack 12", "volume", "recover", "db", "--snapshot", "ab");
    }

    @Test
    void shouldIgnoreAnEarlierFailure() {
        var old = FAILURE.formatted("SNAPSHOT_FAILED");
        states(old, old + ",'newestSnapshot':" + SNAPSHOT);

        assertThat(terminal.run("volume", "snapshot", "db").output()).contains("Took snapshot 01234567 ");
    }

    @Test
    void shouldNotTakeASnapshotThatWasAlreadyRunningForTheRequestedOne() {
        states(
                "'snapshotRequestedAt':'2026-11-22T09:00:00Z'",
                "'snapshotPending':true,'activity':'taking a snapshot','newestSnapshot':" + SNAPSHOT);

        assertFails(1, "It is taking a snapshot.", "volume", "snapshot", "db", "--timeout", "0");
    }

    @Test
    void shouldCreateWithUnitsAndPrintTheAgentsWarning() {
        states("'problems':[{'title':'Too large','message':'Use btrfs.'}]");

        assertThat(terminal.run("volume", "create", "db", "--size", "2GiB", "--from", "old@ab12")
                        .errors())
                .contains("Use btrfs.");
        assertThat(master.bodies()).contains("{\"sizeMib\":2048,\"from\":\"old\",\"snapshot\":\"ab12\"}");
    }

    @Test
    void shouldDestroyNothingIfTheCommandIsAmbiguous() {
        states("'events':[]");
        answer("GET", "lists/volumes", "{'total':1,'items':[{'id':'x.0','workload':'/db','status':'kept'}]}");

        assertFails(1, "both a named volume and a persistent volume", "volume", "destroy", "db");
        assertFails(2, "only to 'recover NAME'", "volume", "destroy", "db", "--role", "red", "--snapshot", "ab");
        assertThat(master.requests()).allMatch(request -> request.startsWith("GET"));
    }

    @ParameterizedTest
    @CsvSource({
        "volume destroy db,named-volumes/db/destroy",
        "volume recover db,named-volumes/db/recover",
        "mark-gone one,agents/c-A0/gone"
    })
    void shouldListTheLossesAndNameThemOnlyWithAConfirmation(String command, String path) throws IOException {
        master.close();
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
        answer("GET", "agents", "{'agents':[{'id':'c-A0','hostname':'one'}]}");
        answer("GET", "lists/volumes", "{'total':0,'items':[]}");
        states("'id':'%s'".formatted("a".repeat(32)));
        for (int request = 0; request < 2; request++) {
            master.answer(
                    "POST /moorage/v1/" + path,
                    409,
                    "{\"losses\":[{\"name\":\"red/db\",\"description\":\"the latest writes\"}]}");
        }
        answer("POST", path, "{}");

        assertFails(1, "add --yes", command.split(" ", -1));
        assertThat(master.bodies()).noneMatch(body -> body.contains("lose"));
        var confirmed = terminal.run((command + " --yes").split(" ", -1));

        assertThat(confirmed.exitCode()).isZero();
        assertThat(confirmed.errors()).contains("the latest writes");
        assertThat(master.bodies()).anyMatch(body -> body.contains("\"lose\":[\"red/db\"]"));
    }

    @Test
    void shouldReportOneErrorAndChangeNothingOnAMasterBeforeThePreviousRelease() {
        answer("GET", "version", "{'version':'0.4.0','capabilities':['capabilities','bundles']}");
        var error = "It runs a release before 0.5. Upgrade it to 0.5 first.";

        assertFails(1, error, "drain", "one", "--dry-run", "--mark-gone");
        assertFails(1, error, "volume", "snapshot", "db");
        assertThat(master.requests()).allMatch(request -> request.startsWith("GET"));
    }

    @Test
    void shouldSayOnceWhatBlocksADrain() {
        answer(
                "GET",
                "agents/c-A0/drain-plan",
                "{'connected':true,'volumes':[{'volume':{'name':'db'},'obstacle':'no room.'}]}");
        answer("POST", "agents/c-A0/drain", "{}");
        for (int poll = 0; poll < 3; poll++) {
            answer("GET", "agents/c-A0", "{'drain':{'namedVolumes':1}}");
        }
        answer("GET", "agents/c-A0", "{'drain':{'state':'DRAINED'}}");

        assertThat(terminal.run("drain", "one", "--dry-run").exitCode()).isOne();
        assertThat(terminal.run("drain", "one").output()).containsOnlyOnce("is blocked: no room.");
    }

    @Test
    void shouldListTheTasksOfADrainWithoutStartingIt() {
        answer("GET", "agents/c-A0/drain-plan", "{'connected':true,'tasks':[{'id':'web','outcome':'replaced'}]}");

        assertThat(terminal.run("drain", "one", "--dry-run").output())
                .contains("web", "is replaced first", "would stop 1 task");
        assertThat(terminal.run("drain", "one", "--dry-run", "--deadline", "0s").output())
                .contains("killed at once");
        assertThat(master.requests()).allMatch(request -> request.startsWith("GET"));
    }

    private void assertFails(int exitCode, String message, String... command) {
        var result = terminal.run(command);
        assertThat(result.errors()).contains(message);
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    /** Sets the fields of the volume in successive reads. */
    private void states(String... fields) {
        for (var state : fields) {
            answer(
                    "GET",
                    "named-volumes/db",
                    "{'name':'db','role':'red','state':'READY','usedBytes':1,%s}".formatted(state));
        }
    }

    /** Sets the events in successive reads of a volume that an agent restores. */
    private void restoring(String... events) {
        for (var list : events) {
            answer(
                    "GET",
                    "named-volumes/db",
                    "{'name':'db','role':'red','state':'RESTORING','agentId':'c-A0','events':[%s]}".formatted(list));
        }
    }

    private void answer(String method, String path, String body) {
        master.answer(method + " /moorage/v1/" + path, 200, body.replace('\'', '"'));
    }
}
