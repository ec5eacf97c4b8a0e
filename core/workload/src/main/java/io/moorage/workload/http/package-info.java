/** HTTP request routing and response construction for schedulers. */
@NullMarked
package io.moorage.workload.http;

import org.jspecify.annotations.NullMarked;
