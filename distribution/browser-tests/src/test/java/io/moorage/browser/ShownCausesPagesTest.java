package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import io.moorage.cli.client.LocalMasters;
import io.moorage.cli.client.MasterAddress;
import io.moorage.testing.Fault;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.TestCertificate;
import io.moorage.trust.Authority;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The causes that a team sees over TLS, on three masters and with Docker. The tests share their workloads, and those that disturb the
 * cluster come last.
 */
@Tag("gate")
@Tag("browser")
@Tag("docker")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShownCausesPagesTest extends DetailPageTest {
    private static final String IMAGE =
            "moorage-test/console:" + ProcessHandle.current().pid();
    private static final String WORKLOADS = "/moorage/v1/workloads/";
    private static final String ROLLED_BACK = "was rolled back automatically";
    private static final String NO_SECRET = "moor secret set key";

    private String master = up.address().replace("https://", "");

    /** Chromium aborts its requests when the host's interfaces change, so containers start and exit before a page opens. */
    @BeforeAll
    static void startUp(@TempDir Path directory) throws Exception {
        shell("""
                cd '%s'; mkdir bin etc; cp /bin/busybox bin; bin/busybox --install bin
                getent passwd "$(id -un)" >etc/passwd
                tar c bin etc | docker import - %s""".formatted(directory, IMAGE));
        var policy = Files.writeString(
                directory.resolve("policy.json"),
                json("{'roles':{'red':{'default_user':'%s'}}}").formatted(System.getProperty("user.name")));
        startBrowser();
        up = new LocalCluster();
        // The secret turns TLS on. It is where the owner's token expects the key of a single master.
        var secret = Files.createDirectories(up.data().resolve("master")).resolve("secret");
        tls = Optional.of(TestCertificate.trusting(
                List.of(Authority.of(ClusterSecret.create(secret)).certificate())));
        up.start("--cluster-secret", secret.toString(), "--masters", "3", "--launch-policy", policy.toString());
        run("service", "web", "'command':'echo serving; exec sleep 3600'");
        run("service", "locked", "'command':'sleep 3600','env':{'KEY':{'secret':'key'}}");
        run("job", "report", "'command':'echo no report','outputs':['dist']");
        run("job", "crash", "'image':'%s','command':'echo loading; echo bad input >&2; exit 7'".formatted(IMAGE));
        run("job", "train", "'image':'%s','command':'echo epoch 1; exec sleep 3600'".formatted(IMAGE));
        await(
                "service/web?view=versions",
                web -> web.at("/versions/0/outcome").asText().equals("healthy"));
        run("service", "web", "'command':'echo broken >&2; exit 3'");
        await(
                "service/web?view=versions",
                web -> web.at("/versions/0/author").asText().equals("automatic rollback"));
        await("batch/crash", job -> job.path("state").asText().equals("FAILED"));
        awaitRunning("batch/train");
    }

    @AfterAll
    static void removeImage() throws Exception {
        try {
            stop();
        } finally {
            shell("docker rmi -f " + IMAGE);
        }
    }

    @Test
    @Order(1)
    void shouldShowTheLogsAndTheFailureOfDockerTasks() throws Exception {
        signInAsTeam();

        visit("/batches/crash");
        assertThat(region("Failure")).containsText("exited with code 7");
        assertThat(page.getByTestId("last-lines")).hasText("bad input");
        link("Open failed task").click();
        assertThat(pageStatus()).hasText("failed");
        assertThat(log()).hasText("bad input");
        assertThat(page.getByTestId("task-record")).containsText("exit code 7");
        assertThat(page.locator("main")).containsText(IMAGE);
        button("stdout").click();
        assertThat(log()).hasText("loading");

        openTask("batch/train");
        assertThat(pageStatus()).hasText("running");
        assertThat(log()).hasText("epoch 1");
    }

    @Test
    @Order(2)
    void shouldNameAMissingOutputInsteadOfAnExitCode() throws Exception {
        signInAsTeam();

        visit("/batches/report");
        assertThat(region("Failure")).containsText("'dist' does not exist");
        visit("/tasks?tab=history");
        assertThat(row("crash").first()).isVisible();
        page.getByLabel("Workload ID").fill("EPOR");
        assertThat(row("crash")).hasCount(0);
        row("report").locator("a").first().click();

        assertThat(page.getByTestId("task-record")).containsText("failed, missing output");
        assertThat(page.locator("main")).containsText("'dist' does not exist");
        assertThat(page.locator("main")).not().containsText("exit code");
        assertThat(button("Download outputs")).hasCount(0);
    }

    @Test
    @Order(3)
    void shouldDateProblemsAndOfferNoLinkAsAFile() throws Exception {
        signInAsTeam();

        visit("/problems");
        assertThat(row("Service '/web' could not be updated")).containsText(ROLLED_BACK);
        assertThat(row("Service '/web' could not be updated").locator("time")).hasCount(1);

        var sandbox = up.sandbox(openTask("service/web"));
        Files.createSymbolicLink(sandbox.resolve("latest"), Files.createDirectory(sandbox.resolve("first")));
        tab("Files").click();
        assertThat(row("latest")).containsText("symbolic link");
        assertThat(row("latest").locator("button")).hasCount(0);
    }

    @Test
    @Order(4)
    void shouldSayThatADrainHasNowhereToMoveAnInstance() throws Exception {
        signIn("ops", "", "Operator");
        visit("/agents");
        page.locator("tbody tr a").first().click();

        button("Drain").click();

        assertThat(dialog()).containsText("No other agent has room for");
        assertThat(dialog()).containsText("'web.");
    }

    @Test
    @Order(5)
    void shouldStateARollbackAndAMissingSecretAlsoAfterAFailover() throws Exception {
        var masters = new LocalMasters(up.data());
        master = asOwner("GET", "/moorage/v1/masters", "")
                .path("masters")
                .valueStream()
                .filter(one -> one.path("state").asText().equals("LEADS"))
                .findFirst()
                .orElseThrow()
                .path("address")
                .asText();
        int index =
                masters.read().stream().map(MasterAddress::authority).toList().indexOf(master);
        var pid =
                Files.readString(masters.directory(index).resolve("master.pid")).strip();
        signInAsTeam();
        assertRollbackIsStated();
        visit("/services/%2Flocked");
        assertThat(page.locator("main")).containsText(NO_SECRET);

        // The page's own master is killed. 'moor up' restarts it as a standby.
        ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
        Fault.LEADER_KILLED.record();
        assertThat(page.getByTestId("outage")).isVisible();
        page.waitForFunction(
                "() => !document.querySelector('[data-testid=outage]')",
                null,
                new Page.WaitForFunctionOptions().setTimeout(120_000));

        assertThat(page.getByTestId("connection")).hasText("live");
        assertThat(page.locator("main")).containsText(NO_SECRET);
        asOwner("PUT", "/moorage/v1/secrets/key?role=red", json("{'value':'x'}"));
        assertThat(page.getByText("1 of 1 instance ready")).isVisible();
        assertThat(page.locator("main")).not().containsText(NO_SECRET);
        assertRollbackIsStated();
        visit("/batches/report");
        assertThat(region("Failure")).containsText("its outputs cannot be saved");
        openTask("batch/train");
        assertThat(log()).hasText("epoch 1");
    }

    @Test
    @Order(6)
    void shouldShowNoFailureAfterDownAndUp() throws Exception {
        var stopped = runningTask(awaitRunning("batch/train"));
        // The page is loaded before a container starts again.
        signInAsTeam();
        up.run("down", "--data", up.data().toString());
        up.startAgain();
        await(
                "batch/train",
                job -> runningTask(job).isPresent() && !runningTask(job).equals(stopped));
        visit("/services/%2Flocked?tab=exits");

        assertThat(row("was stopped")).containsText("moor down");
        assertThat(page.getByText("1 of 1 instance ready")).isVisible();
        assertThat(region("Failure")).hasCount(0);
        visit("/tasks?tab=history&search=train");
        assertThat(row("moor down")).containsText("killed");
    }

    private void assertRollbackIsStated() {
        visit("/services/%2Fweb");
        assertThat(page.locator("main")).containsText(ROLLED_BACK);
        assertThat(page.getByText("1 of 1 instance ready")).isVisible();
        assertThat(page.getByTestId("last-lines")).hasText("broken");
        button("Roll back").click();
        assertThat(dialog()).containsText("already returned automatically");
        submit("Close");
        tab("History").click();
        assertThat(row(ROLLED_BACK)).containsText("failed");
    }

    @Override
    void visit(String route) {
        page.navigate("https://" + master + "/#" + route);
    }

    private void signInAsTeam() throws Exception {
        signIn("ann", ",'roles':['red']", "Role red");
    }

    /** Opens the page of a workload's running task, and returns the task's ID. */
    private String openTask(String workload) throws Exception {
        var id = runningTask(awaitRunning(workload)).orElseThrow();
        var framework = asOwner("GET", "/moorage/v1/history/tasks?running=true&task=" + id, "")
                .at("/tasks/0/frameworkId")
                .asText();
        visit("/tasks/%s/%s".formatted(framework, id));
        return id;
    }

    private static JsonNode awaitRunning(String workload) {
        return await(workload, found -> runningTask(found).isPresent());
    }

    private static Optional<String> runningTask(JsonNode workload) {
        return workload.path("tasks")
                .valueStream()
                .filter(task -> task.path("state").asText().equals("TASK_RUNNING"))
                .map(task -> task.path("id").asText())
                .findFirst();
    }

    private static void run(String kind, String id, String fields) throws Exception {
        asOwner(
                "PUT",
                WORKLOADS + (kind.equals("job") ? "batch" : kind),
                json("{'moorage':1,'kind':'%s','id':'%s','role':'red','cpus':0.05,'mem':'32MiB',%s}"
                        .formatted(kind, id, fields)));
    }

    private static JsonNode await(String path, Predicate<JsonNode> condition) {
        try {
            return up.awaitPresent(
                    path,
                    () -> Optional.of(asOwner("GET", WORKLOADS + path, "")).filter(condition));
        } catch (AssertionError late) {
            throw new AssertionError(
                    up.awaitPresent(
                                    "the workloads",
                                    () -> Optional.of(asOwner("GET", "/moorage/v1/views/workloads", "")))
                            .toString(),
                    late);
        }
    }

    private static void shell(String script) throws IOException, InterruptedException {
        var process = new ProcessBuilder("sh", "-ec", script)
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
