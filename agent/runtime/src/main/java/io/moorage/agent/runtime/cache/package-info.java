/** The cache of downloads, bundles, Python environments and models. */
@NullMarked
package io.moorage.agent.runtime.cache;

import org.jspecify.annotations.NullMarked;
