/** The Mesos v1 executor API. */
@NullMarked
package io.moorage.agent.daemon.executor;

import org.jspecify.annotations.NullMarked;
