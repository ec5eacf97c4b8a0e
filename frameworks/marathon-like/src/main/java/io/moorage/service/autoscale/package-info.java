/** Scales apps on their requests, or on their measured CPU and memory use. */
@NullMarked
package io.moorage.service.autoscale;

import org.jspecify.annotations.NullMarked;
