/** Manages plugins over HTTP, and passes requests to the plugins that serve them. */
@NullMarked
package io.moorage.master.plugins.http;

import org.jspecify.annotations.NullMarked;
