/** The persistent volumes of all agents, joined with the schedulers that own them. */
@NullMarked
package io.moorage.master.volumes;

import org.jspecify.annotations.NullMarked;
