/** The templates of configuration files. */
@NullMarked
package io.moorage.api.template;

import org.jspecify.annotations.NullMarked;
