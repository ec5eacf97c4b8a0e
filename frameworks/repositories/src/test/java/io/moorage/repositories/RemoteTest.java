package io.moorage.repositories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RemoteTest {
    private static List<String> apis(String url, Optional<String> api) {
        return Remote.parse(url).candidates(api).stream().map(Forge::url).toList();
    }

    @Test
    void shouldFindTheApiFromEachFormOfAddress() {
        for (var url : List.of(
                "https://github.com/shop/web.git",
                "https://me@github.com/shop/web/",
                "git@github.com:shop/web.git",
                "ssh://git@ssh.github.com:443/shop/web")) {
            assertThat(apis(url, Optional.empty())).as(url).containsExactly("https://api.github.com/repos/shop/web");
        }
        assertThat(apis("git@gitlab.com:shop/sub/web.git", Optional.empty()))
                .containsExactly("https://gitlab.com/api/v4/projects/shop%2Fsub%2Fweb");
        assertThat(apis("http://[::1]:3000/shop/web.git", Optional.empty()))
                .containsExactly(
                        "http://[::1]:3000/api/v1/repos/shop/web",
                        "http://[::1]:3000/api/v4/projects/shop%2Fweb",
                        "http://[::1]:3000/api/v3/repos/shop/web");
        assertThat(apis("/srv/git/web.git", Optional.empty())).isEmpty();
    }

    @Test
    void shouldLeaveTheServersPrefixOutOfTheRepositorysName() {
        var api = Optional.of("https://example.org/git/api/v1/");

        for (var url : List.of("https://example.org/git/shop/web.git", "git@example.org:shop/web.git")) {
            assertThat(apis(url, api)).containsExactly("https://example.org/git/api/v1/repos/shop/web");
        }
    }

    @Test
    void shouldRejectAPasswordWithoutRepeatingIt() {
        assertThatThrownBy(() -> Remote.parse("https://me:hunter2@example.org/shop/web.git"))
                .hasMessageContaining("'token'")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void shouldRejectWhatGitWouldTakeForAnOptionOrAProgram() {
        for (var url :
                List.of("--upload-pack=id", "ext::sh -c id", "ssh://-oProxyCommand=id/a", "-a:b", "host:-a", "")) {
            assertThatThrownBy(() -> Remote.parse(url)).as(url).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldAcceptNoAddressWithACharacterThatAShellOrGitsConfigurationReads() {
        var pieces = List.of(
                "https://",
                "ssh://",
                "git@",
                "host",
                ":",
                "22",
                "/",
                "a/b",
                ".git",
                "-",
                "\"",
                "'",
                "\n",
                " ",
                "$",
                "`",
                ";",
                "\\",
                "#",
                "%0a");
        var random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            var url = new StringBuilder(random.nextBoolean() ? "https://host/" : "");
            random.ints(1 + random.nextInt(5), 0, pieces.size()).forEach(index -> url.append(pieces.get(index)));
            try {
                Remote.parse(url.toString());
            } catch (IllegalArgumentException rejected) {
                continue;
            }
            accepted++;
            assertThat(url.toString()).matches("[\\w/][\\w:/@.%-]*");
        }
        assertThat(accepted).isGreaterThan(500);
    }
}
