/** Validates the certificates that apps name for their host names, and gives them to proxies. */
@NullMarked
package io.moorage.master.certificates;

import org.jspecify.annotations.NullMarked;
