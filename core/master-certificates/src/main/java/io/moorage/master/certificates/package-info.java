/** Validates the certificates that apps name for their host names, orders the others, and gives both to proxies. */
@NullMarked
package io.moorage.master.certificates;

import org.jspecify.annotations.NullMarked;
