package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FetchUrlTest {
    @ParameterizedTest
    @CsvSource({
        "HTTP://My_Host, http://my_host/",
        "http://h:/a/./b/../c#f, http://h/a/c",
        "http://[::1]:8?q=/../, http://[::1]:8/?q=/../",
        "http://bücher.test/ä b, http://xn--bcher-kva.test/%C3%A4%20b",
        "http:/h/x@y, http://h/x@y"
    })
    void shouldNormalize(String text, String expected) {
        var url = FetchUrl.parse(text);

        assertThat(url.origin() + url.target()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "c, http://h/a/c, u",
        "../../c, http://h/c, u",
        "?r, http://h/a/b?r, u",
        "http://h/c, http://h/c, u",
        "//other/c, http://other/c, ''",
        "http://h:81/, http://h:81/, ''",
        "https://h/, https://h/, ''"
    })
    void shouldResolveRedirectsAndKeepCredentialsOnlyForTheSameOrigin(String location, String expected, String user) {
        var url = FetchUrl.parse("http://u:p@h/a/b?q=/").resolve(location);

        assertThat(url.origin() + url.target()).isEqualTo(expected);
        assertThat(url.user()).isEqualTo(user);
    }

    @ParameterizedTest
    @CsvSource({"u:a+b, a+b", "u:a@b, a@b", "u:100%, 100%", "u:a%2Fb:c, a/b:c", "u, ''"})
    void shouldDecodePasswords(String userInfo, String password) {
        assertThat(FetchUrl.parse("http://" + userInfo + "@h/").password()).isEqualTo(password);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldTurnAnyPathIntoAPrintableTargetThatParsesToItself(long seed) {
        var random = new Random(seed);
        var alphabet = "a2/..?#%@:|[ \r\nä";
        for (int i = 0; i < 500; i++) {
            var text = new StringBuilder("http://h/");
            random.ints(12, 0, alphabet.length()).forEach(index -> text.append(alphabet.charAt(index)));

            var url = FetchUrl.parse(text.toString());

            assertThat(url.target()).as("%s", text).matches("/[!-~]*");
            assertThat(FetchUrl.parse("http://h" + url.target())).as("%s", text).isEqualTo(url);
        }
    }
}
