package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Locator;
import io.moorage.testing.Ports;
import io.moorage.testing.TestCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The read-only views of the rules, of a service's routes and certificates, and of changing secrets. */
@Tag("full")
@Tag("console")
class RulesAndIngressPagesTest extends DetailPageTest {
    private static final String POLICY = json("""
            {'roles': {'shop': {'default_user': 'nobody', 'proxy_hosts': ['shop.test', 'admin.test']}},
             'id_prefixes': {'shop': ['shop'], 'billing': ['/finance/billing']}}""");

    private static final String ACLS = """
            {"view_flags": [{"principals": {"values": ["%s"]}, "flags": {"type": "NONE"}}]}""".formatted(MARKUP);

    @BeforeAll
    static void startUp() throws Exception {
        // No ingress runs, so the master never connects to the ACME service.
        start(List.of("--authenticate", "--acme-directory", "https://127.0.0.1:" + Ports.free()));
        var files = Map.of("launchPolicy", POLICY, "acls", ACLS, "credentials", "spark hunter2\njenkins hunter3");
        asOwner("POST", "/moorage/v1/rules", new ObjectMapper().writeValueAsString(files));
    }

    @Test
    void shouldShowTheRulesInForceToAnAdministrator() throws Exception {
        signIn("olga", "", "Operator");
        link("Rules").click();

        assertThat(page.locator(".page-header")).containsText("Version 2.");
        assertThat(row("Launch policy")).containsText("Registryappliedowner");
        assertThat(row("Launch policy").locator("time")).isVisible();
        assertThat(page.getByTestId("launchPolicy")).hasText(POLICY);
        screenshot("rules");
        tab("Reserved IDs").click();
        assertThat(rowsOf("Reserved IDs")).hasText(new String[] {"/finance/billingbilling", "/shopshop"});
        tab("ACLs").click();
        assertThat(page.getByTestId("acls")).hasText(ACLS);
        assertNoMarkupRendered();
        tab("Principals").click();
        assertThat(rowsOf("Principals")).hasText(new String[] {"jenkins", "spark"});
        Assertions.assertThat(page.content()).doesNotContain("hunter");

        asOwner("POST", "/moorage/v1/rules", json("{'credentials':'spark hunter2'}"));
        assertThat(rowsOf("Principals")).hasText(new String[] {"spark"});
        assertThat(page.locator(".page-header")).containsText("Version 3.");

        asOwner("POST", "/moorage/v1/credentials", json("{'principal':'edge','scope':'ingress'}"));
        tab("Tokens").click();
        assertThat(row("edge")).containsText("allingressnever (renewing)");
        tab("Settings").click();
        assertThat(row("acme-directory")).containsText("https://127.0.0.1:");
    }

    @Test
    void shouldShowATenantItsIngressButNeitherTheRulesNorTheKeyRotation() throws Exception {
        var certificate = TestCertificate.expiringAt(Instant.now().plus(Duration.ofDays(1)), "shop.test");
        setSecret("shop-tls", certificate.pem());
        setSecret("admin-tls", TestCertificate.of("other.test").pem());
        asOwner("POST", "/moorage/v1/secret-key/rotate", "");
        asOwner("POST", "/v2/apps", app("shop/api", "sleep 3600", """
                ,'instances':0,'role':'shop','ports':[0,0],
                'secrets':{'pw':{'source':'db/password','onChange':'restart'}},'env':{'PW':{'secret':'pw'}},
                'labels':{'HAPROXY_0_VHOST':'shop.test','HAPROXY_0_PATH':'/api','MOORAGE_0_TLS_SECRET':'shop-tls',
                  'HAPROXY_0_HTTP_BACKEND_PROXYPASS_PATH':'/api','HAPROXY_1_REDIRECT_TO_HTTPS':'false',
                  'HAPROXY_1_VHOST':'admin.test','MOORAGE_1_TLS_SECRET':'admin-tls'}"""));
        asOwner("PUT", "/v2/discovery/proxies/p", json("{'httpPort':8080,'httpsPort':8443}"));
        signIn("ann", ",'roles':['shop']", "Role shop");

        visit("/services/%2Fshop%2Fapi?tab=definition");

        assertThat(rowsOf("Routes"))
                .hasText(new String[] {"shop.test/api/apiRedirects to HTTPS", "admin.testAll pathsServed"});
        assertThat(rowsOf("Certificates").first())
                .containsText("expires soonshop-tls"
                        + certificate.certificate().getSubjectX500Principal().getName());
        assertThat(rowsOf("Certificates").last()).hasText("admin.testrejectedadmin-tls");
        assertThat(region("Ingress")).containsText("the certificate is only for other.test");
        assertThat(region("Summary")).containsText("db/password=onChange: restart");
        assertThat(page.locator("a[href='https://shop.test:8443/api']")).isVisible();
        screenshot("ingress");
        setSecret("admin-tls", TestCertificate.of("admin.test").pem());
        assertThat(region("Ingress")).not().containsText("rejected");

        link("shop-tls").click();
        assertThat(rowsOf("Secrets")).hasCount(1);
        assertThat(page.locator("main")).not().containsText("rotated");
        button("More").click();
        assertThat(link("Roles")).isVisible();
        assertThat(link("Rules")).hasCount(0);
        visit("/rules");
        assertThat(page.locator("main")).containsText("The rules require an administrator");

        activate(button("Sign out"));
        assertThat(heading("Authentication required")).isVisible();
        signIn("olga", "", "Operator");
        link("Secrets").click();
        assertThat(page.locator("main")).containsText("All secrets use the new key.");
        screenshot("key-rotation");
    }

    @Test
    void shouldShowWhyAnAutomaticCertificateIsPending() throws Exception {
        asOwner(
                "POST",
                "/v2/apps",
                app("blog", "sleep 3600", ",'instances':0,'labels':{'HAPROXY_0_VHOST':'blog.test'}"));
        signIn("olga", "", "Operator");
        visit("/services/%2Fblog?tab=definition");

        assertThat(rowsOf("Certificates")).hasText("blog.testpendingAutomatic");
        assertThat(region("Ingress")).containsText("The order waits for 'moor proxy'");
    }

    private Locator rowsOf(String table) {
        return page.locator("table[aria-label='%s'] tbody tr".formatted(table));
    }

    private static void setSecret(String name, String value) throws Exception {
        var body = new ObjectMapper().writeValueAsString(Map.of("value", value));
        asOwner("PUT", "/moorage/v1/secrets/%s?role=shop".formatted(name), body);
    }
}
