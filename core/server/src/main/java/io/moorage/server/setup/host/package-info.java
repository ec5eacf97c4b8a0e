/** The files, users and systemd units of a host. */
@NullMarked
package io.moorage.server.setup.host;

import org.jspecify.annotations.NullMarked;
