package io.moorage.repositories;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.repositories.CommitStatus.State;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The requests follow the servers' documentation. An end-to-end test runs Gitea itself. */
class ForgeTest {
    private static final String COMMIT = "a".repeat(40);
    private static final Forge GITHUB = Forge.at("https://api.github.com", "shop/web");
    private static final Forge GITLAB = Forge.at("https://gitlab.com/api/v4", "shop/web");
    private static final Forge GITEA = Forge.at("https://example.org/api/v1", "shop/web");

    private static JsonNode json(String text) {
        return GitClient.json(text.replace('\'', '"'));
    }

    private static PullRequest pull(String ref, String headRepository) {
        return GITHUB.readPull(json("""
                {'number': 7, 'title': 'Fix\\u001b[2J\\nit', 'user': {'login': 'ada'}, 'updated_at': '2027-01-08T12:00:00+01:00',
                 'head': {'sha': '%s', 'ref': '%s', 'repo': %s}, 'base': {'repo': {'id': 1}}}
                """.formatted(COMMIT, ref, headRepository))).orElseThrow();
    }

    private static JsonNode status(Forge forge, State state, String description) {
        return forge.statusBody(new CommitStatus(1, COMMIT, "main", "moorage/shop/staging", state, description, ""));
    }

    @Test
    void shouldTrustOnlyABranchOfTheRepositoryItself() {
        assertThat(pull("fix", "{'id': 1}").source()).isEqualTo(new Target.Source("refs/pull/7/head", "fix", 7, false));
        assertThat(pull("fix", "{'id': 2}").source().fork()).isTrue();
        assertThat(pull("fix", "null").source().fork()).as("a deleted fork").isTrue();
        assertThat(pull("refs/pull/7/head", "{'id': 1}").source().fork())
                .as("AGit")
                .isTrue();
    }

    @Test
    void shouldLeaveRoomForTheCauseOfAFailure() {
        var message =
                "Rolled back. 'service:shop/web' failed: Task 'shop_web.instance-%s._app.1' on agent 'node1' (A0) exited with code 1."
                        .formatted(COMMIT);

        assertThat(status(GITHUB, State.FAILED, message).path("description").asText())
                .isEqualTo("Rolled back. 'service:shop/web' failed: A task exited with code 1.");
    }

    @Test
    void shouldKeepATitleOnOneLineWithoutControlCharacters() {
        assertThat(pull("fix", "null").title()).isEqualTo("Fix [2J it (ada)");
    }

    @Test
    void shouldReadAMergeRequestByItsNumberInTheProject() {
        var request = """
                {'id': 900, 'iid': 7, 'sha': %s, 'source_branch': 'fix', 'source_project_id': %s, 'target_project_id': 3,
                 'title': 'Fix', 'author': {'username': 'ada'}, 'updated_at': '2027-01-08T12:00:00.120Z'}
                """;
        var sha = "'" + COMMIT + "'";

        assertThat(GITLAB.readPull(json(request.formatted(sha, 3)))
                        .orElseThrow()
                        .source())
                .isEqualTo(new Target.Source("refs/merge-requests/7/head", "fix", 7, false));
        assertThat(GITLAB.readPull(json(request.formatted(sha, "null")))
                        .orElseThrow()
                        .source()
                        .fork())
                .isTrue();
        assertThat(GITLAB.readPull(json(request.formatted("null", 3)))).isEmpty();
        assertThat(GITLAB.readPull(json(request.formatted("'--all'", 3)))).isEmpty();
        assertThat(Forge.isClosed(json("{'state': 'locked'}"))).isFalse();
        assertThat(Forge.isClosed(json("{'state': 'merged'}"))).isTrue();
    }

    @Test
    void shouldUseEachServersWordsForAStatus() {
        assertThat(Stream.of(State.values())
                        .map(state -> status(GITHUB, state, "").path("state").asText()))
                .containsExactly("pending", "pending", "success", "failure", "error");
        assertThat(Stream.of(State.values())
                        .map(state -> status(GITLAB, state, "").path("state").asText()))
                .containsExactly("pending", "running", "success", "failed", "canceled");
        assertThat(status(GITLAB, State.FAILED, "No."))
                .isEqualTo(json(
                        "{'state': 'failed', 'name': 'moorage/shop/staging', 'description': 'No.', 'ref': 'main'}"));
        assertThat(GITLAB.statusUrl(COMMIT))
                .isEqualTo("https://gitlab.com/api/v4/projects/shop%2Fweb/statuses/" + COMMIT);
    }

    @Test
    void shouldFitADescriptionIntoGitHubsLimits() {
        var description = status(GITHUB, State.FAILED, "\uD83D\uDE00 \"x\"\n".repeat(100))
                .path("description")
                .asText();

        assertThat(description).hasSize(140).startsWith("? \"x\" ?").endsWith("...");
    }

    @Test
    void shouldRegisterAWebhookForPushesAndRequestsOnly() {
        var address = "https://moor.example.org/hook";

        assertThat(GitClient.json(String.join("s", GITHUB.hookBody(address)))).isEqualTo(json("""
                {'name': 'web', 'active': true, 'events': ['push', 'pull_request'],
                 'config': {'url': 'https://moor.example.org/hook', 'content_type': 'json', 'secret': 's'}}
                """));
        assertThat(GitClient.json(String.join("s", GITLAB.hookBody(address)))).isEqualTo(json("""
                {'url': 'https://moor.example.org/hook', 'token': 's', 'push_events': true, 'merge_requests_events': true}
                """));
        assertThat(GITEA.findHook(json("[{'id': 1, 'config': {'url': 'x'}}, {'id': 2, 'config': {'url': 'y'}}]"), "y"))
                .contains(2L);
        assertThat(GITLAB.findHook(json("[{'id': 1, 'url': 'x'}]"), "y")).isEmpty();
    }
}
