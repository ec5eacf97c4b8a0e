/**
 * Everything that exists only so that a server or client of the previous release works beside this version. Each release
 * replaces the content of this package. Readers of stored data do not belong here.
 */
@NullMarked
package io.moorage.link.previous;

import org.jspecify.annotations.NullMarked;
