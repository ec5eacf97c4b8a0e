/** Publishes the routes of any kind to the catalog that proxies follow. */
@NullMarked
package io.moorage.workload.route;

import org.jspecify.annotations.NullMarked;
