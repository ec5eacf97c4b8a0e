/** Search, filters, sorting and paging for the lists of an HTTP API. */
@NullMarked
package io.moorage.workload.list;

import org.jspecify.annotations.NullMarked;
