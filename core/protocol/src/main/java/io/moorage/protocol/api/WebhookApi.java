package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Permission.OWN_CREDENTIAL;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.StandbyMode.FORWARD;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.util.Optional;

/** Signed webhooks, by which a git server tells a workload to look for changes. */
public final class WebhookApi {
    public static final Operation<Void, Empty> RECEIVE_WEBHOOK = Operation.post(
                    "/hooks/{kind}/{workloadId*}",
                    OWN_CREDENTIAL,
                    "Start a workload's action sync, with proof of its role's secret webhook/KIND/ID")
            .onStandby(FORWARD)
            .with(
                    header("X-Hub-Signature-256", "GitHub: sha256= and the body's HMAC-SHA256 in hex."),
                    header("X-Gitea-Signature", "Gitea: the payload's HMAC-SHA256 in hex."),
                    header("X-Gitlab-Token", "GitLab: the secret."),
                    header("Webhook-Signature", "GitLab's signing token, as in Standard Webhooks."))
            .accepts(media("*/*"))
            .or(403, "The signature is missing or wrong, or the workload or its secret does not exist.")
            .or(413, "The body exceeds 25 MiB.")
            .returns(202, "The action has started. The body is never interpreted.", Empty.class);

    public static final Operation<Empty, PublicUrl> GET_PUBLIC_URL = Operation.get(
                    "/public-url", READ, "Get the URL at which browsers and git servers reach the masters")
            .needs(LEADER)
            .returns(PublicUrl.class);

    public record PublicUrl(
            @Field("The setting public-url without a final slash, if it is set.")
            Optional<String> url) {}

    private WebhookApi() {}

    private static Parameter header(String name, String description) {
        return Parameter.text(name, description).in("header");
    }
}
