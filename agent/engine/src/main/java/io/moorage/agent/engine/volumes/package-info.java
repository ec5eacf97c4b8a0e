/** An agent's decisions about its copies of named volumes. */
@NullMarked
package io.moorage.agent.engine.volumes;

import org.jspecify.annotations.NullMarked;
