package io.moorage.master.lists;

import io.moorage.api.TokenScope;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.notice.Subject;
import io.moorage.master.identity.ProxyPolls;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds proxies whose token will expire, and those that no longer fetch their routes. */
record IngressProblems(ProxyPolls polls, Map<String, IssuedToken> tokens, Instant now) {
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);
    private static final Duration URGENT = Duration.ofDays(7);

    /** A proxy with an ordinary token has no record that the operator could remove to end the problem. */
    private static final Duration ORDINARY_SHOWN_FOR = Duration.ofDays(1);

    List<Problem> find() {
        var latest = polls.latest();
        var silent = new TreeMap<String, IssuedToken>();
        if (isConclusive(polls)) {
            tokens.values().stream()
                    .filter(session -> !latest.containsKey(session.principal())
                            && session.issuedAt().plus(SILENCE_MAX).isBefore(now))
                    .flatMap(session -> ingressCredential(session).stream())
                    .forEach(credential -> silent.put(credential.principal(), credential));
        }
        var problems = new ArrayList<Problem>();
        latest.forEach((name, poll) -> {
            if (poll.token().sessionOf().isEmpty()) {
                ofOrdinaryToken(poll).ifPresent(problems::add);
            } else if (poll.silence().compareTo(SILENCE_MAX) > 0) {
                ingressCredential(poll.token()).ifPresent(credential -> silent.put(name, credential));
            }
        });
        // By ID, because the name may also be a person's.
        silent.forEach((name, credential) ->
                problems.add(stopped(name, "run 'moor token revoke -- %s'".formatted(credential.id()))));
        return problems;
    }

    /** Returns false while a new leader cannot know yet which ingresses are silent. */
    static boolean isConclusive(ProxyPolls polls) {
        return polls.observedFor().compareTo(SILENCE_MAX) > 0;
    }

    private Optional<IssuedToken> ingressCredential(IssuedToken session) {
        return session.sessionOf()
                .map(tokens::get)
                .filter(credential -> credential.renews().equals(Optional.of(TokenScope.INGRESS)));
    }

    private Optional<Problem> ofOrdinaryToken(ProxyPolls.Poll poll) {
        var token = poll.token();
        var name = token.principal();
        var expiry = token.expiresAt().truncatedTo(ChronoUnit.SECONDS);
        var roles =
                token.roles().stream().map(role -> " --role " + role.value()).collect(Collectors.joining());
        var fix = "Run 'moor token create %s --renewing ingress%s > FILE', and restart it with '--credential FILE'."
                .formatted(token.fromSingleSignOn() ? "NAME" : name, roles);
        if (poll.silence().compareTo(ORDINARY_SHOWN_FOR) > 0) {
            return Optional.empty();
        }
        if (!token.expiresAt().isAfter(now)) {
            return Optional.of(problem(
                    true,
                    name,
                    "has stopped polling",
                    "Its token expired at %s, so its routes are outdated. %s".formatted(expiry, fix)));
        }
        if (!tokens.containsKey(token.id())) {
            return Optional.empty();
        }
        return Optional.of(
                poll.silence().compareTo(SILENCE_MAX) > 0
                        ? stopped(name, "this problem ends after a day")
                        : problem(
                                false,
                                name,
                                expiry.isBefore(now.plus(URGENT))
                                        ? "has a token that expires soon"
                                        : "has a token that expires",
                                "Its routes will stop following the services at %s. %s".formatted(expiry, fix)));
    }

    private static Problem stopped(String name, String ifRemoved) {
        return problem(
                true,
                name,
                "has stopped polling",
                "It is down, or its routes are outdated. Check its process and log. If it was removed, %s."
                        .formatted(ifRemoved));
    }

    private static Problem problem(boolean critical, String name, String condition, String message) {
        return new Problem(critical, "ingress", Subject.CLUSTER, "Ingress '%s' %s".formatted(name, condition), message);
    }
}
