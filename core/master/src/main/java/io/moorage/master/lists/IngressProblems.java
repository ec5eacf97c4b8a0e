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
import java.util.stream.Collectors;

/** Finds proxies whose token will expire, and those that no longer fetch their routes. */
record IngressProblems(ProxyPolls polls, Map<String, IssuedToken> tokens, Instant now) {
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);
    private static final Duration URGENT = Duration.ofDays(7);

    /** A proxy with an ordinary token has no record that the operator could remove to end the problem. */
    private static final Duration ORDINARY_SHOWN_FOR = Duration.ofDays(1);

    List<Problem> find() {
        var latest = polls.latest();
        var names = tokens.values().stream()
                .filter(IngressProblems::isIngress)
                .map(IssuedToken::principal)
                .collect(Collectors.toSet());
        var started = tokens.values().stream()
                .filter(session -> session.issuedAt().plus(SILENCE_MAX).isBefore(now))
                .flatMap(session -> session.sessionOf().map(tokens::get).stream())
                .filter(IngressProblems::isIngress)
                .map(IssuedToken::principal)
                .distinct();
        var problems = new ArrayList<Problem>();
        if (polls.observedFor().compareTo(SILENCE_MAX) > 0) {
            started.filter(name -> !latest.containsKey(name)).forEach(name -> problems.add(stopped(name)));
        }
        latest.forEach((name, poll) -> {
            if (poll.token().sessionOf().isEmpty()) {
                ofOrdinaryToken(poll).ifPresent(problems::add);
            } else if (names.contains(name) && poll.silence().compareTo(SILENCE_MAX) > 0) {
                problems.add(stopped(name));
            }
        });
        return problems;
    }

    private static boolean isIngress(IssuedToken token) {
        return token.renews().equals(Optional.of(TokenScope.INGRESS));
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
                        ? stopped(name)
                        : problem(
                                false,
                                name,
                                expiry.isBefore(now.plus(URGENT))
                                        ? "has a token that expires soon"
                                        : "has a token that expires",
                                "Its routes will stop following the services at %s. %s".formatted(expiry, fix)));
    }

    private static Problem stopped(String name) {
        return problem(
                true,
                name,
                "has stopped polling",
                "It is down, or its routes are outdated. Check its process and log. If it was removed, run 'moor token revoke %s'."
                        .formatted(name));
    }

    private static Problem problem(boolean critical, String name, String condition, String message) {
        return new Problem(critical, "ingress", Subject.CLUSTER, "Ingress '%s' %s".formatted(name, condition), message);
    }
}
