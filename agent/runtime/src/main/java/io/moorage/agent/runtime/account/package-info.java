/** The users of containers, and the accounts that roles' users get inside them. */
@NullMarked
package io.moorage.agent.runtime.account;

import org.jspecify.annotations.NullMarked;
