/**
 * The forwarder: a process that relays tasks' connections from a service's virtual address to a healthy instance. It
 * outlives the agent, and has only this package and JNA to load.
 */
@NullMarked
package io.moorage.agent.runtime.forwarder;

import org.jspecify.annotations.NullMarked;
