package io.moorage.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.Await;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RedirectReceiverTest {
    @Test
    void shouldAcceptOnlyTheRedirectOfItsOwnLogin() throws InterruptedException {
        try (var receiver = new RedirectReceiver(0)) {
            var browser = new MasterClient(new MasterAddress("127.0.0.1", receiver.port()), "test");
            receiver.expect("s");

            assertThat(browser.get("/callback?code=theirs&state=other").status())
                    .isEqualTo(400);
            assertThat(browser.get("/callback?code=theirs").status()).isEqualTo(400);
            assertThat(receiver.await(Duration.ZERO)).isEmpty();

            assertThat(browser.get("/callback?code=a%2Fb&state=s").text()).contains("close this tab");
            assertThat(receiver.await(Await.TIMEOUT).orElseThrow()).containsEntry("code", "a/b");
            assertThatThrownBy(() -> new RedirectReceiver(receiver.port())).isInstanceOf(FailedException.class);
        }
    }

    @Test
    void shouldReadPastedAddressesUntilOneFits() throws InterruptedException {
        try (var receiver = new RedirectReceiver(0)) {
            var warnings = new CopyOnWriteArrayList<String>();
            var input =
                    "not a url\n/callback?state=x&code=1\n/callback?state=s\n  http://127.0.0.1:1/callback?state=s&code=2 \n";
            receiver.expect("s");

            receiver.readPasted(new ByteArrayInputStream(input.getBytes(UTF_8)), warnings::add);

            assertThat(receiver.await(Await.TIMEOUT).orElseThrow()).containsEntry("code", "2");
            assertThat(warnings).hasSize(3);
        }
    }
}
