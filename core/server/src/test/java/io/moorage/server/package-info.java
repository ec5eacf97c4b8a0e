@NullMarked
package io.moorage.server;

import org.jspecify.annotations.NullMarked;
