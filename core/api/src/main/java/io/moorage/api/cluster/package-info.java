/** How masters and agents recognize a restored cluster and relayed traffic. Plugins need none of it. */
@NullMarked
package io.moorage.api.cluster;

import org.jspecify.annotations.NullMarked;
