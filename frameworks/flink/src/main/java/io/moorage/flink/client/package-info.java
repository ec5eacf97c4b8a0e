/** The client of the masters, with the token of the task that it runs in. */
@NullMarked
package io.moorage.flink.client;

import org.jspecify.annotations.NullMarked;
