package io.moorage.api.scheduler;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.Optional;

/**
 * The claim under which a notification is sent. The master checks it against the launch policy rule {@code notify}.
 *
 * @param role the role of the workload
 * @param urlSecret the name of the role's secret that holds the URL, in place of the request's
 * @param orAllowHttp whether a destination of the plugin's {@code --allow-http} needs no grant
 */
@Experimental
public record WebhookGrant(Role role, Optional<String> urlSecret, boolean orAllowHttp) {}
