package io.moorage.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.moorage.master.identity.Tokens;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.SharedCluster;
import io.moorage.trust.ClusterSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** A page of a real browser that looks at a real {@code up}. All classes of a JVM share the browser. */
@Tag("browser")
@Timeout(240)
abstract class PageTest {
    private static final int ASSERTION_MILLIS = 30_000;
    private static final int TAB_STOPS_MAX = 150;

    /** Text that must be shown literally. It needs no escaping in JSON or in double quotes of a shell. */
    static final String MARKUP = "<img src=x onerror='window.struck=1'><script>window.struck=1</script>";

    static LocalCluster up;

    /** Trusts the cluster's certificate authority, if it uses TLS. */
    static Optional<SSLContext> tls = Optional.empty();

    private static boolean shared;
    private static Chromium chromium;
    Page page;

    /** Starts the browser, and {@code up} with these flags and with frameworks besides services, cron and batch. */
    static void start(List<String> flags, String... moreFrameworks) throws IOException {
        var frameworks = Stream.concat(Stream.of("marathon-like", "chronos-like", "batch"), Stream.of(moreFrameworks));
        startWith(flags, frameworks.toArray(String[]::new));
    }

    /** Uses the cluster that the classes of this JVM share. */
    static void start(SharedCluster cluster) throws IOException {
        startBrowser();
        shared = true;
        up = cluster.cluster();
    }

    /** Like {@link #start(List, String...)}, with all of the launcher's frameworks and node providers. */
    static void startWithAllPlugins(List<String> flags) throws IOException {
        startWith(flags);
    }

    private static void startWith(List<String> flags, String... frameworks) throws IOException {
        startBrowser();
        up = new LocalCluster(frameworks).start(flags.toArray(String[]::new));
    }

    static void startBrowser() throws IOException {
        var executable = Chromium.find();
        assumeTrue(executable.isPresent(), "Chromium is not installed (Debian and Ubuntu: apt-get install chromium).");
        assumeTrue(pageIsBuilt(), "The user interface was built without Node and npm; see core/ui/README.md.");
        PlaywrightAssertions.setDefaultAssertionTimeout(ASSERTION_MILLIS);
        if (chromium == null) {
            chromium = new Chromium(executable.get());
            Runtime.getRuntime().addShutdownHook(new Thread(chromium::close));
        }
    }

    /** The plain page has no file beside its index. */
    private static boolean pageIsBuilt() throws IOException {
        try (var list =
                PageTest.class.getClassLoader().getResourceAsStream("META-INF/resources/moorage-ui/files.txt")) {
            return list != null && new String(list.readAllBytes(), StandardCharsets.UTF_8).contains(".js");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        var own = shared ? null : up;
        up = null;
        shared = false;
        tls = Optional.empty();
        if (own != null) {
            own.close();
        }
    }

    @BeforeEach
    void open() {
        chromium.complaints.clear();
        page = chromium.page(ColorScheme.LIGHT);
    }

    @AfterEach
    void close() {
        page.context().close();
        assertThat(chromium.complaints)
                .as("Errors of the page and of its security policy")
                .isEmpty();
    }

    /** Returns a token that signs the cluster's owner in for a few minutes. */
    static String ownerToken() throws IOException {
        return new Tokens(ClusterSecret.read(up.data().resolve("master/secret"))).ownersFrom(Instant.now());
    }

    /** Opens a route such as {@code /services?q=web}. */
    void visit(String route) {
        page.navigate(up.url() + "/#" + route);
    }

    /** Presses Tab until the element has the focus. */
    void tabTo(Locator target) {
        for (int presses = 0;
                !target.evaluate("element => element.matches(':focus')").equals(true);
                presses++) {
            assertThat(presses).as("presses of Tab to reach %s", target).isLessThan(TAB_STOPS_MAX);
            page.keyboard().press("Tab");
        }
    }

    /** Activates a button or link with the keyboard alone. */
    void activate(Locator target) {
        tabTo(target);
        page.keyboard().press("Enter");
    }

    /** Saves the visible part of the page to {@code target/screenshots}. */
    void screenshot(String name) {
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/screenshots", name + ".png")));
    }

    void assertNoMarkupRendered() {
        assertThat(page.locator("body img[src=x], body script").count()).isZero();
        assertThat(page.evaluate("() => window.struck")).isNull();
    }

    Locator link(String name) {
        return page.getByRole(
                AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    Locator tab(String name) {
        return page.getByRole(AriaRole.TAB, new Page.GetByRoleOptions().setName(Pattern.compile("^" + name)));
    }

    Locator row(String text) {
        return page.locator("tbody tr").filter(new Locator.FilterOptions().setHasText(text));
    }

    Locator dialog() {
        return page.getByRole(AriaRole.DIALOG);
    }

    /** The badge next to the page's title. */
    Locator pageStatus() {
        return page.locator(".page-header .badge");
    }

    Locator heading(String text) {
        return page.getByRole(
                AriaRole.HEADING, new Page.GetByRoleOptions().setName(text).setExact(true));
    }

    Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
