package io.moorage.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.mesos.MesosSchedulerDriver;
import org.apache.mesos.Protos.Credential;
import org.apache.mesos.Protos.FrameworkID;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.Status;
import org.junit.jupiter.api.Test;

/** Starting, finding the leader, failover and stopping. */
class LifecycleTest extends DriverFixture {
    private static final Credential LOGIN =
            Credential.newBuilder().setPrincipal("ann").setSecret("pw").build();

    @Test
    void shouldIgnoreMethodsBeforeStartAndAfterStop() throws Exception {
        assertThat(List.of(driver.join(), driver.stop(), driver.abort(), driver.reviveOffers()))
                .containsOnly(Status.DRIVER_NOT_STARTED);
        register();

        assertThat(List.of(driver.stop(), driver.join(), driver.run(), driver.abort(), driver.reviveOffers()))
                .containsOnly(Status.DRIVER_STOPPED);
        master.expect("type: TEARDOWN");
    }

    @Test
    void shouldLeaveTheFrameworkToASuccessorWhenStoppedForFailover() throws Exception {
        register();

        driver.stop(true);
        var framework = FRAMEWORK.toBuilder().setId(FrameworkID.newBuilder().setValue("f"));
        driver = new MesosSchedulerDriver(scheduler, framework.build(), List.of("y"), master.address(), true);
        driver.start();

        var subscribe = master.acceptSubscription();
        assertThat(subscribe.getFrameworkInfo().getId().getValue()).isEqualTo("f");
        assertThat(subscribe.getSuppressedRolesList()).containsExactly("y");
        assertThat(callbacks.take()).startsWith("registered");
    }

    @Test
    void shouldReturnOffersOnAbortAndStillTearDownOnStop() throws Exception {
        register();
        master.offer();
        callbacks.take();

        assertThat(List.of(driver.abort(), driver.join(), driver.stop())).containsOnly(Status.DRIVER_ABORTED);

        master.expect("type: SUPPRESS suppress {}");
        master.expect("type: DECLINE decline {offer_ids {value: 'o'} filters {}}");
        master.expect("type: TEARDOWN");
    }

    @Test
    void shouldResubscribeWhenHeartbeatsStop() throws Exception {
        driver.start();
        master.nextCall();

        master.subscribed(0.01);

        assertThat(master.acceptSubscription().getFrameworkInfo().getId().getValue())
                .isEqualTo("f");
        assertThat(callbacks.take()).startsWith("registered");
        assertThat(callbacks.take()).isEqualTo("disconnected[]");
        assertThat(callbacks.take()).isEqualTo("reregistered[id: m ip: 1 port: 2]");
    }

    @Test
    void shouldSendChangesMadeWhileSubscribing() throws Exception {
        driver.start();
        master.nextCall();

        driver.suppressOffers(List.of("x"));
        master.subscribed(15);

        assertThat(master.nextCall().getUpdateFramework().getSuppressedRolesList())
                .containsExactly("x");
    }

    @Test
    void shouldTryEachMasterAndFollowRedirects() throws Exception {
        try (var starting = new FakeMaster();
                var standby = new FakeMaster()) {
            starting.statuses.add(503);
            standby.statuses.add(307);
            standby.location = "//" + master.address() + "/api/v1/scheduler";
            driver = new MesosSchedulerDriver(
                    scheduler, FRAMEWORK, starting.address() + "," + standby.address(), true, LOGIN);

            register();

            expectNoCall();
            assertThat(master.lastHeaders.getFirst("Authorization")).isEqualTo("Basic YW5uOnB3");
        }
    }

    @Test
    void shouldFillInUserHostnameAndPrincipal() throws Exception {
        var framework = FakeMaster.parse(FrameworkInfo.newBuilder(), "user: '' name: 'n' id {value: ''}");
        driver = new MesosSchedulerDriver(scheduler, framework.build(), master.address(), LOGIN);

        driver.start();

        var sent = master.acceptSubscription().getFrameworkInfo();
        assertThat(sent.getUser()).isEqualTo(System.getProperty("user.name"));
        assertThat(sent.getHostname()).isNotEmpty();
        assertThat(sent.getPrincipal()).isEqualTo("ann");
        assertThat(sent.hasId()).isFalse();
    }

    @Test
    void shouldAbortIfAuthenticationFails() {
        master.statuses.add(401);
        driver = new MesosSchedulerDriver(scheduler, FRAMEWORK, List.of(), master.address(), true, LOGIN);

        assertThat(driver.run()).isEqualTo(Status.DRIVER_ABORTED);
        assertThat(callbacks.poll()).contains("error", "principal and secret");
    }

    @Test
    void shouldRejectAMalformedZooKeeperAddressWithoutQuotingIt() {
        driver = new MesosSchedulerDriver(scheduler, FRAMEWORK, "zk://ann:hidden@" + master.address());

        assertThat(List.of(driver.run(), driver.join())).containsOnly(Status.DRIVER_ABORTED);
        assertThat(callbacks.poll()).contains("error", "ZooKeeper", "no path").doesNotContain("hidden");
    }
}
