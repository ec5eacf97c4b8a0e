package io.moorage.master.agents;

import io.moorage.endpoints.BoundedBody;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.identity.JoinRecord;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.peers.Peers;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.AgentLinkApi;
import io.moorage.protocol.api.StatusApi;
import io.moorage.trust.Certificates;
import io.moorage.trust.JoinToken;
import io.vertx.core.Vertx;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BiFunction;

/**
 * Where agents get their certificates. Nobody has a principal yet who comes here: a join token or a certificate says who may. Only a master
 * with a cluster secret has these routes.
 */
record EnrolmentRoutes(
        Vertx vertx, MasterLoop loop, Peers peers, AgentEntrance entrance, Enrolment enrolment, InstantSource clock)
        implements Feature {
    private static final int BODY_BYTES_MAX = 8 * 1024;

    @Override
    public void mount(Routes routes) {
        routes.add(StatusApi.GET_AUTHORITY, this::authority);
        routes.add(AgentLinkApi.JOIN_CLUSTER, this::join);
        routes.add(AgentLinkApi.RENEW_CERTIFICATE, this::renew);
    }

    private void authority(RoutingContext context) {
        context.response()
                .putHeader("content-type", "application/x-pem-file")
                .end(Certificates.pem(enrolment.authority()));
    }

    private void join(RoutingContext context) {
        answer(context, (body, now) -> {
            var published = loop.published();
            var text = text(body, "token");
            var answer = enrolment.join(text, text(body, "publicKey"), address(context), published.state(), now);
            if (answer.certificate().isPresent() && JoinToken.parse(text).uses() > 1) {
                // A token that was created while no master ran is listed from now on.
                var record = JoinRecord.of(JoinToken.parse(text), now);
                published.epoch().ifPresent(epoch -> loop.offer(epoch, new Command.IssueToken(Ticket.NONE, record)));
            }
            return answer;
        });
    }

    private static String address(RoutingContext context) {
        return context.request().remoteAddress().hostAddress().replaceFirst("%.*", "");
    }

    private void renew(RoutingContext context) {
        try {
            renew(context, entrance.enter(context.request()).orElseThrow(), false);
        } catch (CertificateException refused) {
            if (enrolment.renewsExpired()) {
                renewExpired(context);
            } else {
                Answers.refuse(context, 403, String.valueOf(refused.getMessage()));
            }
        }
    }

    private void renewExpired(RoutingContext context) {
        try {
            renew(context, entrance.enterExpired(context.request()), true);
        } catch (CertificateException refused) {
            Answers.refuse(context, 403, String.valueOf(refused.getMessage()));
        }
    }

    private void renew(RoutingContext context, String name, boolean expired) {
        var audited = new JsonObject().put("certificate", name);
        AuditLog.asked(context, expired ? audited.put("expired", true) : audited);
        answer(context, (body, now) -> {
            var key = text(body, "publicKey");
            var decided = loop.published().state().decided();
            return expired
                    ? enrolment.renewExpired(name, key, address(context), decided, now)
                    : enrolment.renew(name, key, address(context), decided, now);
        });
    }

    /** The body is not for the audit log: a token may be good for more than one. */
    private void answer(RoutingContext context, BiFunction<JsonObject, Instant, Enrolment.Answer> question) {
        if (!loop.published().leads()) {
            // A standby cannot forward the request, because the certificate covers the address that it comes from.
            peers.otherLeader().ifPresent(leader -> context.response().putHeader("x-moor-leader", leader.toString()));
            Answers.later(context, "This master is not the leader.");
            return;
        }
        BoundedBody.read(
                vertx,
                context.request(),
                BODY_BYTES_MAX,
                bytes -> vertx.executeBlocking(() -> question.apply(new JsonObject(bytes), clock.instant()), false)
                        .onSuccess(answer -> answer.certificate()
                                .ifPresentOrElse(
                                        certificate -> Answers.json(
                                                context,
                                                200,
                                                new AgentLinkApi.AgentCertificate(
                                                        Certificates.pem(certificate),
                                                        Certificates.pem(enrolment.authority()))),
                                        () -> Answers.refuse(context, 403, answer.problem())))
                        .onFailure(error -> {
                            if (error instanceof DecodeException || error instanceof ClassCastException) {
                                Answers.refuse(
                                        context, 400, "The request body must be a JSON object with string values.");
                            } else {
                                context.fail(error);
                            }
                        }));
    }

    private static String text(JsonObject body, String field) {
        var text = body.getString(field);
        if (text == null) {
            throw new IllegalArgumentException("The request body is missing '%s'.".formatted(field));
        }
        return text;
    }
}
