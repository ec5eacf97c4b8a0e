package io.moorage.driver;

import static io.moorage.driver.FakeMaster.parse;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.apache.mesos.Protos.Environment;
import org.apache.mesos.Protos.ExecutorID;
import org.apache.mesos.Protos.Filters;
import org.apache.mesos.Protos.FrameworkID;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.Request;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.scheduler.Protos.OfferConstraints;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The call that each driver method sends. */
@SuppressWarnings("deprecation")
class CallsTest extends DriverFixture {
    private static final Filters FILTERS =
            Filters.newBuilder().setRefuseSeconds(7).build();
    private static final FrameworkInfo REGISTERED =
            FRAMEWORK.toBuilder().setId(FrameworkID.newBuilder().setValue("f")).build();

    @BeforeEach
    void start() throws Exception {
        register();
    }

    @Test
    void shouldLaunchTasks() throws Exception {
        driver.launchTasks(OFFER, List.of(TASK));
        driver.launchTasks(List.of(OFFER), List.of(TASK));
        driver.launchTasks(OFFER, List.of(TASK), FILTERS);
        driver.launchTasks(List.of(OFFER), List.of(TASK), FILTERS);

        for (var filters : List.of("", "", "refuse_seconds: 7", "refuse_seconds: 7")) {
            master.expect("""
                    type: ACCEPT accept {offer_ids {value: 'o'} filters {%s} operations {
                      type: LAUNCH launch {task_infos {name: 'n' task_id {value: 't'} agent_id {value: 'a'}}}}}
                    """.formatted(filters));
        }
        assertThat(master.lastHeaders.getFirst("Mesos-Stream-Id")).isEqualTo("stream");
    }

    @Test
    void shouldAcceptOnlyOperationsWithoutAnId() throws Exception {
        var reserve = parse(Offer.Operation.newBuilder(), "type: RESERVE").build();
        var withId = parse(reserve.toBuilder(), "id {value: 'i'}").build();

        assertThatThrownBy(() -> driver.acceptOffers(List.of(OFFER), List.of(withId), FILTERS))
                .hasMessageContaining("'id'");
        driver.acceptOffers(List.of(OFFER), List.of(reserve), FILTERS);

        master.expect(
                "type: ACCEPT accept {offer_ids {value: 'o'} operations {type: RESERVE} filters {refuse_seconds: 7}}");
    }

    @Test
    void shouldSendCallsInOrder() throws Exception {
        var status = parse(TaskStatus.newBuilder(), "task_id {value: 't'} state: TASK_RUNNING");

        driver.declineOffer(OFFER);
        driver.declineOffer(OFFER, FILTERS);
        driver.killTask(TASK.getTaskId());
        driver.requestResources(List.of(Request.newBuilder().setSlaveId(AGENT).build()));
        driver.sendFrameworkMessage(ExecutorID.newBuilder().setValue("e").build(), AGENT, "hi".getBytes(UTF_8));
        driver.reconcileTasks(List.of(status.build(), status.setSlaveId(AGENT).build()));

        master.expect("type: DECLINE decline {offer_ids {value: 'o'} filters {}}");
        master.expect("type: DECLINE decline {offer_ids {value: 'o'} filters {refuse_seconds: 7}}");
        master.expect("type: KILL kill {task_id {value: 't'}}");
        master.expect("type: REQUEST request {requests {agent_id {value: 'a'}}}");
        master.expect("type: MESSAGE message {agent_id {value: 'a'} executor_id {value: 'e'} data: 'hi'}");
        master.expect(
                "type: RECONCILE reconcile {tasks {task_id {value: 't'}} tasks {task_id {value: 't'} agent_id {value: 'a'}}}");
    }

    @Test
    void shouldSuppressAndReviveAndKeepTheResultForTheNextMaster() throws Exception {
        driver.suppressOffers(List.of("x"));
        driver.reviveOffers();
        driver.suppressOffers(List.of());
        driver.suppressOffers();
        driver.reviveOffers(List.of());
        driver.reviveOffers(List.of("x"));

        master.expect("type: SUPPRESS suppress {roles: 'x'}");
        master.expect("type: REVIVE revive {}");
        master.expect("type: SUPPRESS suppress {}");
        master.expect("type: REVIVE revive {roles: 'x'}");
        master.disconnect();
        assertThat(master.acceptSubscription().getSuppressedRolesList()).containsExactly("y");
    }

