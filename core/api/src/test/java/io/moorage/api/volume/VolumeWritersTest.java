package io.moorage.api.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.VolumeWriter;
import io.moorage.api.volume.VolumeClaim.Access;
import io.moorage.api.volume.VolumeClaim.Submission;
import io.moorage.api.volume.VolumeClaim.Writers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumeWritersTest {
    private static final VolumeClaim DB = claim("service:db", "prod");

    private static VolumeClaim claim(String workload, String directory, String... with) {
        return new VolumeClaim(
                workload,
                Access.WRITE,
                false,
                Optional.empty(),
                Optional.of(new Submission(directory, List.of(with), Optional.empty())));
    }

    private static VolumeClaim run(String workload, Submission submission) {
        return new VolumeClaim(workload, Access.WRITE, true, Optional.empty(), Optional.of(submission));
    }

    private static VolumeWriters one(VolumeClaim... claims) {
        return new VolumeWriters(false, List.of(claims), List.of());
    }

    private static VolumeWriter task(String workload) {
        return new VolumeWriter(workload, "");
    }

    @Test
    void shouldRejectAServiceOfAnotherEnvironmentAndARenamedOne() {
        assertThat(one(DB).rejection("orders", claim("service:staging/db", "staging")))
                .get()
                .asString()
                .contains("'service:staging/db'", "'orders'", "'service:db' writes to it");
        assertThat(one(DB).rejection("orders", claim("service:orders-db", "prod")))
                .isPresent();
    }

    @Test
    void shouldLetAJobShareOnlyWithAServiceOfItsDirectoryAndVariables() {
        assertThat(one(DB).rejection("orders", claim("job:backup", "prod"))).isEmpty();
        assertThat(one(DB).rejection("orders", claim("job:backup", "staging"))).isPresent();
        assertThat(one(claim("service:db", "")).rejection("orders", claim("job:backup", "")))
                .isPresent();
        assertThat(one(claim("job:a", "prod")).rejection("orders", claim("job:b", "prod")))
                .isPresent();
    }

    @Test
    void shouldKeepPartnersWhenEachIsLaterSubmittedAlone() {
        var worker = claim("service:worker", "prod", "service:db");
        var alone = one(DB, worker).renewed(claim("service:worker", "elsewhere"));

        assertThat(one(DB, worker).rejection("orders", claim("service:worker", "elsewhere")))
                .isEmpty();
        assertThat(one(DB, alone).plus(task("service:db")).obstacle(task("service:worker")))
                .isEmpty();
    }

    @Test
    void shouldKeepTheVolumeForTheOlderClaimEvenWithoutATask() {
        var rule = one(DB, claim("service:late", "staging"));

        assertThat(rule.obstacle(task("service:db"))).isEmpty();
        assertThat(rule.obstacle(task("service:late"))).isPresent();
        assertThat(rule.obstacle(task("job:unclaimed"))).isPresent();
    }

    @Test
    void shouldNotLetAWaitingClaimBlockThePartnersOfTheWriter() {
        var rule = one(DB, claim("service:late", "staging"), claim("job:migrate", "prod"));

        assertThat(rule.obstacle(task("job:migrate"))).isEmpty();
    }

    @Test
    void shouldLetWorkWaitForAJobThatEnds() {
        var rule = one(run("job:first", Submission.ALONE));

        assertThat(rule.rejection("orders", DB)).isEmpty();
        assertThat(rule.obstacle(task("service:db"))).isPresent();
    }

    @Test
    void shouldLendAScheduleItsPartnersToOneRunAtATime() {
        var ofBackup = Submission.asRunOf("job:backup");
        var rule = one(DB, claim("job:backup", "prod"), run("job:backup-1", ofBackup), run("job:backup-2", ofBackup))
                .plus(task("service:db"));

        assertThat(rule.obstacle(task("job:backup-1"))).isEmpty();
        assertThat(rule.obstacle(task("job:backup-2"))).isPresent();
    }

    @Test
    void shouldLetPartsOfAWorkloadWriteTogetherButNotTwoTasksOfOnePart() {
        var rule = one().plus(new VolumeWriter("workflow:ci", "/steps/a"));

        assertThat(rule.obstacle(new VolumeWriter("workflow:ci", "/steps/b"))).isEmpty();
        assertThat(rule.obstacle(new VolumeWriter("workflow:ci", "/steps/a"))).isPresent();
    }

    @Test
    void shouldAllowManyWritersUntilADefinitionAsksForOne() {
        var other = claim("service:other", "");
        var many = new VolumeWriters(true, List.of(DB, other), List.of());
        var parallel = new VolumeClaim("service:db", Access.PARALLEL_WRITE, false, Optional.empty(), Optional.empty());
        var single = new VolumeClaim("service:db", Access.WRITE, false, Optional.of(Writers.ONE), Optional.empty());

        assertThat(one().rejection("orders", parallel)).isPresent();
        assertThat(many.rejection("orders", parallel)).isEmpty();
        assertThat(many.rejection("orders", single)).get().asString().contains("'service:other' writes");
    }
}
