/** Stores the launch policy, ACLs and credentials. */
@NullMarked
package io.moorage.engine.command.rules;

import org.jspecify.annotations.NullMarked;