    @Test
    void shouldUpdateTheFrameworkAndKeepTheResultForTheNextMaster() throws Exception {
        var constraints = parse(OfferConstraints.newBuilder(), "role_constraints {key: 'x' value {}}")
                .build();

        driver.updateFramework(REGISTERED, List.of("y"));
        driver.updateFramework(REGISTERED.toBuilder().setName("new").build(), List.of(), constraints);

        assertThat(master.nextCall().getUpdateFramework().getSuppressedRolesList())
                .containsExactly("y");
        var update = master.nextCall().getUpdateFramework();
        assertThat(update.getFrameworkInfo().getName()).isEqualTo("new");
        assertThat(update.getOfferConstraints().toByteArray()).isEqualTo(constraints.toByteArray());
        master.disconnect();
        assertThat(master.acceptSubscription().toByteArray()).isEqualTo(update.toByteArray());
    }

    @Test
    void shouldAbortOnAnUpdateWithAnotherId() throws Exception {
        driver.updateFramework(FRAMEWORK, List.of());

        assertThat(driver.join()).isEqualTo(Status.DRIVER_ABORTED);
        assertThat(callbacks.take()).contains("error", "must be 'f'");
    }

    @Test
    void shouldAbortOnARejectedUpdate() throws Exception {
        master.statuses.add(400);

        driver.updateFramework(REGISTERED, List.of());

        assertThat(driver.join()).isEqualTo(Status.DRIVER_ABORTED);
        assertThat(callbacks.take()).contains("error", "HTTP 400");
    }

    @Test
    void shouldRepeatACallWhileTheMasterIsBusyButNotAnInvalidOne() throws Exception {
        master.statuses.addAll(List.of(503, 400));

        driver.killTask(TASK.getTaskId());

        master.expect("type: KILL kill {task_id {value: 't'}}");
        master.expect("type: KILL kill {task_id {value: 't'}}");
        expectNoCall();
    }

    @Test
    void shouldGiveSparkExecutorsThisJavaUnlessTheyChooseTheirOwn() throws Exception {
        var executor = parse(TASK.toBuilder(), "command {value: '/s/bin/spark-class org.apache.spark.executor.X'}")
                .build();
        var explicit = parse(executor.toBuilder(), "command {environment {variables {name: 'JAVA_HOME'}}}");
        var image = parse(executor.toBuilder(), "container {type: DOCKER docker {image: 'i'}}");

        driver.launchTasks(OFFER, List.of(executor, explicit.build(), image.build()));

        assertThat(master.nextCall().getAccept().getOperations(0).getLaunch().getTaskInfosList())
                .extracting(task -> task.getCommand().getValue().contains(System.getProperty("java.home")))
                .containsExactly(true, false, false);
    }

    @Test
    void shouldGiveSparkExecutorsTheSecretOutsideTheirCommand() throws Exception {
        var executor = parse(TASK.toBuilder(), "command {value: '/s/bin/spark-class org.apache.spark.executor.X'}")
                .build();
        var own = parse(executor.toBuilder(), "command {environment {variables {name: '_SPARK_AUTH_SECRET'}}}")
                .build();

        var command =
                SparkCommands.applyTo(executor, "/j", Optional.of("hidden")).getCommand();

        assertThat(command.getValue()).contains("-Dspark.authenticate=true").doesNotContain("hidden");
        assertThat(command.getEnvironment().getVariablesList())
                .containsExactly(parse(
                                Environment.Variable.newBuilder(),
                                "name: '_SPARK_AUTH_SECRET' type: SECRET secret {type: VALUE value {data: 'hidden'}}")
                        .build());
        assertThat(SparkCommands.applyTo(own, "/j", Optional.of("hidden"))
                        .getCommand()
                        .getEnvironment())
                .isEqualTo(own.getCommand().getEnvironment());
        assertThat(SparkCommands.applyTo(TASK, "/j", Optional.of("hidden"))).isEqualTo(TASK);
    }

    @Test
    void shouldGiveTheDriversOfSparksDispatcherThisJavaAndWholeCores() throws Exception {
        var line = "/s/bin/spark-submit --name a b --master mesos://m --driver-cores %s --driver-memory 1024M a.py 1.0";
        var process = parse(TASK.toBuilder(), "command {value: '%s'}".formatted(line.formatted("2.0")))
                .build();
        var image =
                parse(process.toBuilder(), "container {type: MESOS mesos {image {type: DOCKER docker {name: 'i'}}}}");

        driver.launchTasks(OFFER, List.of(process, image.build()));

        var launched = master.nextCall().getAccept().getOperations(0).getLaunch();
        assertThat(launched.getTaskInfos(0).getCommand().getValue())
                .contains(System.getProperty("java.home"))
                .endsWith(line.formatted("2"));
        assertThat(launched.getTaskInfos(1).getCommand().getValue()).isEqualTo(line.formatted("2"));
    }
}
