/**
 * The stored history of usage: immutable files that the leader writes and all masters copy and roll up. It is outside
 * the registry because it is large and no decision depends on it.
 */
@NullMarked
package io.moorage.master.usage.history;

import org.jspecify.annotations.NullMarked;
