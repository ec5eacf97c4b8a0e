/** The addresses that frameworks publish, and their way to the agents. They exist only in the leader's memory. */
@NullMarked
package io.moorage.engine.discovery;

import org.jspecify.annotations.NullMarked;
