/** {@code moor agent}: builds an agent and its runtimes from its flags. */
@NullMarked
package io.moorage.server.agent;

import org.jspecify.annotations.NullMarked;
