/** The commands of single sign-on. */
@NullMarked
package io.moorage.cli.login;

import org.jspecify.annotations.NullMarked;
