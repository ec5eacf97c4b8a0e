/** Translates the flags of mesos-master and mesos-agent. */
@NullMarked
package io.moorage.server.mesos;

import org.jspecify.annotations.NullMarked;
