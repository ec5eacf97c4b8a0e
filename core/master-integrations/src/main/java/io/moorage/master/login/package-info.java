/** Single sign-on: signs a user in at an OpenID Connect provider, and issues an ordinary access token. */
@NullMarked
package io.moorage.master.login;

import org.jspecify.annotations.NullMarked;
