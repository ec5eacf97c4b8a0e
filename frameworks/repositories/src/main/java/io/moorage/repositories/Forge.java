package io.moorage.repositories;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.json.JsonText;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * The requests and responses of a repository in the API of GitHub, GitLab or Gitea. Forgejo has Gitea's.
 *
 * @param url the repository's address in that API
 */
public record Forge(Product product, String url) {
    /** GitHub rejects a longer description. */
    private static final int DESCRIPTION_LENGTH_MAX = 140;

    /** The kinds of server. */
    public enum Product {
        GITHUB,
        GITLAB,
        GITEA
    }

    /** Each product has its own version of the API. */
    static Forge at(String api, String path) {
        if (api.endsWith("/api/v4")) {
            return new Forge(Product.GITLAB, api + "/projects/" + path.replace("/", "%2F"));
        }
        return new Forge(api.endsWith("/api/v1") ? Product.GITEA : Product.GITHUB, api + "/repos/" + path);
    }

    /** Returns the address of a page of open pull requests, the most recently changed first. */
    String pullsUrl(int page, int size) {
        return url
                + switch (product) {
                    case GITHUB -> "/pulls?state=open&sort=updated&direction=desc&per_page=";
                    case GITLAB -> "/merge_requests?state=opened&order_by=updated_at&sort=desc&per_page=";
                    case GITEA -> "/pulls?state=open&sort=recentupdate&limit=";
                }
                + size + "&page=" + page;
    }

    String pullUrl(int number) {
        return url + (product == Product.GITLAB ? "/merge_requests/" : "/pulls/") + number;
    }

    static boolean isClosed(JsonNode pull) {
        return List.of("closed", "merged").contains(pull.path("state").asText());
    }

    /** Returns empty if the request has no commit yet, or is malformed. */
    Optional<PullRequest> readPull(JsonNode json) {
        boolean gitLab = product == Product.GITLAB;
        int number = json.path(gitLab ? "iid" : "number").asInt();
        var commit = json.at(gitLab ? "/sha" : "/head/sha").asText();
        var branch = json.at(gitLab ? "/source_branch" : "/head/ref").asText();
        var from = json.at(gitLab ? "/source_project_id" : "/head/repo/id");
        // With Gitea's AGit flow, any reader opens a request from the repository itself, but without a branch.
        boolean own = from.isIntegralNumber()
                && from.equals(json.at(gitLab ? "/target_project_id" : "/base/repo/id"))
                && !branch.isEmpty()
                && !branch.startsWith("refs/");
        if (number <= 0 || !Target.isCommit(commit)) {
            return Optional.empty();
        }
        var ref = (gitLab ? "refs/merge-requests/" : "refs/pull/") + number + "/head";
        var author = json.at(gitLab ? "/author/username" : "/user/login").asText();
        var title = json.path("title").asText();
        try {
            return Optional.of(new PullRequest(
                    new Target.Source(ref, own ? "%.200s".formatted(branch) : "", number, !own),
                    commit,
                    Sentences.credit(title, author),
                    OffsetDateTime.parse(json.path("updated_at").asText()).toInstant()));
        } catch (DateTimeParseException malformed) {
            return Optional.empty();
        }
    }

    String statusUrl(String commit) {
        return url + "/statuses/" + commit;
    }

    JsonNode statusBody(CommitStatus status) {
        boolean gitLab = product == Product.GITLAB;
        var state = switch (status.state()) {
            case WAITING -> "pending";
            case RUNNING -> gitLab ? "running" : "pending";
            case SUCCEEDED -> "success";
            case FAILED -> gitLab ? "failed" : "failure";
            case CANCELED -> gitLab ? "canceled" : "error";
        };
        // GitHub rejects characters of four bytes. A task's ID would leave no room for the cause, and the link leads to
        // the task.
        var description = status.description()
                .replaceAll("[^\\x{0}-\\x{FFFF}]", "?")
                .replaceAll("Task '[^']+' on agent '[^']+'( \\(\\w+\\))?", "A task");
        var body = JsonText.object()
                .put("state", state)
                .put(gitLab ? "name" : "context", status.context())
                .put("description", Sentences.line(description, DESCRIPTION_LENGTH_MAX));
        if (!status.link().isEmpty()) {
            body.put("target_url", status.link());
        }
        return gitLab ? body.put("ref", status.ref()) : body;
    }

    String hooksUrl() {
        return url + "/hooks";
    }

    String hookListUrl() {
        return hooksUrl() + (product == Product.GITEA ? "?limit=50" : "?per_page=100");
    }

    /** Returns the ID of a listed webhook that calls the address. */
    Optional<Long> findHook(JsonNode hooks, String address) {
        return hooks.valueStream()
                .filter(hook -> hook.at(product == Product.GITLAB ? "/url" : "/config/url")
                        .asText()
                        .equals(address))
                .map(hook -> hook.path("id").asLong())
                .findFirst();
    }

    /** Returns the text before and after the secret in the request that adds a webhook. Only a task knows the secret. */
    List<String> hookBody(String address) {
        var secret = "<secret>";
        var body = JsonText.object();
        if (product == Product.GITLAB) {
            body.put("url", address)
                    .put("token", secret)
                    .put("push_events", true)
                    .put("merge_requests_events", true);
        } else {
            body.put("active", true)
                    .put(product == Product.GITEA ? "type" : "name", product == Product.GITEA ? "gitea" : "web");
            body.putArray("events").add("push").add("pull_request");
            body.putObject("config")
                    .put("url", address)
                    .put("content_type", "json")
                    .put("secret", secret);
        }
        return List.of(JsonText.print(body).split(secret, 2));
    }
}
