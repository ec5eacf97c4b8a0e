/**
 * The commands of the engine. Each feature has a subpackage with its handlers. A handler takes the view, the command and
 * the time, and returns an outcome or a refusal.
 */
@NullMarked
package io.moorage.engine.command;

import org.jspecify.annotations.NullMarked;
