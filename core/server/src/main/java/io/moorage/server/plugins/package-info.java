/** {@code moor plugin}: installs, hosts and creates plugins. */
@NullMarked
package io.moorage.server.plugins;

import org.jspecify.annotations.NullMarked;
