package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Autoscaling while a deployment waits for a user. The target is half a CPU per instance. */
class AutoscaleOnHoldTest extends DeploymentScenario {
    private static final String FAILING =
            "'cmd':'v2','healthChecks':[{'path':'/wrong'}],'upgradeStrategy':{'progressDeadlineSeconds':6}";

    @BeforeEach
    void start() {
        send(
                "POST",
                "/v2/apps",
                "{'id':'web','cmd':'v1','cpus':1,'instances':2,"
                        + "'autoscale':{'maxInstances':8,'cpuPercent':50,'stabilizationSeconds':5}}",
                201);
        host.settle(12);
    }

    @Test
    void shouldScaleTheServingVersionByItsOwnSizeAfterAFailure() {
        update("{%s,'cpus':4}".formatted(FAILING), "failed");
        var versions = host.get("/v2/apps/web/versions");

        assertThat(load(3)).isEqualTo(6);
        assertThat(tasks("v2")).hasSize(2);
        host.restart();
        assertThat(load(0.5)).isEqualTo(1);

        assertThat(tasks("v2")).as("leaves room to replace the old instance").hasSize(1);
        assertThat(progress().path("state").asText()).isEqualTo("failed");
        assertThat(host.get("/v2/apps/web/versions")).isEqualTo(versions);
    }

    @Test
    void shouldKeepTheNewCountWhenTheDeploymentIsUndone() {
        update("{%s}".formatted(FAILING), "failed");
        load(3);
        var serving = tasks("v1");

        send("DELETE", "/v2/deployments/" + progress().get("id").asText(), "", 200);
        host.settle(2);

        assertThat(tasks("v1")).hasSize(6).isEqualTo(serving);
        assertThat(tasks("v2")).isEmpty();
    }

    @Test
    void shouldNotDropToACountThatTheFailedUpdateNeverReached() {
        load(3);
        update("{%s,'instances':1}".formatted(FAILING), "failed");
        int serving = tasks("v1").size();

        assertThat(load(serving * 0.5)).isEqualTo(serving);
        assertThat(load(4)).isEqualTo(8);
    }

    @Test
    void shouldScaleOnlyOnceARunningDeploymentIsPaused() {
        update("{'cmd':'v2','healthChecks':[{'path':'/wrong'}]}", "running");
        assertThat(load(2)).isEqualTo(2);

        control("pause", 200);

        assertThat(load(2)).isEqualTo(4);
    }

    @Test
    void shouldScaleBesideCanariesThatAwaitPromotion() {
        update("{'cmd':'v2','upgradeStrategy':{'canaries':1}}", "awaiting-promotion");

        assertThat(load(2)).isEqualTo(4);
        assertThat(tasks("v2")).hasSize(1);
        control("promote", 200);
        host.settle(15);

        assertThat(tasks("v2")).hasSize(4);
    }

    @Test
    void shouldScaleAnAppThatWaitsForAFailedDependency() {
        send(
                "PUT",
                "/v2/apps",
                "[{'id':'db',%s},{'id':'web','cmd':'v3','dependencies':['/db']}]".formatted(FAILING),
                200);
        host.settle(8);

        assertThat(load(2)).isEqualTo(4);
        assertThat(load(0.5)).isEqualTo(1);
        assertThat(tasks("v3")).isEmpty();
    }

    private void update(String body, String state) {
        send("PUT", "/v2/apps/web", body, 200);
        host.settle(8);
        assertThat(progress().path("state").asText()).isEqualTo(state);
    }

    /** Spreads a load over the instances of the first version for 40 s, and returns their number after it. */
    private int load(double cpus) {
        for (int second = 0; second < 40; second++) {
            var tasks = tasks("v1");
            tasks.forEach(task ->
                    host.io().measure(new TaskUsage(new TaskKey(new FrameworkId("f"), task), cpus / tasks.size(), 0)));
            host.settle(1);
        }
        return tasks("v1").size();
    }
}
