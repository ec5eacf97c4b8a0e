/** The command that shows and changes the launch policy, ACLs and credentials. */
@NullMarked
package io.moorage.server.rules;

import org.jspecify.annotations.NullMarked;
