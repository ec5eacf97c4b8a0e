/** Runs Traefik with the routes of the service catalog. */
@NullMarked
package io.moorage.discovery.traefik;

import org.jspecify.annotations.NullMarked;
